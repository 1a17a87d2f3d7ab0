import { z } from 'zod'

export const FileProblem = z
  .enum(['disk-full', 'read-only', 'no-folder', 'damaged', 'key', 'other'])
  .describe("Why one of Steward's own files cannot be used.")
export type FileProblem = z.infer<typeof FileProblem>

export const KeyProblem = z
  .enum(['missing', 'unreadable', 'malformed', 'wrong'])
  .describe('Why the stored secrets cannot be decrypted. `wrong`: the file holds another key.')
export type KeyProblem = z.infer<typeof KeyProblem>

export const MissingKey = z.object({ file: z.string(), problem: KeyProblem })
export type MissingKey = z.infer<typeof MissingKey>

export const LostSecret = z
  .object({
    kind: z.enum(['token', 'board', 'ssh', 'target', 'pve', 'backup']),
    id: z
      .string()
      .describe('The id of the board or notification target, otherwise of the cluster; empty for `backup`.'),
    name: z.string(),
  })
  .describe('A secret that was lost with the key, or left out of a restored backup, and has not been entered again.')
export type LostSecret = z.infer<typeof LostSecret>

export const DataRollback = z
  .object({
    cause: z
      .enum(['restore', 'downgrade', 'guest', 'device'])
      .describe("`guest`: PVE rolled back or restored Steward's guest. `device`: a device knew a later state."),
    at: z.number().describe('When the rollback happened or was noticed.'),
    to: z.number().nullable().describe('The time of the newest record that is left; null: unknown.'),
    devices: z.array(z.string()).describe('The names of the devices that have to be paired again.'),
  })
  .describe("A notice that Steward's own data has reverted to an earlier state.")
export type DataRollback = z.infer<typeof DataRollback>

export const OwnDataNotices = z
  .object({
    rollback: DataRollback.pick({ to: true }).nullable(),
    hasLostSecrets: z.boolean(),
    needsBackupPassword: z
      .literal(true)
      .exactOptional()
      .describe('The nightly backups are incomplete until root@pam sets their password.'),
    isBackupPasswordOutdated: z
      .literal(true)
      .exactOptional()
      .describe('That password is from an earlier release, so `readUpdateTasks` lists it too.'),
  })
  .describe("Notices about Steward's own data that every signed-in user sees.")
export type OwnDataNotices = z.infer<typeof OwnDataNotices>

export const BackupCopy = z.object({ name: z.string(), at: z.number(), bytes: z.number() })
export type BackupCopy = z.infer<typeof BackupCopy>

export const NightlyBackup = z.object({
  isOn: z.boolean().describe('Nightly backups are on whenever a password is set.'),
  isComplete: z
    .boolean()
    .describe('New copies hold the SSH key and entered passwords, because root@pam has set the password.'),
  dueAt: z.number().describe('When the next backup is due: 03:00, server time.'),
  folder: z.string(),
  isOnDataDisk: z.boolean().describe('The copies are on the same file system as the data, and would be lost with it.'),
  copies: z.array(BackupCopy).describe('Newest first.'),
  failure: z
    .object({ at: z.number(), problem: FileProblem, message: z.string() })
    .nullable()
    .describe('The last attempt, if it failed. `message` is in English.'),
})
export type NightlyBackup = z.infer<typeof NightlyBackup>

export const RestoreSteps = z
  .object({ where: z.enum(['lxc', 'docker', 'service', 'shell']), commands: z.array(z.string()) })
  .describe('The commands that restore a backup in one kind of installation.')
export type RestoreSteps = z.infer<typeof RestoreSteps>

export const OwnData = z.object({
  nightly: NightlyBackup,
  share: z
    .object({
      location: z.string().nullable().describe('The network share with the newest nightly backup, if it is on one.'),
      where: RestoreSteps.shape.where.nullable().describe('How Steward is installed; null in Home Assistant.'),
      container: z.number().nullable().describe('The VMID of its container, if known.'),
    })
    .describe('For sending the nightly backups to a network share.'),
  restore: z
    .object({ download: z.array(RestoreSteps), nightly: z.array(RestoreSteps) })
    .describe(
      'How to restore a backup downloaded today, and the newest nightly copy. The steps for this kind of ' +
        'installation come first.',
    ),
  rollback: DataRollback.nullable(),
  lostSecrets: z.array(LostSecret),
  pausedEmbeds: z
    .array(z.object({ id: z.string(), board: z.string(), name: z.string() }))
    .describe('The embeds that wait for confirmation after a restore or rollback.'),
})
export type OwnData = z.infer<typeof OwnData>
