import { parseDisks, type ConfigValues } from '@steward/pve-format'
import type { LocalDisk, StorageWithUsage } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { DeviceProblem } from '../config/network-devices.ts'
import { storageOf } from './migrate-volumes.ts'

type Migration = {
  config: ConfigValues
  isRunning: boolean
  localVolumes: readonly LocalDisk[]
  /** Target storage of local volumes; null: storages of the same name. */
  storage: string | null
}

/**
 * The failed storages that a migration needs on its target. PVE only checks that they are enabled there, so it would
 * stop a container that then cannot start again.
 */
export function failedTargetStorages(
  onTarget: readonly StorageWithUsage[],
  { config, isRunning, localVolumes, storage }: Migration,
): DeviceProblem[] {
  const copiedTo = localVolumes.map((volume) => storage ?? storageOf(volume))
  const opened = isRunning ? parseDisks(config).flatMap((disk) => (disk.role === 'unused' ? [] : [disk.storage])) : []
  return onTarget
    .filter((row) => row.hasFailed && (copiedTo.includes(row.storage) || (row.shared && opened.includes(row.storage))))
    .map((row) => ({
      part: `failed-storage-${row.storage}`,
      isSure: true,
      says: say('migrate.no-storage', { storage: row.storage, target: row.node }),
    }))
}
