import { expect, test } from 'vitest'
import { createActorTokens, type ActorTokens } from './actor-tokens.ts'

const first = { cluster: 'lab', user: 'ann@pve!script', token: 'first' }
const second = { ...first, cluster: 'other', token: 'second' }

test.each<[string, (tokens: ActorTokens) => Promise<void>]>([
  ['is removed', (tokens) => tokens.remove(first)],
  ['is no longer needed', (tokens) => tokens.sweep([second])],
  ['belongs to a removed cluster', (tokens) => tokens.forget('lab')],
])('a token that %s leaves the memory and the store, and others stay', async (_, act) => {
  let now = 0
  const removed: string[] = []
  const store = {
    list: async () => [first, second],
    remove: async ({ cluster }: typeof first) => removed.push(cluster),
  }
  const tokens = await createActorTokens({ monotonic: () => now } as never, store as never)
  now = 61_000
  await act(tokens)
  expect(removed).toEqual(['lab'])
  expect(tokens.authOf('lab', first.user)).toBeNull()
  expect(tokens.authOf('other', first.user)).toEqual({ kind: 'token', token: 'second' })
})
