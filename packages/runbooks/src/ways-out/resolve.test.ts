import { expect, test } from 'vitest'
import * as z from 'zod'
import { withGeneralWaysOut, withWaysOut } from './resolve.ts'

const book = { id: 'any', input: z.object({ vmid: z.number() }) }

test.for<[string, Record<string, string>, object]>([
  ['safety.pool-full', { node: 'alder', storage: 'fast' }, { page: 'storage', id: 'alder/fast' }],
  ['safety.pool-full', { storage: 'fast' }, { page: 'storages' }],
  ['backup.refused', { storages: 'fast, slow' }, { runbook: 'storage-edit', input: { storage: 'fast' } }],
  ['prepared.ha-guests', { haGuestsOn: 'alder', haGuest: '105' }, { runbook: 'guest-migrate', input: { vmid: '105' } }],
  ['update.offline', { names: 'birch, cedar' }, { runbook: 'node-wake', input: { node: 'birch' } }],
  ['migrate.local-device', { device: 'usb0' }, { runbook: 'guest-device-remove', input: { vmid: 101, key: 'usb0' } }],
  ['migrate.local-device', { device: 'serial0' }, { page: 'guest-hardware', id: '101' }],
])('%s with %o leads to the thing that it names', ([key, params, way]) => {
  const checks = [{ id: 'a', level: 'block' as const, says: { key, params } }]
  const [check] = withWaysOut(book, { checks, input: { vmid: 101 }, subject: { kind: 'guest', id: '101' } })
  expect(check?.waysOut).toMatchObject([way])
})

test.for([
  ['backup', { runbook: 'guest-clear-lock' }],
  ['suspended', { runbook: 'guest-power', input: { action: 'resume' } }],
  ['clone', { runbook: 'guest-delete', input: { halfMade: true } }],
] as const)('the lock %s has its own way out', ([lock, way]) => {
  const checks = [{ id: 'a', level: 'block' as const, says: { key: 'check.lock', params: { lock } } }]
  const [check] = withWaysOut(book, { checks, input: { vmid: 101 }, subject: { kind: 'guest', id: '101' } })
  expect(check?.waysOut?.at(-1)).toMatchObject(way)
})

test('a block of a schedule has its way out too', () => {
  const [check] = withGeneralWaysOut([{ id: 'ssh', level: 'block', says: { key: 'schedule.no-ssh' } }])
  expect(check?.waysOut).toMatchObject([{ page: 'ssh-access' }])
})

test('a running guest is shut down or stopped for its removal, the gentle way first', () => {
  const checks = [{ id: 'a', level: 'block' as const, says: { key: 'delete.runs' } }]
  const plan = { checks, input: { vmid: 101 }, subject: { kind: 'guest', id: '101' } as const }
  expect(withWaysOut({ ...book, id: 'guest-delete' }, plan)[0]?.waysOut).toMatchObject([
    { input: { first: 'shutdown' } },
    { runbook: 'guest-delete', input: { vmid: 101, stop: true } },
  ])
})
