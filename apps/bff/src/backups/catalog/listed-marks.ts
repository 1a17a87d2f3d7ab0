import type { GuestBackup } from '@steward/contracts'
import {
  isUnfinishedBackup,
  lacksKey,
  shortFingerprint,
  unknownFingerprint,
  type BackupMarks,
  type StorageConfig,
  type StorageVolume,
} from '@steward/pve-format'

/** A file in PVE's lists or in Steward's. */
export type ListedFile = Pick<StorageVolume, 'volid' | 'vmid' | 'ctime' | 'encrypted'> & {
  size?: number | undefined
} & Partial<Pick<GuestBackup, 'takenAt' | 'bytes' | 'isEncrypted' | 'keyFingerprint'>>

/** The marks that follow from a backup's entry and its storage's settings. A Backup Server lists and verifies without a key. */
export function listedMarksOf(file: ListedFile, storages: readonly StorageConfig[] = []): BackupMarks {
  // Lists that earlier releases have stored lack the fingerprint.
  const key = file.encrypted ?? file.keyFingerprint ?? (file.isEncrypted ? unknownFingerprint : null)
  const config = key && storages.find(({ storage }) => file.volid.startsWith(`${storage}:`))
  return {
    ...(isUnfinishedBackup(file.volid, file.size ?? file.bytes) && { isUnfinished: true }),
    ...(config && lacksKey(key, config['encryption-key']) && { missingKey: shortFingerprint(key) }),
  }
}
