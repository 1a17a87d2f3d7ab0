import { isSameGuest, parseBackupName, type ConfigValues, type SavedGuest } from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfRefused } from '../context.ts'

export type Backup = SavedGuest['backups'][number]
type Owner = Pick<SavedGuest, 'vmid' | 'kind'> & { node: string; identity: ConfigValues }

export const hasName = ({ volid }: Backup): boolean => !volid.endsWith(':')

export const newestFirst = (backups: readonly Backup[]): Backup[] =>
  backups.toSorted((a, b) => b.takenAt - a.takenAt || a.volid.localeCompare(b.volid))

/**
 * A guest's good backups, newest first, and the storages that could not be listed. Another guest may have had the VMID
 * before or since, so the first one is opened and compared.
 */
export async function readBackups(
  pve: PveReader,
  { node, vmid, kind, identity }: Owner,
  storages: readonly string[],
): Promise<{ backups: Backup[]; unlisted: string[] }> {
  const [found, unlisted]: [Backup[], string[]] = [[], []]
  for (const storage of storages) {
    const files = await pve.backup.files({ node, storage, vmid }).catch(nullIfRefused)
    if (!files) unlisted.push(storage)
    for (const { volid, takenAt, fault } of files ?? [])
      if (!fault && (parseBackupName(volid)?.kind ?? kind) === kind) found.push({ volid, takenAt })
  }
  const backups = newestFirst(found)
  for (const [index, { volid }] of backups.entries())
    if (await isBackupOf(pve, { node, identity }, volid)) return { backups: backups.slice(index), unlisted }
  return { backups: [], unlisted }
}

export async function isBackupOf(
  pve: PveReader,
  { node, identity }: Pick<Owner, 'node' | 'identity'>,
  volid: string,
): Promise<boolean> {
  const config = await pve.storage.backupConfig({ node, volid })
  return config !== null && isSameGuest(config, identity) !== false
}
