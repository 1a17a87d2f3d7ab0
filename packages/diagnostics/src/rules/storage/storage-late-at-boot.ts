import { plan, valueOf } from '@steward/causes/repairs'
import type { TaskRow } from '@steward/contracts'
import { isStorageActive } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { isStartTask } from '../../helpers/task-kinds.ts'

/** The boot itself, and the longest start delay. A later bulk start is a user's. */
const bootSec = 600
/** pve-storage: src/PVE/Storage.pm and src/PVE/Storage/DirPlugin.pm */
const offline = /storage '([^']+)' (?:is not online|- directory is expected to be a mount point)/

/** The last start of each guest, if it was one of those at boot, in their order. */
function startsAtBoot(tasks: readonly TaskRow[], bootedAt: number): TaskRow[] {
  const sinceBoot = tasks.filter(({ startedAt }) => startedAt >= bootedAt).toSorted((a, b) => a.startedAt - b.startedAt)
  const all = sinceBoot.find(({ type }) => type === 'startall')
  if (!all || all.startedAt - bootedAt > bootSec) return []
  const last = new Map(sinceBoot.filter(({ type }) => isStartTask(type)).map((task) => [task.subject, task]))
  return [...last.values()].filter(({ startedAt }) => startedAt >= all.startedAt && startedAt <= (all.endedAt ?? 0))
}

/** After a power failure a NAS often boots more slowly than the node, and PVE tries each start only once. */
export const storageLateAtBoot = defineRule({
  id: 'storage-late-at-boot',
  area: 'storage',
  severity: 'warning',
  causedBy: ['storage-access'],
  effects: { optOut: { from: 'all', reason: 'the storage works now, and the guests need to be started' } },
  needs: ['nodes', 'tasks', 'guests', 'storages'],
  lasting: true,
  impact: 'outage',
  onlyInTests: 'needs a reboot during which a storage returns',
  fix: 'delay-guest-starts',
  repairs: [
    plan('add-delay-and-start', 'node-start-delay', (context) => ({
      node: context.node,
      vmids: valueOf(context, 'guests')?.split(', ').map(Number),
    })),
  ],
  check: ({ nodes, tasks, guests, storages }) =>
    onlineNodesOf(nodes).flatMap(({ name: node, startedAt }) => {
      if (startedAt === null) return []
      const late = startsAtBoot(
        tasks.value.filter((task) => task.node === node),
        startedAt,
      ).flatMap((task) => {
        const storage = offline.exec(task.exit ?? '')?.[1]
        if (storage === undefined) return []
        const isBack = storages.value.some((row) => row.id === `${node}/${storage}` && isStorageActive(row))
        const isOff = guests.value.some(
          (row) => row.id === task.subject && row.node === node && row.state === 'stopped',
        )
        return isBack && isOff ? [{ task, storage }] : []
      })
      if (late.length === 0) return []
      const ids = late.map(({ task }) => task.subject)
      return [
        {
          subject: nodeSubject(node, 'late-storage'),
          params: {
            node,
            storage: joinSorted([...new Set(late.map(({ storage }) => storage))]),
            guests: ids.join(', '),
          },
          evidence: late.slice(0, 5).map(({ task }) => evidenceFrom(tasks, task.id, task.exit)),
          includes: ids.map((id) => `guest-start-failed:guest/${id}`),
        },
      ]
    }),
})
