import type { LostGuest, NodeLoss } from '@steward/contracts'

/**
 * Whether a lost guest can be started elsewhere. HA moves its own guests; the others need a node that has all their
 * disks.
 */
export const canStartElsewhere = ({ template, ha, targets }: LostGuest): boolean =>
  !template && !isHaManaged(ha) && targets.length > 0
export const isHaManaged = (ha: string | null): boolean => ha !== null && ha !== 'ignored'

/** Assigns guests to target nodes, spreading them where there is a choice. */
export function assignTargetNodes(guests: readonly LostGuest[]): { vmid: number; target: string }[] {
  const given = new Map<string, number>()
  return guests.flatMap(({ vmid, targets }) => {
    const [target] = targets.toSorted(
      (a, b) => (given.get(a.node) ?? 0) - (given.get(b.node) ?? 0) || (a.node < b.node ? -1 : 1),
    )
    if (!target) return []
    given.set(target.node, (given.get(target.node) ?? 0) + 1)
    return [{ vmid, target: target.node }]
  })
}

/** Whether there is no sign that the node's original installation is still running. */
export const isNodeInstallationGone = (life: NodeLoss['life']): boolean => life === 'silent' || life === 'reinstalled'

/** The usual form looks for backups by the guest's VMID, and would not find one from before a join has changed it. */
export const restoreFormSearch = (vmid: string, { archive, node }: NonNullable<LostGuest['backup']>) =>
  archive === undefined
    ? ({ runbook: 'guest-restore-elsewhere', vmid } as const)
    : ({ runbook: 'backup-restore', given: { archive, from: node } } as const)
