import { hasLostZfsData } from '@steward/pve-format'
import { subjectKey, type ProblemSubject } from '../engine/define-rule.ts'
import type { ZfsPoolStatus } from '../engine/input-values.ts'
import { nodeSubject } from './nodes.ts'

export const poolSubject = (node: string, pool: string): ProblemSubject => nodeSubject(node, `zfs-${pool}`)

/** A path by ID has the model and serial number that are printed on the disk. */
export const diskNameOf = (path: string): string => path.replaceAll(/^.*\/((ata|nvme|scsi|usb)-)?|-part\d+$/g, '')

const byWeight = ['zfs-pool-degraded', 'zfs-pool-errors', 'zfs-scrub-overdue', 'zfs-pool-fragmented'] as const
type PoolRule = (typeof byWeight)[number]

/** A pool has one problem, which includes the lesser ones. Lost data outweighs a lost disk, but not a pool that is down. */
export function lesserPoolProblems(rule: PoolRule, node: string, pool: ZfsPoolStatus): string[] {
  const [degraded, errors, ...rest] = byWeight
  const order: readonly PoolRule[] =
    hasLostZfsData(pool.errors) && pool.health === 'DEGRADED' ? [errors, degraded, ...rest] : byWeight
  return order.slice(order.indexOf(rule) + 1).map((other) => `${other}:${subjectKey(poolSubject(node, pool.name))}`)
}
