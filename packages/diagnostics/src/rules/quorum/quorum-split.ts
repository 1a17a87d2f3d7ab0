import { repairQuorum } from '@steward/causes/repairs'
import { resetWithinSec } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { nodeSubject, runningGuestNames } from '../../helpers/nodes.ts'
import { sortByName, joinSorted } from '../../helpers/numbers.ts'

/** How long a split waits for the services of a lost node, because a stopped corosync needs other advice. */
const servicesWaitSec = 15

/**
 * Reports a split in which one side has quorum and the other does not. This needs the views of all nodes, because each
 * only reports its own.
 */
export const quorumSplit = defineRule({
  id: 'quorum-split',
  area: 'quorum',
  severity: 'critical',
  reveals: 'guest-names',
  traits: { urgency: 2, repeats: 'quorum', isInCorosyncLog: true },
  causedBy: ['corosync', 'network', 'firewall'],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['quorum'],
  wants: ['observed', 'guests', 'nodes', 'nodeServices'],
  atOnce: true,
  // A node that has just failed may have responded a moment before. Each node is polled again within three seconds.
  confirmSec: 3,
  impact: 'outage',
  fix: 'heal-split',
  repairs: [repairQuorum],
  alsoRepairedBy: ['cluster-expected', 'corosync-edit', 'corosync-repair', 'node-remove'],
  whenAbsent({ inputs: { quorum } }) {
    if (isMissingInput(quorum)) return 'gone'
    const { state, votes } = quorum.value
    if (state === 'unknown') return 'unchecked'
    // A split also ends when HA resets the smaller side.
    const hasLostSide = votes.some(({ present }) => present === false)
    return state === 'lost' || state === 'split' || hasLostSide ? 'obsolete' : 'gone'
  },
  check: ({ quorum, observed, guests, ...inputs }, { passed }) => {
    const { state } = quorum.value
    const views = sortByName(quorum.value.views, (view) => view.node)
    if (state !== 'split') return []
    const cut = views.filter((view) => view.quorate === false)
    const whole = views.filter((view) => view.quorate === true)
    const reset = cut.flatMap(({ node }) => {
      const isolation = isMissingInput(observed) ? undefined : observed.value.isolations?.get(node)
      return isolation?.bootedAt === null && !passed(isolation.since, resetWithinSec) ? [node] : []
    })
    return [
      {
        subject: { kind: 'cluster', id: 'quorum' },
        unsure: reset.length === 0 && uncheckedLosses(inputs).some((since) => !passed(since, servicesWaitSec)),
        params: {
          inside: joinSorted(whole.map((view) => view.node)),
          outside: joinSorted(cut.map((view) => view.node)),
          ...(reset.length > 0 && { context: 'ha', nodes: reset.join(', '), names: runningGuestNames(reset, guests) }),
        },
        evidence: [...whole, ...cut].map((view) =>
          evidenceFrom(
            { call: `GET /cluster/ha/status/current (${view.node})`, readAt: view.readAt ?? quorum.readAt },
            `quorate as ${view.node} sees it`,
            view.quorate,
          ),
        ),
        explains: cut.map((view) => nodeSubject(view.node)),
      },
    ]
  },
})

/** When the nodes were lost whose services have not been read since. */
function uncheckedLosses({ nodes, nodeServices }: Pick<RuleInputs, 'nodes' | 'nodeServices'>): number[] {
  if (isMissingInput(nodes) || isMissingInput(nodeServices)) return []
  return nodes.value.flatMap(({ name, state, downSince }) => {
    const readAt = nodeServices.read.get(name)?.readAt ?? Infinity
    return state === 'cut-off' && downSince !== null && readAt < downSince ? [downSince] : []
  })
}
