import { parseDisks } from '@steward/pve-format'
import type { GuestNow, LocalDisk, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { DeviceProblem } from '../../shared/guest/network-devices.ts'
import { storageOf } from './migrate-volumes.ts'

type Migration = {
  target: string
  localVolumes: readonly LocalDisk[]
  /** Target storage of local volumes; null: storages of the same name. */
  storage: string | null
}

/**
 * The failed storages that a migration needs on its target. PVE only checks that they are enabled there, so it would
 * stop a container that then cannot start again.
 */
export async function readFailedTargetStorages(
  guest: GuestNow,
  { target, storage, localVolumes }: Migration,
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const failed = (await pve.storage.on(target)).filter(({ hasFailed }) => hasFailed)
  if (failed.length === 0) return []
  const config = guest.status === 'running' ? await pve.guest.atNextStart(guest) : null
  const opened = parseDisks(config ?? {}).flatMap((disk) => (disk.role === 'unused' ? [] : [disk.storage]))
  const copiedTo = localVolumes.map((volume) => storage ?? storageOf(volume))
  return failed
    .filter(
      (row) => copiedTo.includes(row.storage) || ((row.shared || storage === null) && opened.includes(row.storage)),
    )
    .map((row) => ({
      part: `failed-storage-${row.storage}`,
      isSure: true,
      says: say('migrate.no-storage', { storage: row.storage, target }),
    }))
}
