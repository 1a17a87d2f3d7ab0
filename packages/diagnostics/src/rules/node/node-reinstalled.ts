import { page, when } from '@steward/causes/repairs'
import { defineRule, type ProblemSubject } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

/** A node that is used without a rebuild gets problems of its own. */
const explainsForSec = 86_400

/** PVE was installed again on a node whose settings Steward has saved, and no rebuild has succeeded since. */
export const nodeReinstalled = defineRule({
  id: 'node-reinstalled',
  area: 'node',
  severity: 'critical',
  traits: { node: 'unreachable' },
  causedBy: [],
  impact: 'outage',
  effects: { optOut: { from: 'all', reason: 'changes on such a node are how it gets its guests back' } },
  needs: ['installations'],
  wants: ['nodes', 'guests', 'storages', 'schedules'],
  atOnce: true,
  onlyInTests: 'it needs settings that were saved before',
  fix: 'rebuild-node',
  repairs: [
    when(({ values }) => values['context'] === 'alone', page('connect-again', 'reinstalled')),
    when(({ values }) => values['context'] !== 'alone', page('rebuild', 'nodes/{{node}}/rebuild')),
  ],
  check: ({ installations, nodes, ...rest }, { passed }) =>
    installations.value.flatMap(({ node, reinstalledAt, isReadable, isMember }) => {
      const isRemoved =
        isMember && !isMissingInput(nodes) && !nodes.value.some(({ name, ghost }) => name === node && !ghost)
      if (reinstalledAt === null || isRemoved) return []
      return {
        // Ignoring one reinstallation must not hide the next.
        subject: nodeSubject(node, `installation-${reinstalledAt}`),
        began: reinstalledAt,
        params: { node, ...(!isReadable && { context: isMember ? 'member' : 'alone' }) },
        evidence: [evidenceFrom(installations, 'state', 'reinstalled')],
        explains: [
          ...(isReadable ? [] : [nodeSubject(node)]),
          ...(isReadable && passed(reinstalledAt, explainsForSec) ? [] : consequences(node, rest)),
        ],
      }
    }),
  whenAbsent: () => 'repaired',
})

function consequences(
  node: string,
  { guests, storages, schedules }: Pick<RuleInputs, 'guests' | 'storages' | 'schedules'>,
): ProblemSubject[] {
  const down = isMissingInput(guests)
    ? []
    : guests.value.filter((guest) => guest.node === node && guest.state !== 'running')
  const paused = isMissingInput(schedules) ? [] : schedules.value.filter(({ state }) => state === 'stopped')
  return [
    ...down.map(({ id }) => ({ kind: 'guest' as const, id })),
    ...paused.map(({ id }) => ({ kind: 'steward' as const, id: `schedules/${id}` })),
    ...(isMissingInput(storages) ? [] : storageSubjectsOnNode(node, storages)),
  ]
}
