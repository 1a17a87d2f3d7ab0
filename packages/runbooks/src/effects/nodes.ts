import type { RunCheck } from '@steward/contracts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { InstallsPackages, StopsNode } from '../effect.ts'
import { cephRules, checkCeph, checkOthersStopping } from './ceph.ts'
import { checkDisarmedHa, withHaGuests } from './disarmed-ha.ts'
import { checkNextBoot } from './next-boot.ts'
import { checkQuorum, quorumRules } from './quorum.ts'
import type { SafetyContext, EffectResult } from './result.ts'

export async function checkNodeStop(effect: StopsNode, { pve }: SafetyContext): Promise<EffectResult> {
  const { node, ownGuestMoves = false } = effect
  if (effect.withAllNodes) return checkStopWithAllNodes(node, pve)
  const [asked, boot, disarmed] = await Promise.all([
    checkCeph(node, pve),
    checkNextBoot(node, pve),
    checkDisarmedHa(effect, pve),
  ])
  // Last, because another change may have begun to stop a node during those slow calls.
  const quorum = await checkQuorum(node, pve)
  const ceph = (await checkOthersStopping(node, pve)) ?? asked
  const stopsSteward = pve.self.node === node && !(ownGuestMoves && pve.self.vmid !== null)
  return {
    ...quorum,
    ...(ceph.impact && !quorum.impact && { impact: ceph.impact }),
    checks: listChecks(
      await withHaGuests(quorum.checks, node, pve),
      disarmed,
      ceph.checks,
      boot,
      stopsSteward && warn('self', say('node-power.self', { node })),
    ),
    replaces: [...(quorum.replaces ?? []), ...(ceph.replaces ?? []), ...disarmed.flatMap(({ rules = [] }) => rules)],
  }
}

/** A node that may not come back is still better shut down than cut off from power, so nothing blocks. */
async function checkStopWithAllNodes(node: string, pve: PveReader): Promise<EffectResult> {
  const boot = await checkNextBoot(node, pve)
  return {
    checks: boot.map(({ id, says }) => ({ ...warn(`${id}-${node}`, says), advisory: true })),
    replaces: [...quorumRules, ...cephRules],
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
