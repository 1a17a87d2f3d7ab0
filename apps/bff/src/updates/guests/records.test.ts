import { expect, test } from 'vitest'
import { createUpdateRecords } from './records.ts'

const key = { cluster: 'lab', vmid: 101 }
const clusterOf = (id: string, since: number) =>
  ({ record: { id }, identities: { originOf: () => ({ since }) }, publishChange() {} }) as never

function storeWithGuest() {
  const guests = [{ ...key, guestSince: 0 }]
  return {
    hosts: async () => [],
    guests: async () => guests,
    reports: async () => [{ ...key, at: 50 }],
    removeGuest: async () => guests.pop(),
  }
}

test.each([
  ['lab', 0, true],
  ['lab', 100, false],
  ['other', 0, false],
])('settings and reports apply to the VMID in %s since %i: %s', async (id, since, expected) => {
  const records = await createUpdateRecords({ store: storeWithGuest() } as never)
  expect(records.guest(clusterOf(id, since), 101) !== null).toBe(expected)
  expect(records.reports(clusterOf(id, since), 101)).toHaveLength(Number(expected))
})

test('updates that were turned off stay off after a restart', async () => {
  const deps = { store: storeWithGuest() } as never
  const records = await createUpdateRecords(deps)
  await records.saveSettings(clusterOf('lab', 0), 101, null)
  for (const current of [records, await createUpdateRecords(deps)])
    expect(current.guest(clusterOf('lab', 0), 101)).toBeNull()
})
