import type { TranslatableMessage } from '@steward/contracts'
import { isDataDisk, parseDisks, type ConfigValues } from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { ReadRefused } from '../../reader/errors.ts'
import { say } from '../../say.ts'

/** File systems refuse writes shortly before their last byte. */
const fullBelowBytes = 16 * 1024 ** 2

/** These allocate a whole volume at once, so writing to it needs no free space. */
const preallocating = new Set(['lvm', 'iscsi', 'iscsidirect'])

/** A storage that is full, or else one whose free space could not be read. */
export type SpaceDoubt = { storage: string; isFull: boolean }

export async function readSpaceDoubt(
  pve: PveReader,
  node: string,
  storages: readonly string[],
): Promise<SpaceDoubt | null> {
  let unread: SpaceDoubt | null = null
  for (const storage of new Set(storages)) {
    if (preallocating.has(pve.storage.kind(node, storage) ?? '')) continue
    const usage = await pve.space.usage({ node, storage }).catch((error: unknown) => {
      if (error instanceof ReadRefused) return null
      throw error
    })
    if (!usage) unread = { storage, isFull: false }
    else if (usage.free < fullBelowBytes) return { storage, isFull: true }
  }
  return unread
}

export const storagesOfData = (values: ConfigValues): string[] =>
  parseDisks(values).flatMap((disk) => (isDataDisk(disk) ? (disk.storage ?? []) : []))

/**
 * A container is unpacked into a sparse image. If the storage below it fills up, the writes are lost after tar has
 * ended, and PVE reports success for an empty disk (seen on 9.2).
 */
export const filledStorageProblem = (doubt: SpaceDoubt | null): TranslatableMessage | null =>
  doubt?.isFull ? say('restore.filled', { storage: doubt.storage }) : null
