import type { RunCheck, RunLock } from '@steward/contracts'
import { block, ok, warn, type Permission } from '../../define-runbook.ts'
import { freeVmid } from '../../form/fields.ts'
import type { BackupNow, PveReader, VmidRange } from '../../pve-reader.ts'
import { timeParameter, say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { OutputLookup } from '../../text.ts'
import { allocatedVmid } from './new-guest.ts'

/**
 * The VMID of a new guest. If it is left empty, it is chosen when it is needed: one from the plan could be in use by
 * then.
 */
export const vmidField = () => freeVmid({ help: 'vmid.why' }).optional()

/** Problems with a chosen VMID. Plain JSON: it is saved with the run. */
export type VmidReadings = {
  owner: { name: string | null } | null
  range: VmidRange | null
  /** The last backup of an earlier guest with this VMID. */
  backup: BackupNow | null
}

export async function readVmid(vmid: number | undefined, node: string, pve: PveReader): Promise<VmidReadings | null> {
  if (vmid === undefined) return null
  const [owner, range] = await Promise.all([pve.guest.ownerOf(vmid), pve.cluster.vmidRange()])
  const backup = owner ? null : await pve.guest.lastBackup(vmid, node)
  return { owner, range: range && { ...range }, backup: backup && { ...backup } }
}

export function vmidChecks(vmid: number | undefined, readings: VmidReadings | null): RunCheck[] {
  if (vmid === undefined || !readings) return []
  const { owner, range, backup } = readings
  if (owner)
    return [
      block(
        'vmid',
        owner.name === null ? say('vmid.taken-hidden', { vmid }) : say('rule.vmid-taken', { vmid, name: owner.name }),
      ),
    ]
  const isOutside = range !== null && (vmid < range.lower || vmid >= range.upper)
  return [
    isOutside
      ? warn('vmid', say('vmid.outside', { vmid, lower: range.lower, upper: range.upper - 1 }))
      : ok('vmid', say('vmid.free', { vmid })),
    ...(backup ? [warn('vmid-backups', saysBackup(vmid, backup))] : []),
  ]
}

const saysBackup = (vmid: number, { storage, takenAt }: BackupNow) =>
  say('vmid.backups', { vmid, storage, day: timeParameter(takenAt) })

/** Locks the VMID until the run has ended. */
export const vmidLocks = (vmid: number | undefined): RunLock[] =>
  vmid === undefined ? [] : [{ kind: 'guest', id: String(vmid) }]

/**
 * Moves permissions from `/vms` to the chosen VMID. PVE checks them on the future guest, so that a user can be limited
 * to one VMID.
 */
export const permissionsAtVmid = (vmid: number | undefined, needs: readonly Permission[]): Permission[] =>
  needs.map((need) => (vmid !== undefined && need.path === '/vms' ? { ...need, path: `/vms/${vmid}` } : need))

type Allocating = { vmid?: number | undefined; node: string; known: OutputLookup }

export const allocateVmidStep = ({ vmid, node, known }: Allocating): Step => ({
  id: 'allocate',
  title: vmid === undefined ? say('template.allocate') : say('vmid.use', { vmid }),
  act: null,
  verify: async () => null,
  outputs: { vmid: async (pve) => vmid ?? (await pve.cluster.freeVmid()) },
  // If the user chose the VMID, the plan has already warned about its old backups.
  async remark(pve) {
    const backup = vmid === undefined ? await pve.guest.lastBackup(known(allocatedVmid), node) : null
    return backup && saysBackup(known(allocatedVmid), backup)
  },
  undo: 'nothing-to-undo',
})
