import { getOwnProperty } from '@steward/pve-format'
import { nodesResetWithout } from '@steward/verdicts'
import { listChecks, ok, warn } from '../define-runbook.ts'
import type { RisksVote } from '../effect.ts'
import type { PveReader, VotesNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import { overridableBlock, type EffectResult, type SafetyContext } from './result.ts'

export const quorumRules = ['qdevice-disconnected', 'ha-with-two-nodes', 'two-nodes-without-qdevice', 'votes-fragile']

export async function checkVoteRisk({ node }: RisksVote, { pve }: SafetyContext): Promise<EffectResult> {
  const nodes = await pve.cluster.nodes()
  // A node that is cut off has no vote to lose, and the change may be its repair.
  if (nodes.length < 2 || nodes.some(({ name, isMember }) => name === node && !isMember)) return { checks: [] }
  const result = await checkQuorum(node, pve, { isRisk: true })
  return { ...result, checks: result.checks.filter(({ level }) => level !== 'ok') }
}

type Options = {
  /** The node only loses its vote if the change goes wrong. */
  isRisk?: boolean
  /** Other nodes that the same batch takes down. */
  together?: readonly string[]
}

/** Without a majority, the cluster accepts no changes, and HA resets the nodes that it watches. */
export async function checkQuorum(
  node: string,
  pve: PveReader,
  { isRisk = false, together = [] }: Options = {},
): Promise<EffectResult> {
  const votes = await pve.safety.votes()
  if (votes === null) return checkUnknownVotes(node, pve)
  const replaces = quorumRules
  if (votes.needed === null) return { checks: [ok('quorum', say('node-power.single'))], replaces }
  const stopping = votes.stopping?.filter((name) => name !== node) ?? []
  const leaving = [...new Set([node, ...stopping, ...together])].toSorted()
  const count = leaving.reduce((rest, name) => rest - votesOf(name, votes), votes.present)
  const params = { count, needed: votes.needed }
  if (count >= votes.needed) return { checks: [ok('quorum', say('node-power.quorum-stays', params))], replaces }
  const loss =
    together.length > 0
      ? say('safety.batch-loses-quorum', { nodes: leaving.join(', ') })
      : stopping.length > 0
        ? say('safety.others-stopping', { node, nodes: stopping.join(', ') })
        : isRisk
          ? say('safety.vote-at-risk', { node })
          : say('node-power.quorum-goes', params)
  const lost = { ...warn('quorum', loss), rules: quorumRules }
  // If quorum is lost already, stopping this node does not cause the reset.
  if (votes.present < votes.needed) return { checks: isRisk ? [] : [lost], replaces }
  const reset = await checkReset(node, stopping, pve)
  return { ...reset, checks: [lost, ...reset.checks], replaces }
}

const votesOf = (node: string, { ofNode }: VotesNow): number => getOwnProperty(ofNode, node) ?? 1

async function checkReset(node: string, stopping: readonly string[], pve: PveReader): Promise<EffectResult> {
  const all = await pve.cluster.nodes()
  const others = all.flatMap(({ name, isMember }) =>
    isMember && name !== node && !stopping.includes(name) ? [name] : [],
  )
  if (others.length === 0) return { checks: [] }
  const ha = await pve.safety.ha()
  if (ha === null) return { checks: [overridableBlock('ha-reset', node, say('safety.ha-unknown'), quorumRules)] }
  const nodes = nodesResetWithout(node, others, ha)
  if (nodes.length === 0) return { checks: [] }
  const running = (await Promise.all(nodes.map((name) => pve.node.guests(name))))
    .flat()
    .filter(({ status }) => status === 'running')
  const names = { count: nodes.length, nodes: nodes.join(', ') }
  const says =
    running.length === 0
      ? say('safety.ha-resets-empty', names)
      : say('safety.ha-resets', { ...names, names: joinGuestNames(running) })
  const offline = all.find(({ isMember }) => !isMember)
  const wake = offline && { instead: { runbook: 'node-wake' as const, input: { node: offline.name } } }
  return {
    checks: [{ ...overridableBlock('ha-reset', node, says, quorumRules), ...wake }],
    impact: {
      downtime: 'restart',
      data: running.length > 0 ? 'unsaved-work' : 'none',
      says: say('safety.ha-reset-costs', names),
    },
  }
}

async function checkUnknownVotes(node: string, pve: PveReader): Promise<EffectResult> {
  const unknown = warn('quorum', say('check.quorum-unknown'))
  // A stopped corosync hides the votes too. Quorum is lost already then, and the change may be its repair.
  if ((await pve.cluster.quorate(node)) === false) return { checks: [unknown] }
  // Without the votes, a node that looks offline may still be running.
  const others = (await pve.cluster.nodes()).flatMap(({ name }) => (name === node ? [] : [name]))
  const ha = await pve.safety.ha()
  const nodes = ha === null ? others : nodesResetWithout(node, others, ha)
  return {
    checks: listChecks(
      unknown,
      nodes.length > 0 &&
        overridableBlock('ha-reset', node, say('safety.votes-unknown', { node, nodes: nodes.join(', ') }), quorumRules),
    ),
  }
}
