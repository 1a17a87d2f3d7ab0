import type { RunCheck } from '@steward/contracts'
import { isDataDisk, isPveTrue, parseDisks, type ConfigValues, type Disk } from '@steward/pve-format'
import { listChecks, warn } from '../../define-runbook.ts'
import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { diskName, isExcludedFromBackup } from './drive-line.ts'

/** Disks that a guest's backup lacks: `leftOut` by their own setting, `bound` because they are bind mounts. */
export type ExcludedDisks = { leftOut: readonly string[]; bound: readonly string[] }

/** Warns about disks that a backup leaves out, which PVE only mentions in its log. */
export function excludedDiskChecks({ leftOut, bound }: ExcludedDisks): RunCheck[] {
  return listChecks(
    leftOut.length > 0 && warn('left-out', say('backup.left-out', { disks: leftOut.join(', ') })),
    bound.length > 0 && warn('bind-mounts', say('backup.left-out-bind', { disks: bound.join(', ') })),
  )
}

export function excludedDisksIn({ kind }: Pick<GuestNow, 'kind'>, values: ConfigValues): ExcludedDisks {
  const disks = parseDisks(values).filter(isDataDisk)
  const isBound = ({ role, storage }: Disk) => role === 'mount' && storage === null
  // A disk of the node is saved like any other, unless it is excluded.
  const isLeftOut = (disk: Disk) =>
    kind === 'qemu' ? !isPveTrue(disk.options['backup'] ?? '1') : isExcludedFromBackup(kind)(disk)
  return {
    leftOut: disks.filter(isLeftOut).map(diskName),
    bound: disks.filter(isBound).map(({ key, volume }) => `${key} (${volume})`),
  }
}
