import { expect, test } from 'vitest'
import { networkReportsOf } from './network-reports.ts'

const command = 'ip -details -statistics address'

test.each([
  [1030, false],
  [9000, true],
])('after a check at 1000, the daily report saved at %i replaces it: %s', async (savedAt, isReplaced) => {
  const saved = { savedAt, outputs: { [command]: '2: eno1: <UP,LOWER_UP> mtu 1500' } }
  const installations = { of: () => ({ sightedAt: null }), copies: { newest: async () => saved } }
  const reports = networkReportsOf({ installations, showChange() {} } as never, { now: () => 1_000_000 })
  const data = `==== info about network ====\n\n# ${command}\n2: eno1: <NO-CARRIER,UP> mtu 1500\n`
  await reports.refresh('alder', { call: async () => ({ data }) } as never)
  expect((await reports.known('alder'))?.links).toMatchObject([{ hasCarrier: isReplaced }])
})
