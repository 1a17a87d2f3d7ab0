import { expect, test } from 'vitest'
import { suspectsOf } from './read-metrics.ts'

test('a guest that was stopped after the diagnosed time is compared', () => {
  const stopped = Array.from({ length: 30 }, (_, at) => ({
    guest: {},
    row: { vmid: 100 + at, state: 'stopped', memoryMax: 1e9 },
  }))
  const tasks = [
    { subject: '128', startedAt: 900 },
    { subject: '129', startedAt: 1100 },
  ]
  const vmids = suspectsOf(stopped as never, 1000, tasks).map(({ row }) => row.vmid)
  expect(vmids).toContain(129)
  expect(vmids).not.toContain(128)
})
