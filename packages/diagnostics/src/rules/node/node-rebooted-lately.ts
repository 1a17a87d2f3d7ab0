import { showJournal, allowJournals, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { nodeSubject, onlineNodesOf, wasShutDownInOrder } from '../../helpers/nodes.ts'

/**
 * In a clean shutdown, a node first stops its guests with a "stopall" task. A boot without one means that it lost
 * power, crashed or was reset by its watchdog. Nothing is reported if the task list does not reach back to the boot.
 */
export const nodeRebootedLately = defineRule({
  id: 'node-rebooted-lately',
  area: 'node',
  severity: 'notice',
  traits: { logUnit: null, node: 'rebooted' },
  causedBy: ['packages'],
  needs: ['nodes', 'tasks'],
  wants: ['nodeJournals'],
  settings: {
    lately: { unit: 'minutes', home: 60, production: 60, min: 10, max: 1440 },
    before: { unit: 'minutes', home: 30, production: 30, min: 5, max: 120 },
  },
  confirmSec: 60,
  fix: 'find-reboot-cause',
  repairs: [when(({ values }) => values['journal'] === 'forbidden', allowJournals), showJournal],
  whenAbsent: () => 'obsolete',
  check: ({ nodes, tasks, nodeJournals }, { now, settings }) =>
    onlineNodesOf(nodes).flatMap((node) => {
      const { name, startedAt } = node
      if (startedAt === null || startedAt > now || now - startedAt >= settings.lately * 60) return []
      // Then `node-reset` knows better.
      if (!isMissingInput(nodeJournals) && nodeJournals.read.get(name)?.value.lastBoot?.before.length) return []
      const earlier = tasks.value.filter((task) => task.node === name && task.startedAt < startedAt)
      const inOrder =
        wasShutDownInOrder(node, earlier) &&
        earlier.some((task) => task.type === 'stopall' && startedAt - task.startedAt <= settings.before * 60)
      if (earlier.length === 0 || inOrder) return []
      const unread = isMissingInput(nodeJournals) ? nodeJournals : nodeJournals.missing.get(name)
      return [
        {
          subject: nodeSubject(name, 'start'),
          params: {
            node: name,
            minutes: Math.floor((now - startedAt) / 60),
            ...(unread?.reason === 'no-right' && { journal: 'forbidden' }),
          },
          evidence: [evidenceFrom(nodes, 'runs since', startedAt), evidenceFrom(tasks, 'stopall before it', 'none')],
        },
      ]
    }),
})
