import type { RunCheck } from '@steward/contracts'
import { listChecks, warn } from '../define-runbook.ts'
import type { ClusterPartition, NodeLiveness, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { expectedStep, missingFrom, votesOf, votesOfDevice } from './expected-votes.ts'
import { nodeOffCheck } from '../shared/node/node-off.ts'

/** The nodes that remain online after a removal, if their votes are no majority. */
export type Minority = {
  side: ClusterPartition
  votes: number
  /** The offline nodes that stay in the cluster. */
  missing: readonly { node: string; life: NodeLiveness }[]
}

/** corosync reloads its configuration when a node is removed, which resets expected votes that were lowered. */
export async function readMinority(
  removed: string,
  side: ClusterPartition | null,
  pve: PveReader,
): Promise<Minority | null> {
  const others = side ? missingFrom(side).filter((node) => node !== removed) : []
  if (!side?.quorate || !side.online[0] || others.length === 0) return null
  const device = await votesOfDevice(pve, side.online[0], side)
  const votes = votesOf(side) + device
  const total = side.members.reduce((sum, member) => sum + (member.node === removed ? 0 : member.votes), device)
  if (votes > total / 2) return null
  const missing = await Promise.all(others.map(async (node) => ({ node, life: await pve.node.liveness(node) })))
  return { side: { ...side }, votes, missing }
}

export function minorityChecks({ side, missing }: Minority): RunCheck[] {
  const guarded = side.ha.filter(({ node }) => side.online.includes(node)).map(({ sid }) => sid)
  return listChecks(
    warn('minority', say('remove.resets-votes')),
    guarded.length > 0 && warn('watchdog', say('remove.watchdog', { names: guarded.join(', ') })),
    missing.map(({ node, life }) => ({ ...nodeOffCheck(node, life), id: `off-${node}` })),
  )
}

export function restoreQuorumSteps(minority: Minority): Step[] {
  const [node = ''] = minority.side.online
  // Until the reload, the next step would find the old quorum and be skipped.
  const reload: Step = {
    id: 'reload',
    title: say('remove.reload'),
    act: null,
    verify: async (pve) => ((await pve.node.partition(node))?.quorate === false ? null : say('remove.still-quorate')),
    optional: true,
    undo: 'nothing-to-undo',
  }
  return [reload, expectedStep({ node }, minority, minority.side)]
}
