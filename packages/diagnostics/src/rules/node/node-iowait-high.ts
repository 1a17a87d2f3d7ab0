import { page, showNodeLoad } from '@steward/causes/repairs'
import type { GuestRow, TaskRow } from '@steward/contracts'
import { defineRule, type MessageParams } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { busyBytesPerSec, copyingTask } from '../../helpers/disk-load.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { roundPercent } from '../../helpers/numbers.ts'
import { listOf } from '../../helpers/topology.ts'

export const nodeIowaitHigh = defineRule({
  id: 'node-iowait-high',
  area: 'node',
  severity: 'warning',
  traits: { isOftenBrief: true, metric: 'iowait', logUnit: null },
  causedBy: [],
  needs: ['nodeUsage'],
  wants: ['tasks', 'guestUsage'],
  settings: { high: { unit: 'percent', home: 30, production: 20, min: 5, max: 100 } },
  // Backups and scrubs keep disks busy, so only a sustained value is a problem.
  confirmSec: 600,
  impact: 'advice',
  fix: 'relieve-disks',
  repairs: [page('show-task', 'activity/{{copying}}'), page('open-guest', 'guests/{{busiest}}'), showNodeLoad],
  check: ({ nodeUsage, tasks, guestUsage }, { settings }) =>
    onlineNodesOf(nodeUsage).flatMap(({ name, ioWait }) => {
      const percent = ioWait === null ? null : ioWait * 100
      if (percent === null || percent < settings.high) return []
      return [
        {
          subject: nodeSubject(name, 'iowait'),
          params: {
            node: name,
            percent: roundPercent(percent),
            ...(runningCopy(listOf(tasks), name) ?? busiestGuest(listOf(guestUsage), name)),
          },
          evidence: [evidenceFrom({ call: `GET /nodes/${name}/status`, readAt: nodeUsage.readAt }, 'wait', ioWait)],
        },
      ]
    }),
})

function runningCopy(tasks: readonly TaskRow[], node: string): MessageParams | undefined {
  const copy = tasks.find((task) => task.node === node && task.endedAt === null && copyingTask.test(task.type))
  return copy && { context: copy.type === 'vzdump' ? 'backup' : 'task', copying: copy.id, type: copy.type }
}

/** Among guests with similar traffic, the first would be named by chance. */
function busiestGuest(guests: readonly GuestRow[], node: string): MessageParams | undefined {
  const [first, ...others] = guests
    .filter((guest) => guest.node === node && guest.state === 'running')
    .map(({ id, name, diskRead, diskWrite }) => ({ id, name, rate: (diskRead ?? 0) + (diskWrite ?? 0) }))
    .toSorted((a, b) => b.rate - a.rate)
  const rest = others.reduce((sum, { rate }) => sum + rate, 0)
  if (!first || first.rate < Math.max(busyBytesPerSec, 2 * rest)) return undefined
  return { context: 'guest', busiest: first.id, busiestName: first.name ?? first.id }
}
