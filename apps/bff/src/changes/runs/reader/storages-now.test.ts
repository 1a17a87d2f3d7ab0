import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { readStoragesNow } from './storages-now.ts'

const row = (storage: string, unknown: string) => ({ storage, node: 'ash', state: 'unknown', unknown, free: null })

test('a storage that was just added, or whose node has no figures, is not called inactive', async () => {
  const storages = new Map(
    [row('keep', 'not-read-yet'), row('nas', 'read-failed'), row('stalled', 'statistics-stalled')].map((storage) => [
      storage.storage,
      storage,
    ]),
  )
  const view = { access: { row: { storages: (other: unknown) => other } } }
  const answer = { data: ['keep', 'nas'].map((storage) => ({ storage, active: true, avail: 5 })) }
  // Only the values that are needed here.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const sight = { view, poller: { clusterState: () => ({ storages }) } } as unknown as Parameters<
    typeof readStoragesNow
  >[0]
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const api = { call: async () => answer } as unknown as PveApi
  const now = await readStoragesNow(sight, 'ash', api)
  expect(now.map(({ storage, active, free, hasFailed }) => [storage, active, free, hasFailed])).toEqual([
    ['keep', true, 5, undefined],
    ['nas', false, 5, true],
    ['stalled', true, null, undefined],
  ])
})
