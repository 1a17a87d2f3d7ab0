import type { RunCheck } from '@steward/contracts'
import { getOwnProperty } from '@steward/pve-format'
import { nodesResetWithout } from '@steward/verdicts'
import { block, listChecks, ok, warn } from '../define-runbook.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import type { PveReader, VotesNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { InstallsPackages, RisksVote, StopsNode } from '../effect.ts'
import { checkNextBoot } from './next-boot.ts'
import { overridableBlock, type SafetyContext, type EffectResult } from './result.ts'

const quorumRules = ['qdevice-disconnected', 'ha-with-two-nodes', 'two-nodes-without-qdevice', 'votes-fragile']
const cephRules = ['ceph-unhealthy']

export async function checkNodeStop(
  { node, ownGuestMoves = false }: StopsNode,
  { pve }: SafetyContext,
): Promise<EffectResult> {
  const [quorum, ceph, boot] = await Promise.all([
    checkQuorum(node, pve),
    checkCeph(node, pve),
    checkNextBoot(node, pve),
  ])
  const stopsSteward = pve.self.node === node && !(ownGuestMoves && pve.self.vmid !== null)
  return {
    ...quorum,
    ...(ceph.impact && !quorum.impact && { impact: ceph.impact }),
    checks: listChecks(
      quorum.checks,
      ceph.checks,
      boot,
      stopsSteward && warn('self', say('node-power.self', { node })),
    ),
    replaces: [...(quorum.replaces ?? []), ...(ceph.replaces ?? [])],
  }
}

export async function checkVoteRisk({ node }: RisksVote, { pve }: SafetyContext): Promise<EffectResult> {
  const nodes = await pve.cluster.nodes()
  // A node that is cut off has no vote to lose, and the change may be its repair.
  if (nodes.length < 2 || nodes.some(({ name, online }) => name === node && !online)) return { checks: [] }
  const result = await checkQuorum(node, pve, 'safety.vote-at-risk')
  return { ...result, checks: result.checks.filter(({ level }) => level !== 'ok') }
}

/** Without a majority, the cluster accepts no changes, and HA resets the nodes that it watches. */
async function checkQuorum(node: string, pve: PveReader, risk?: 'safety.vote-at-risk'): Promise<EffectResult> {
  const votes = await pve.safety.votes()
  if (votes === null) return { checks: [warn('quorum', say('check.quorum-unknown'))] }
  const replaces = quorumRules
  if (votes.needed === null) return { checks: [ok('quorum', say('node-power.single'))], replaces }
  const stopping = votes.stopping?.filter((name) => name !== node) ?? []
  const count = [node, ...stopping].reduce((rest, name) => rest - votesOf(name, votes), votes.present)
  const params = { count, needed: votes.needed }
  if (params.count >= votes.needed) return { checks: [ok('quorum', say('node-power.quorum-stays', params))], replaces }
  const loss =
    stopping.length > 0
      ? say('safety.others-stopping', { node, nodes: stopping.join(', ') })
      : risk
        ? say(risk, { node })
        : say('node-power.quorum-goes', params)
  const lost = { ...warn('quorum', loss), rules: quorumRules }
  // If quorum is lost already, stopping this node does not cause the reset.
  if (votes.present < votes.needed) return { checks: risk ? [] : [lost], replaces }
  const ha = await pve.safety.ha()
  if (ha === null) return { checks: [lost, warn('ha-reset', say('safety.ha-unknown'))], replaces }
  const online = (await pve.cluster.nodes()).flatMap((row) =>
    row.online && !stopping.includes(row.name) ? [row.name] : [],
  )
  const nodes = nodesResetWithout(node, online, ha)
  if (nodes.length === 0) return { checks: [lost], replaces }
  const running = (await Promise.all(nodes.map((name) => pve.node.guests(name))))
    .flat()
    .filter(({ status }) => status === 'running')
  const names = { count: nodes.length, nodes: nodes.join(', ') }
  const says =
    running.length === 0
      ? say('safety.ha-resets-empty', names)
      : say('safety.ha-resets', { ...names, names: joinGuestNames(running) })
  return {
    checks: [lost, overridableBlock('ha-reset', node, says, quorumRules)],
    replaces,
    impact: { downtime: 'restart', data: 'unsaved-work', says: say('safety.ha-reset-costs', names) },
  }
}

const votesOf = (node: string, { ofNode }: VotesNow): number => getOwnProperty(ofNode, node) ?? 1

async function checkCeph(node: string, pve: PveReader): Promise<EffectResult> {
  const unknown = { checks: [warn('ceph', say('safety.ceph-unknown', { node }))] }
  const ceph = await pve.safety.ceph(node)
  if (ceph === null) return unknown
  // A node whose daemons are all down takes nothing more from Ceph, and its reboot may be the repair.
  if (ceph === 'none' || [ceph.osds, ceph.monitors, ceph.metadataServers ?? []].flat().length === 0)
    return { checks: [], replaces: cephRules }
  const answer = await pve.safety.cephMayStop(node, ceph)
  // Ceph's own check only counts replicas, and allows a stop despite damaged data or a full pool.
  if (ceph.errors && !answer?.reason) {
    const says = say('safety.ceph-errors', { node, words: ceph.errors })
    return { checks: [overridableBlock('ceph', node, says, cephRules)], replaces: cephRules }
  }
  if (answer === null) return unknown
  const check =
    answer.reason !== null
      ? overridableBlock('ceph', node, say('safety.ceph-unsafe', { node, words: answer.reason }), cephRules)
      : ceph.degraded > 0
        ? { ...warn('ceph', say('safety.ceph-degraded', { node })), rules: cephRules }
        : ok('ceph', say('safety.ceph-safe', { node }))
  return {
    checks: [check],
    replaces: cephRules,
    ...(answer.reason !== null && { impact: { downtime: 'paused', data: 'none', says: null } }),
  }
}

/**
 * Checks a package upgrade. A new release needs its checklist first, and asks questions that an unattended update would
 * answer blindly.
 */
export async function checkPackages({ node }: InstallsPackages, { pve }: SafetyContext): Promise<EffectResult> {
  const checks = (await pve.node.updates(node)).flatMap(({ name, from, to }): RunCheck[] => {
    if (name !== 'pve-manager' && name !== 'proxmox-ve') return []
    const [before, after] = [Number.parseInt(from ?? '', 10), Number.parseInt(to, 10)]
    if (!(after > before)) return []
    const command = `pve${before}to${before + 1} --full`
    return [{ ...block('release', say('safety.major-upgrade', { node, from: before, to: after })), command }]
  })
  return { checks: checks.slice(0, 1) }
}
