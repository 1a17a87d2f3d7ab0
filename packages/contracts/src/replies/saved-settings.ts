import { z } from 'zod'
import { ChannelState } from './channel.ts'
import { SettingsCopy } from './recovery-plan.ts'
import { PlannedCall } from './connections.ts'
import { TranslatableMessage } from './message.ts'

export const SavedCopy = z.object({
  installation: z.string().describe('Changes when PVE is installed again.'),
  savedAt: z.number(),
})
export type SavedCopy = z.infer<typeof SavedCopy>

export const SaveFailure = z.object({
  since: z.number().describe('When saving began to fail.'),
  reason: z.enum(['storage-hangs', 'incomplete', 'forbidden', 'failed']),
  detail: z.string().describe("The storage, the missing files, or PVE's own message; untrusted input."),
})
export type SaveFailure = z.infer<typeof SaveFailure>

const WithoutReport = z
  .object({ lastAt: z.number().nullable().describe('When the last report was read; null if never.') })
  .describe('The node’s report did not arrive, so its mounts, disks and system files are as of `lastAt`.')

export const SavedSettingsStatus = z.object({
  copy: SettingsCopy,
  sshAccess: ChannelState.describe('The node’s own files are only saved by SSH access.'),
  isPossible: z.boolean().describe('False if the cluster has no reading token.'),
  installation: z.string().nullable().describe("The node's current installation; null until it has been read."),
  savedAt: z.number().nullable().describe('When the settings of the current installation were last saved.'),
  failure: SaveFailure.nullable(),
  withoutReport: WithoutReport.nullable(),
  copies: z.array(SavedCopy).describe('Newest first, including those of former installations.'),
})
export type SavedSettingsStatus = z.infer<typeof SavedSettingsStatus>

export const SavedNodeSettings = z
  .object({
    ...SavedCopy.shape,
    node: z.string(),
    version: z.string(),
    clusterName: z.string().nullable(),
    files: z.record(z.string(), z.string()).describe('By path.'),
    outputs: z.record(z.string(), z.string()).describe('By command.'),
    replies: z.record(z.string(), z.unknown()).describe("PVE's replies, by path and arguments."),
    unread: z.array(z.string()).readonly().describe('What could not be read. An earlier value may be in its place.'),
    withoutReport: WithoutReport.optional(),
    guests: z
      .array(
        z.object({
          vmid: z.int(),
          kind: z.enum(['qemu', 'lxc']),
          name: z.string(),
          wasRunning: z.boolean(),
          backups: z.array(z.object({ volid: z.string(), takenAt: z.number() })).readonly(),
        }),
      )
      .readonly(),
    ownVmid: z.int().nullable().describe('The guest that Steward ran in.'),
  })
  .describe('What a node needs after its boot disk has failed, with passwords masked; untrusted input.')
export type SavedNodeSettings = z.infer<typeof SavedNodeSettings>

export const Reinstallation = z.discriminatedUnion('state', [
  z.object({ state: z.literal('none') }).describe('A cluster, or a single node whose installation Steward knows.'),
  z.object({ state: z.literal('unreachable'), node: z.string(), address: z.string() }),
  z.object({
    state: z.literal('reinstalled'),
    node: z.string(),
    address: z.string(),
    fingerprint: z.string().describe('Of the new certificate.'),
    isConfirmed: z.boolean().describe("A user or Steward's installer has already vouched for this certificate."),
    savedAt: z.number().nullable().describe("When the former installation's settings were last saved."),
    calls: z.array(PlannedCall).describe('The calls that create the reading account.'),
  }),
])
export type Reinstallation = z.infer<typeof Reinstallation>

export const BrokenAccess = z.object({
  kind: z.enum(['reading', 'restore-test', 'backups', 'schedule', 'board', 'ups', 'notifications', 'ssh', 'device']),
  name: z.string().describe('Of the token, board, node or device.'),
  title: TranslatableMessage.nullable().describe('Of a schedule.'),
  isRenewable: z.boolean().describe('Whether `renewOwnAccess` repairs it.'),
  reason: TranslatableMessage.nullable(),
  error: z.string().nullable().describe('Why it could not be checked or renewed; untrusted input.'),
})
export type BrokenAccess = z.infer<typeof BrokenAccess>

export const OwnAccess = z.object({
  broken: z.array(BrokenAccess),
  paused: z
    .array(z.object({ id: z.int(), title: TranslatableMessage }))
    .describe('The schedules that were paused because the node was reinstalled.'),
})
export type OwnAccess = z.infer<typeof OwnAccess>
