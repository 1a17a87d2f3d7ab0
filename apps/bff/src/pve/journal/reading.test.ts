import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { emptyRoundResults } from '../readers/round-results.ts'
import { createRequestBudget } from '../readers/scheduler/budget.ts'
import { createRoundSchedule } from '../readers/scheduler/round-schedule.ts'
import { roundContext } from '../readers/testing/round-context.ts'

const now = 1_000_000
const withUptime = (uptime: number, before = emptyClusterState) =>
  buildClusterState(
    {
      now,
      resources: [{ id: 'node/alder', type: 'node', node: 'alder', status: 'online', uptime, maxcpu: 4, maxmem: 8 }],
      status: null,
      tasks: [],
      ha: null,
      configNodes: null,
      qdevice: null,
      ...emptyRoundResults(),
      answers: [],
    },
    before,
  )

test.each([
  { isBusy: true, answersAfterSec: 0, readAfterSec: 0 },
  { isBusy: false, answersAfterSec: 3, readAfterSec: 5 },
  { isBusy: true, answersAfterSec: 10, readAfterSec: 13 },
])('a journal is read soon after a boot: %j', async ({ isBusy, answersAfterSec, readAfterSec }) => {
  let second = -1
  const context = roundContext(
    async (name: string) => {
      if (name === 'nodeJournal' && second >= 0 && second < answersAfterSec) throw new Error('connection refused')
      return { data: [] }
    },
    { clusterState: withUptime(9000), nowSec: () => now + second },
  )
  const nowMs = () => (now + second) * 1000
  const budget = createRequestBudget(10)
  const schedule = createRoundSchedule({
    clock: { now: nowMs, monotonic: nowMs, sleep: () => new Promise(() => {}) },
    budget,
    watched: () => true,
    isConnected: () => true,
    mayScan: () => true,
    context: () => context,
    clusterState: () => context.clusterState,
    onRead() {},
    onMostFailed() {},
  })
  await schedule.quick()
  if (isBusy) while (budget.hasRoom(nowMs(), true)) budget.note(nowMs(), true)
  context.clusterState = withUptime(5, context.clusterState)
  for (second = 0; second < 40; second += 1) await schedule.quick()
  expect(context.gathered.inputs.nodeJournals.read.get('alder')).toMatchObject({
    readAt: now + readAfterSec,
    value: { lastBoot: { bootedAt: now - 5 } },
  })
})
