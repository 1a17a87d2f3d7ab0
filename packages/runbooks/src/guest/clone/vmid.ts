import type { RunCheck, RunLock, GuestKind } from '@steward/contracts'
import { block, listChecks, ok, warn, type Permission } from '../../define-runbook.ts'
import { freeVmid } from '../../form/fields.ts'
import type { PveReader, VmidRange, VmidReferences } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { OutputLookup } from '../../text.ts'
import { allocatedVmid } from './new-guest.ts'
import { vmidReferenceChecks } from './vmid-references.ts'

/**
 * The VMID of a new guest. If it is left empty, it is chosen when it is needed: one from the plan could be in use by
 * then.
 */
export const vmidField = () => freeVmid({ help: 'vmid.why' }).optional()

/** Problems with a chosen VMID. Plain JSON: it is saved with the run. */
export type VmidReadings = {
  owner: { name: string | null } | null
  range: VmidRange | null
  /** Missing if the VMID is in use, and in the runs of earlier releases. */
  references?: VmidReferences
  /** Why the datacenter forbids it. */
  refusal?: string
}

export async function readVmid(vmid: number | undefined, pve: PveReader): Promise<VmidReadings | null> {
  if (vmid === undefined) return null
  const [owner, range] = await Promise.all([pve.guest.ownerOf(vmid, { fresh: true }), pve.cluster.vmidRange()])
  const refusal = owner ? null : await pve.cluster.vmidRefusal(vmid)
  return {
    owner,
    ...(refusal !== null && { refusal }),
    range: range && { ...range },
    ...(!owner && { references: await pve.cluster.vmidReferences([vmid]) }),
  }
}

export type ForbiddenVmid = { vmid: number; words: string }

/** PVE is asked about each VMID, so only if the datacenter has rules for them. */
export async function findForbiddenVmid(vmids: readonly number[], pve: PveReader): Promise<ForbiddenVmid | null> {
  if ((await pve.cluster.vmidRange()) === null) return null
  for (const vmid of vmids) {
    const words = await pve.cluster.vmidRefusal(vmid)
    if (words !== null) return { vmid, words }
  }
  return null
}

export function vmidChecks(
  vmid: number | undefined,
  readings: VmidReadings | null,
  type: GuestKind = 'qemu',
): RunCheck[] {
  if (vmid === undefined || !readings) return []
  const { owner, range, references, refusal } = readings
  if (owner)
    return [
      block(
        'vmid',
        owner.name === null ? say('vmid.taken-hidden', { vmid }) : say('rule.vmid-taken', { vmid, name: owner.name }),
      ),
    ]
  if (refusal !== undefined) return [block('vmid', say('vmid.forbidden', { vmid, words: refusal }))]
  const isOutside = range !== null && (vmid < range.lower || vmid >= range.upper)
  const warnings = listChecks(
    isOutside && warn('vmid', say('vmid.outside', { vmid, lower: range.lower, upper: range.upper - 1 })),
    vmidReferenceChecks(references, type),
  )
  return warnings.length > 0 ? warnings : [ok('vmid', say('vmid.free', { vmid }))]
}

/** Locks the VMID until the run has ended. */
export const vmidLocks = (vmid: number | undefined): RunLock[] =>
  vmid === undefined ? [] : [{ kind: 'guest', id: String(vmid) }]

/**
 * Moves permissions from `/vms` to the chosen VMID. PVE checks them on the future guest, so that a user can be limited
 * to one VMID.
 */
export const permissionsAtVmid = (vmid: number | undefined, needs: readonly Permission[]): Permission[] =>
  needs.map((need) => (vmid !== undefined && need.path === '/vms' ? { ...need, path: `/vms/${vmid}` } : need))

type Allocating = { vmid?: number | undefined; known: OutputLookup }

export const allocateVmidStep = ({ vmid, known }: Allocating): Step => ({
  id: 'allocate',
  title: vmid === undefined ? say('template.allocate') : say('vmid.use', { vmid }),
  act: null,
  verify: async () => null,
  outputs: { vmid: async (pve) => vmid ?? (await pve.cluster.freeVmid()) },
  // If the user chose the VMID, the plan has already warned.
  async remark(pve) {
    if (vmid !== undefined) return null
    return (await pve.cluster.vmidReferences([known(allocatedVmid)])).isComplete ? null : say('vmid.unchecked')
  },
  undo: 'nothing-to-undo',
})
