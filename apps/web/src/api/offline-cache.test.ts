import type { SessionState } from '@steward/contracts'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { apiQuery, queryClient } from './query.ts'
import { readSession } from './read-session.ts'

const { queryKey } = apiQuery('readSession')
const guests = ['listGuests', { params: { cluster: 'home' } }]
const address = '/last-known'
let kept: Map<string, Response>

/** Stores a cache as a browser leaves it when it is closed without signing out. */
function left(endsAt: number, rows: object[] = []) {
  const state = { session: { user: 'lena@pve', expiresAt: endsAt } }
  const lists = [
    { queryKey, data: state, updatedAt: 1 },
    { queryKey: guests, data: { rows }, updatedAt: 1 },
  ]
  kept.set(address, Response.json({ endsAt, lists }))
}
const now = () => Date.now() / 1000

beforeEach(() => {
  kept = new Map()
  const cache = {
    match: async (key: string) => kept.get(key)?.clone(),
    put: async (key: string, reply: Response) => void kept.set(key, reply),
    delete: async (key: string) => kept.delete(key),
  }
  vi.stubGlobal('caches', { open: async () => cache })
  vi.stubGlobal('navigator', { onLine: false })
})
afterEach(() => {
  queryClient.clear()
  vi.unstubAllGlobals()
})

const offline = () => vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no connection')))

test('without a connection it shows what was seen last, until the session would have ended', async () => {
  offline()
  left(now() + 3600)
  expect((await readSession()).session?.user).toBe('lena@pve')
  expect(queryClient.getQueryData(guests)).toBeDefined()
  queryClient.clear()
  left(now() - 1)
  await expect(readSession()).rejects.toMatchObject({ code: 'steward-away' })
  expect(queryClient.getQueryData(guests)).toBeUndefined()
  expect(kept.size).toBe(0)
})

test('after the server reports no session, the browser keeps no data for the next user', async () => {
  vi.stubGlobal('navigator', { onLine: true })
  vi.stubGlobal('fetch', async () => Response.json({ session: null } satisfies Partial<SessionState>))
  left(now() + 3600)
  expect((await readSession()).session).toBeNull()
  await expect.poll(() => kept.size).toBe(0)
})

test('guests that an earlier release has kept get the fields that it did not have', async () => {
  offline()
  const ip = { text: '192.168.1.20', toldAt: null }
  left(now() + 3600, [{ id: '100', address: ip }])
  await readSession()
  expect(queryClient.getQueryData(guests)).toEqual({
    rows: [
      {
        id: '100',
        address: ip,
        addresses: [ip],
        webPage: null,
        proposedWebPage: null,
        lastBackup: null,
        pageCheck: null,
        frozen: false,
        brokenByUpdate: false,
        beingChanged: false,
        downSince: null,
        obstacle: null,
      },
    ],
  })
})
