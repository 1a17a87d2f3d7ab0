import type { GuestKind, RunCheck } from '@steward/contracts'
import { listChecks, warn } from '../../define-runbook.ts'
import type { VmidReference, VmidReferences } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'

/** Warns of what new guests of this type would inherit with the VMIDs that the user has chosen. */
export function vmidReferenceChecks(references: VmidReferences | undefined, type: GuestKind): RunCheck[] {
  if (!references) return []
  const checks = [...Map.groupBy(references.found, ({ vmid }) => vmid)]
    .toSorted(([a], [b]) => a - b)
    .flatMap(([vmid, found]) => {
      const visible = [...backupChecks(vmid, found, type), ...otherChecks(vmid, found)]
      const hasBackups = found.some(({ kind }) => kind === 'backup')
      const isHidden = !hasBackups && found.some(({ kind }) => kind === 'hidden')
      return listChecks(visible, isHidden && warn(`vmid-hidden-${vmid}`, say('vmid.hidden', { vmid })))
    })
  return references.isComplete
    ? checks
    : [...checks, { ...warn('vmid-unchecked', say('vmid.unchecked')), unchecked: true }]
}

function backupChecks(vmid: number, found: readonly VmidReference[], type: GuestKind): RunCheck[] {
  const byStorage = Map.groupBy(
    found.filter((reference) => reference.kind === 'backup'),
    ({ name }) => name,
  )
  return [...byStorage].map(([storage, backups]) => {
    // PVE prunes the backups of VMs and of containers separately.
    const times = backups.flatMap((backup) => (backup.type === type && !backup.isProtected ? [backup.takenAt] : []))
    const says =
      times.length === 0
        ? say('vmid.backups-stay', { vmid, storage, count: backups.length })
        : say('vmid.prunes', { vmid, storage, count: times.length, day: timeParameter(Math.max(...times)) })
    return warn(`vmid-backups-${vmid}-${storage}`, says)
  })
}

const otherChecks = (vmid: number, found: readonly VmidReference[]): RunCheck[] =>
  (['volume', 'job', 'permission'] as const).flatMap((kind) => {
    const names = new Set(found.flatMap((reference) => (reference.kind === kind ? [reference.name] : [])))
    return names.size === 0
      ? []
      : [warn(`vmid-${kind}-${vmid}`, say(`vmid.${kind}`, { vmid, names: [...names].toSorted().join(', ') }))]
  })
