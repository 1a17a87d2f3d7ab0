import { z } from 'zod'
import { LocalizedText } from './causes.ts'

export const GuestBackup = z.object({
  vmid: z.int().describe("The guest's current VMID."),
  volid: z.string().describe('Its volume ID, by which runbooks name it.'),
  storage: z.string(),
  node: z.string().describe('A node with access to the storage.'),
  takenAt: z.number().describe('Unix seconds.'),
  bytes: z.number().nullable(),
  notes: z.string(),
  isProtected: z.boolean(),
  isEncrypted: z.boolean(),
  keyFingerprint: z.string().exactOptional().describe('Of its encryption key; `1` if the key has none.'),
  missingKey: z.string().exactOptional().describe('The same, but only present if its storage does not have that key.'),
  isUnfinished: z
    .literal(true)
    .exactOptional()
    .describe('Present if it is still being written, or was never completed.'),
  verified: z
    .string()
    .nullable()
    .describe('The verification result from Proxmox Backup Server ("ok", "failed"); null if not verified.'),
  failedRestoreTest: z.literal(true).exactOptional().describe('Present if a restore test has found it damaged.'),
  isOfFormerGuest: z.literal(true).exactOptional().describe('Present if another guest has its VMID now.'),
  formerVmid: z
    .int()
    .exactOptional()
    .describe(
      'The VMID under which PVE lists this backup. Present only if the guest was renumbered when its node ' +
        'joined the cluster.',
    ),
})
export type GuestBackup = z.infer<typeof GuestBackup>

export const BackupsReply = z
  .object({ rows: z.array(GuestBackup), unread: z.array(z.string()) })
  .describe(
    "A guest's backups, newest first. `unread` lists the storages that could not be read, with `?` for those " +
      'that the user may not see.',
  )
export type BackupsReply = z.infer<typeof BackupsReply>

export const BackupAttempt = z
  .object({
    at: z.number().describe('When its task began, in Unix seconds.'),
    state: z
      .enum(['failed', 'pruned', 'succeeded'])
      .describe('`pruned`: it succeeded, and has been deleted since. `succeeded`: it may or may not still exist.'),
    storage: z.string().nullable().describe('null if it is not known, or the user may not see the storage.'),
    upid: z.string().nullable().describe('Its task; null if the user may not read the log.'),
    line: z.string().nullable().describe('The line of the log that explains a failure, if the user may read it.'),
    reason: LocalizedText.exactOptional().describe('The title of its cause, if that is known.'),
  })
  .describe('A backup of the last 15 days that is not among the listed ones.')
export type BackupAttempt = z.infer<typeof BackupAttempt>

export const GuestBackupHistory = z.object({
  vmid: z.int(),
  timeZone: z.string().optional().describe('Of the guest’s node, if known. Retention counts days in it.'),
  backups: z.array(GuestBackup).describe('The backups that the user may see, newest first.'),
  attempts: z.array(BackupAttempt).describe('Newest first.'),
  failures: z
    .array(
      BackupAttempt.pick({ upid: true, line: true, reason: true }).extend({
        job: z.string().nullable().describe('null for a backup outside its jobs, or if the user may not see jobs.'),
        cause: z.enum(['failed', 'damaged', 'missing']),
        at: z.number().describe('When the backup began or was due, in Unix seconds.'),
      }),
    )
    .describe('One for each job whose latest backup of this guest is not a good one.'),
  known: z
    .object({ from: z.number(), until: z.number().nullable() })
    .nullable()
    .describe("The period of which all backup tasks of the guest's node are known. `until` is null for the present."),
  notInBackup: z
    .array(
      z.object({
        key: z.string().describe("The key in the guest's configuration."),
        source: z.string(),
        reason: z.enum(['excluded', 'bind-mount', 'physical-disk', 'pci-device']),
      }),
    )
    .nullable()
    .describe('Data that backups of this guest lack; null if its configuration has not been read.'),
})
export type GuestBackupHistory = z.infer<typeof GuestBackupHistory>

const retention = z.record(z.string(), z.int())

export const BackupJobRow = z.object({
  id: z.string(),
  comment: z.string(),
  isEnabled: z.boolean(),
  schedule: z.string().describe('A calendar event of PVE, such as `sat 02:00`.'),
  nextRun: z.number().nullable().describe('Unix seconds.'),
  storage: z
    .string()
    .nullable()
    .describe('null if the job writes to a directory, or has no storage and its nodes have no known common default.'),
  mode: z.string().nullable().describe('null if the job has no mode and its nodes have no known common default.'),
  node: z.string().nullable().describe('The only node on which the job runs.'),
  selection: z.enum(['all', 'some', 'pool']),
  vmids: z.array(z.int()).describe('The VMIDs that the job lists: included for `some`, and excluded for `all`.'),
  pool: z.string().nullable(),
  guests: z.array(z.int()).describe('The selected guests that the user may see.'),
  delivered: z.int().describe('How many of them have the backup that was last due.'),
  keep: retention.nullable().describe("Rules such as `keep-daily`; empty to keep all, null to follow the storage's."),
  bwlimit: z.number().nullable().describe('KiB/s; null if the job sets no limit.'),
  fleecingStorage: z.string().nullable().describe('null if the job does not turn on fleecing.'),
  storageKeep: retention.nullable().describe("The storage's rules; null if they are not known."),
})
export type BackupJobRow = z.infer<typeof BackupJobRow>

export const RemovedGuestBackups = z.object({
  vmid: z.int(),
  isReused: z.boolean().describe('Another guest has this VMID now.'),
  backups: z.array(GuestBackup).describe('Newest first.'),
})
export type RemovedGuestBackups = z.infer<typeof RemovedGuestBackups>

export const BackupHistory = z.object({
  jobs: z.array(BackupJobRow).nullable().describe('null if they are not known, or the user may not see them.'),
  guests: z.array(GuestBackupHistory),
  removed: z.array(RemovedGuestBackups).describe('Backups of guests that no longer exist.'),
  unlisted: z
    .array(
      z.object({
        storage: z.string(),
        node: z.string().nullable().describe('null for a shared storage.'),
        reason: z.enum(['no-right', 'unavailable', 'not-read-yet']),
        listedAt: z.number().nullable().describe('When the backups that are returned for it were listed.'),
      }),
    )
    .describe(
      'Visible backup storages whose content is not known, or could not be read again. `no-right`: listing backups needs VM.Backup and Datastore.AllocateSpace.',
    ),
})
export type BackupHistory = z.infer<typeof BackupHistory>
