import { isSameGuest, lacksKey, parseBackupName, type ConfigValues, type SavedGuest } from '@steward/pve-format'
import type { TranslatableMessage } from '@steward/contracts'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfRefused } from '../context.ts'
import { ReadRefused } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import type { StoragePlan } from '../storages/read.ts'

export type Backup = SavedGuest['backups'][number]
type Owner = Pick<SavedGuest, 'vmid' | 'kind'> & { node: string; identity: ConfigValues }

export const hasName = ({ volid }: Backup): boolean => !volid.endsWith(':')

export const newestFirst = <Item extends Backup>(backups: readonly Item[]): Item[] =>
  backups.toSorted((a, b) => b.takenAt - a.takenAt || a.volid.localeCompare(b.volid))

/** A backup that may well be intact, with the reason why it cannot be restored now. */
type Unopened = Backup & { says: TranslatableMessage; needsKey: boolean }

/** Newest first. `unlisted`: the storages that could not be listed. */
export type FoundBackups = { backups: Backup[]; unopened: Unopened[]; unlisted: string[] }

/** A guest's backups. Another guest may have had the VMID before or since, so the first one is opened and compared. */
export async function readBackups(
  pve: PveReader,
  { node, vmid, kind, identity }: Owner,
  storages: readonly Pick<StoragePlan, 'id' | 'newKey'>[],
): Promise<FoundBackups> {
  const { backups, unopened, unlisted }: FoundBackups = { backups: [], unopened: [], unlisted: [] }
  const awaitingKey = new Set<string>()
  for (const { id: storage, newKey } of storages) {
    const files = await pve.backup.files({ node, storage, vmid }).catch(nullIfRefused)
    if (!files) unlisted.push(storage)
    for (const { volid, takenAt, fault, missingKey: key } of files ?? []) {
      if ((fault && fault !== 'other-key') || (parseBackupName(volid)?.kind ?? kind) !== kind) continue
      if (key) awaitingKey.add(volid)
      if (key && lacksKey(key, newKey))
        unopened.push({ volid, takenAt, needsKey: true, says: say('rebuild.waits-key', { volid, key }) })
      else backups.push({ volid, takenAt })
    }
  }
  const sorted = newestFirst(backups)
  let skipped = 0
  for (const backup of sorted) {
    const { volid } = backup
    const isOwn = awaitingKey.has(volid) || (await isBackupOf(pve, { node, identity }, volid))
    if (isOwn) break
    if (isOwn === null) unopened.push({ ...backup, needsKey: false, says: await whyUnopened(pve, node, volid) })
    skipped += 1
  }
  return { backups: sorted.slice(skipped), unopened: newestFirst(unopened), unlisted }
}

async function whyUnopened(pve: PveReader, node: string, volid: string): Promise<TranslatableMessage> {
  try {
    await pve.get('/nodes/{node}/vzdump/extractconfig', { node, volume: volid })
    return say('rebuild.unopened-once', { volid })
  } catch (error) {
    if (error instanceof ReadRefused) return say('rebuild.unopened', { volid, words: error.message })
    throw error
  }
}

/** null if it cannot be opened. */
export async function isBackupOf(
  pve: PveReader,
  { node, identity }: Pick<Owner, 'node' | 'identity'>,
  volid: string,
): Promise<boolean | null> {
  const config = await pve.storage.backupConfig({ node, volid })
  return config && isSameGuest(config, identity) !== false
}
