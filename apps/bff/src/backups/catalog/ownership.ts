import type { GuestBackup, GuestKind } from '@steward/contracts'
import { parseBackupName } from '@steward/pve-format'
import { isAnotherGuest } from '../../pve/readers/compare-guests.ts'

/** The guest that has a VMID now. */
export type CurrentGuest = {
  kind: GuestKind
  name: string | null
  /** The identifying lines of its configuration as JSON; null if they have not been read. */
  config: string | null
  /** When it was created or took over the VMID (Unix seconds); 0 if that is not known. */
  since: number
}

/** The identifying lines in archives, by volume ID; null if PVE could not show them. */
export type ArchivedIdentities = ReadonlyMap<string, string | null>

type Backup = Pick<GuestBackup, 'volid' | 'takenAt'>

export const isOfOtherType = ({ volid }: Pick<Backup, 'volid'>, { kind }: Pick<CurrentGuest, 'kind'>): boolean =>
  (parseBackupName(volid)?.kind ?? kind) !== kind

/**
 * Whether a backup under a guest's VMID is of another guest. The configuration in the archive overrules its age: a
 * restored guest is younger than its backups, and a clone has the creation time of its template.
 */
export function isOfFormerGuest(backup: Backup, guest: CurrentGuest, archived: ArchivedIdentities): boolean {
  if (isOfOtherType(backup, guest)) return true
  const isOlder = backup.takenAt < guest.since
  const config = archived.get(backup.volid)
  if (!config || guest.config === null) return isOlder
  return isAnotherGuest({ ...guest, config }, guest, isOlder ? 'removed' : 'changed')
}

/**
 * The next archive whose configuration is needed, among backups that are sorted oldest first. The search ends at the
 * guest's first own backup. Jobs write the guest's name into the notes, so most guests need no archive opened.
 */
export function nextArchiveToOpen<Listed extends Backup & Pick<GuestBackup, 'notes'>>(
  backups: readonly Listed[],
  guest: CurrentGuest,
  archived: ArchivedIdentities,
): Listed | null {
  if (guest.config === null) return null
  for (const backup of backups) {
    if (isOfOtherType(backup, guest)) continue
    const isOlder = backup.takenAt < guest.since
    const hasName = backup.notes.split(/[^\w.-]+/).some((word) => word === guest.name)
    if (!archived.has(backup.volid) && (isOlder || !hasName)) return backup
    if (!isOlder && !isOfFormerGuest(backup, guest, archived)) return null
  }
  return null
}
