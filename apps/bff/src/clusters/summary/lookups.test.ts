import { guestRow } from '@steward/contracts/testing'
import { expect, test, vi } from 'vitest'
import { guestForecastOf } from './lookups.ts'

test('forecasts are read for running guests, the fullest first, also if only the agent knows the usage', async () => {
  const subject = vi.fn(async (..._key: string[]) => null)
  const guests = [
    guestRow(101, { state: 'running', diskUsed: 5, diskMax: 10 }),
    guestRow(102, { state: 'running', diskUsed: null }),
    guestRow(103, { state: 'stopped', diskUsed: 9, diskMax: 10 }),
  ]
  const read = new Map([['102', { value: { fileSystems: [{ used: 7, max: 10 }] } }]])
  const clusterView = {
    view: { rows: () => guests, access: { seesAll: true } },
    poller: { gathered: () => ({ inputs: { agents: { read } } }) },
  }
  expect(await guestForecastOf({ clusterView, store: { subject } } as never)).toBeNull()
  expect(subject.mock.calls.map((key) => key.slice(1).join(' '))).toEqual(['guest 102', 'guest 101'])
})
