import type { RunRequest, RunCheck } from '@steward/contracts'
import { parseVolume, type Disk } from '@steward/pve-format'
import { block, listChecks, inform, warn } from '../define-runbook.ts'
import type { BackupNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { EffectGuest, ReliesOnBackup } from '../effect.ts'
import { diskName, isExcludedFromBackup } from '../shared/guest/drive-line.ts'
import { overridableBlock, type SafetyContext, type EffectResult } from './result.ts'

/** A backup counts as recent for this many days, which allows for a weekly job. */
const recentDays = 8
const daySec = 86_400
const rules = ['backup-verification-failed']

/** Checks which backup remains if the data of these disks is lost, and which disks it lacks. */
export async function lastBackupChecks(
  { vmid, node, kind }: Pick<EffectGuest, 'vmid' | 'node' | 'kind'>,
  disks: readonly Disk[],
  pve: PveReader,
): Promise<RunCheck[]> {
  const backup = await pve.guest.lastBackup(vmid, node)
  const lacking = backup ? disks.filter(isExcludedFromBackup(kind)).map(diskName) : []
  return listChecks(
    backupCheck(backup, pve.now()),
    lacking.length > 0 && warn('left-out', say('backup.left-out', { disks: lacking.join(', ') })),
  )
}

function backupCheck(backup: BackupNow | null, now: number): RunCheck {
  if (!backup) return warn('backup', say('check.no-backup'))
  const params = { day: new Date(backup.takenAt * 1000).toISOString().slice(0, 10), storage: backup.storage }
  if (backup.fault === 'other-key') return warn('backup', say('check.backup-other-key', params))
  if (backup.fault) return warn('backup', say('check.backup-damaged', params))
  return now - backup.takenAt > recentDays * daySec
    ? warn('backup', say('check.backup-old', params))
    : inform('backup', say('check.backup', params))
}

/**
 * PVE deletes a guest's disks before it reads the backup's data (qemu-server: src/PVE/QemuServer.pm,
 * restore_proxmox_backup_archive), so a damaged backup leaves neither.
 */
export async function checkBackup(
  { node, volid, replaces }: ReliesOnBackup,
  { pve }: SafetyContext,
): Promise<EffectResult> {
  const storage = parseVolume(volid ?? '')?.storage
  if (volid === null || storage === undefined) return { checks: [] }
  const files = await pve.storage.files({ node, storage, content: 'backup' })
  const { fault, missingKey } = files.find((file) => file.volid === volid) ?? {}
  const result = { storages: [storage], replaces: rules }
  // The list of a Backup Server needs no key, so it does not show a key file that is lost or has no fingerprint.
  if (!fault && replaces !== undefined && pve.storage.kind(node, storage) === 'pbs') {
    const reason = await pve.backup.whyUnopenable({ node, volid })
    const check =
      reason === null
        ? inform('restorable', say('restore.may-break-off'))
        : block('restorable', say('restore.cannot-open', { reason }))
    return { ...result, checks: [check] }
  }
  if (!fault) return { ...result, checks: [] }
  if (fault !== 'damaged') {
    const says =
      fault === 'unfinished' ? say('safety.unfinished') : say('safety.other-key', { storage, key: missingKey ?? '?' })
    return { ...result, checks: [replaces === undefined ? warn('restorable', says) : block('restorable', says)] }
  }
  if (replaces === undefined) return { ...result, checks: [{ ...warn('verified', say('safety.damaged')), rules }] }
  const instead: RunRequest = {
    runbook: 'guest-restore',
    input: { vmid: replaces, archive: volid, from: node, over: false },
  }
  return {
    ...result,
    checks: [{ ...overridableBlock('verified', volid, say('safety.damaged-replaces'), rules), instead }],
  }
}
