import type { NextRun } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { backupAct, newBackupVerification } from '../guest/backup/backup.ts'
import { deleteStep, takeStep } from '../guest/snapshot/snapshot.ts'
import type { GuestNow, PveReader, SnapshotNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'
import { output } from '../text.ts'
import type { SharedReadings } from './readings.ts'
import { hasWork, mayHaveInstalled } from './report.ts'
import { addToReport, findReport, notingBeforeWrite, when, type Update } from './update-context.ts'

export const snapshotNameOf = (label: string): string => `pre-update-${label}`
const snapshotDescription = 'Taken by Steward before an update. Edit this text to keep the snapshot.'
export const backupNotesOf = (label: string): string => `Steward, before update ${label}`

/** A name alone could be anybody's. PVE adds a line break to the description. */
export const isUpdateSnapshot = ({ name, description = '' }: SnapshotNow, label: string): boolean =>
  name === snapshotNameOf(label) && description.trim() === snapshotDescription

/** A backup may begin at any time. */
export const retryWhileLocked: NonNullable<Step['retry']> = async ({ words }) =>
  /is locked|can't lock file|fsfreeze|frozen|has been disabled/.test(words)
    ? { says: say('guest-update.waits-for-lock'), afterSec: 30, times: 20 }
    : null

/** The snapshot or backup outlasts every failure: it is the way back. */
export function snapshotOrBackupStep(update: Update): Step {
  const { save } = update.readings
  const step = save.kind === 'snapshot' ? snapshotStep(update) : backupStep(update, save.storage ?? '', save.mode)
  return {
    ...notingBeforeWrite(update, step, (pve) => ({ savedAt: pve.now() })),
    isNeeded: when(update, hasWork),
    retry: retryWhileLocked,
    undo: 'nothing-to-undo',
  }
}

function snapshotStep({ guest, label, readings }: Update): Step {
  const snapshot = { vmid: guest.vmid, name: snapshotNameOf(label), description: snapshotDescription, memory: false }
  const { readAt: _, ...withoutDeadline } = readings
  return {
    ...takeStep(guest, snapshot, withoutDeadline),
    effects: [{ kind: 'takes-snapshot', guest, unattended: true, isRoutine: true }],
  }
}

export async function findUpdateBackup(
  { node, vmid }: Pick<GuestNow, 'node' | 'vmid'>,
  { storage, label }: { storage: string; label: string },
  pve: PveReader,
): Promise<string | null> {
  const files = await pve.backup.files({ node, storage, vmid })
  for (const { volid } of files.filter((file) => file.protected).toSorted((a, b) => b.takenAt - a.takenAt))
    if ((await pve.backup.notes({ node, storage, volid })).trim() === backupNotesOf(label)) return volid
  return null
}

/**
 * A protected backup does not count towards any retention, so it pushes out no other backup, now or at the next job
 * (pve-manager: PVE/VZDump.pm, exec_backup_task).
 */
function backupStep(update: Update, storage: string, mode = 'snapshot'): Step {
  const { guest, label } = update
  const { vmid, node } = guest
  const options = { storage, mode, compress: 'zstd', remove: '0', protected: '1' }
  const find = (pve: PveReader) => findUpdateBackup(guest, { storage, label }, pve)
  return {
    id: 'backup',
    title: say('guest-update.step-backup', { storage }),
    act: backupAct(guest, { ...options, 'notes-template': backupNotesOf(label) }),
    effects: [takesSpace({ node, storage }, 'backup', null)],
    ...newBackupVerification({ vmid, node, storage }),
    isAlreadyDone: async (pve) => (await find(pve)) !== null,
    // The task's own error is only the command line of tar.
    explainFailure: (_, log) =>
      log?.some((line) => /No space left on device|Disk quota exceeded/.test(line))
        ? say('storage.ran-full', { storage })
        : null,
    stopTask: (upid) => stopTaskAct(node, upid),
    outputs: {
      async volume(pve) {
        const backup = await find(pve)
        if (backup === null) throw new Error(`the new backup is not on ${storage}`)
        await addToReport(update, pve, { backup: { node, volid: backup } })
        return backup
      },
    },
    undo: 'nothing-to-undo',
  }
}

/** A run that is retried may have discarded its snapshot, and a user may have deleted it. */
export async function missingSnapshotReason({ guest, label, readings }: Update, pve: PveReader) {
  if (readings.save.kind !== 'snapshot') return null
  const snapshot = snapshotNameOf(label)
  return (await pve.guest.snapshots(guest)).some(({ name }) => name === snapshot)
    ? null
    : say('snapshot.missing', { snapshot })
}

/** A snapshot that protects nothing is removed at once. */
export function discardSnapshotStep(update: Update): Step {
  const { guest, label } = update
  return {
    ...deleteStep(guest, { name: snapshotNameOf(label), force: false }),
    id: 'discard-snapshot',
    title: say('guest-update.step-discard'),
    always: true,
    continuesAfterFailure: true,
    async isNeeded(pve) {
      const report = await findReport(update, pve)
      return report !== null && report.savedAt !== null && !mayHaveInstalled(report)
    },
    undo: 'nothing-to-undo',
  }
}

export function wayBack(readings: SharedReadings): NextRun {
  const { vmid, node } = requireGuest(readings)
  return readings.save.kind === 'snapshot'
    ? {
        runbook: 'guest-rollback',
        input: { vmid, name: snapshotNameOf(readings.today), start: true },
        title: say('guest-update.offer-rollback'),
      }
    : {
        runbook: 'guest-restore',
        input: { vmid, archive: output('backup', 'volume'), from: node, over: true },
        title: say('guest-update.offer-restore'),
      }
}
