import { z } from 'zod'
import { TranslatableMessage } from './message.ts'

/** The ID of each step of a rebuild begins with its stage. */
export type RebuildStage =
  | 'network'
  | 'cluster'
  | 'system'
  | 'storages'
  | 'guests'
  | 'backups'
  | 'users'
  | 'jobs'
  | 'firewall'
  | 'start'

export const RebuildStorage = z.object({
  id: z.string(),
  type: z.string().describe('PVE’s storage type.'),
  location: z.string().describe('Its pool, volume group, mount point or server. Empty on the boot disk.'),
  disks: z.array(z.string()).describe('The serial numbers of the disks that it was on.'),
  state: z
    .enum(['boot', 'ready', 'incomplete', 'found', 'missing', 'locked', 'disabled', 'lost'])
    .describe(
      '`boot`: it was on the boot disk. `ready`: the node can open it. `incomplete`: the same, but it lacks volumes. ' +
        '`found`: the rebuild attaches it. `locked`: it needs credentials. `lost`: the input says so.',
    ),
  needs: z.array(z.enum(['password', 'key'])).describe('The credentials without which it cannot be added.'),
})
export type RebuildStorage = z.infer<typeof RebuildStorage>

const Backup = z.object({
  volid: z.string().describe('Only `STORAGE:` until the storage has been listed.'),
  takenAt: z.number().describe('In Unix seconds.'),
})

export const RebuildGuest = z.object({
  formerVmid: z.number().describe('Its VMID on the former installation.'),
  vmid: z.number().describe('Differs from `formerVmid` if another guest has taken that.'),
  kind: z.enum(['qemu', 'lxc']),
  name: z.string(),
  way: z
    .enum(['disks', 'backup', 'present', 'elsewhere', 'waiting', 'skipped', 'lost'])
    .describe(
      'How it returns: with its own `disks` or from a `backup`. `present`, `elsewhere`: it is already on this node or ' +
        'on another. `waiting`: `notes` say for what.',
    ),
  backup: Backup.nullable().describe('A run takes a newer backup than its plan if it finds one.'),
  backups: z.array(Backup).describe('The newest backups that could be chosen.'),
  starts: z.boolean().describe('Whether the rebuild starts it.'),
  isBack: z.boolean().describe('Whether this run has found it on the node, with its disks.'),
  hasUnseenDisks: z.boolean().describe('Whether it needs disks on a storage that could not be looked into yet.'),
  movesBack: z.boolean().describe('Whether HA moves it from the other node to this one at the end.'),
  obstacles: z.array(TranslatableMessage).describe('What has failed, or keeps it from being started.'),
  notes: z.array(TranslatableMessage).describe('What else has changed for it.'),
})
export type RebuildGuest = z.infer<typeof RebuildGuest>

export const RebuildSummary = z
  .object({
    installation: z.string().describe('The former installation whose saved settings are used.'),
    savedAt: z.number().describe('When they were saved, in Unix seconds.'),
    joinAt: z
      .object({ address: z.string(), port: z.number() })
      .nullable()
      .describe('The former address of a node that has to join its cluster again.'),
    storages: z.array(RebuildStorage),
    targets: z.array(z.string()).describe('The storages that can take restored disks.'),
    guests: z.array(RebuildGuest),
    todo: z.array(TranslatableMessage).describe('What is left to do by hand.'),
    files: z
      .array(
        z.object({
          path: z.string(),
          lines: z.array(z.string()).describe('The former lines that the new installation lacks.'),
          isCompared: z.boolean().describe('False if the new file cannot be read, so that all lines are listed.'),
        }),
      )
      .describe('Files of the former installation that are compared, and never copied.'),
  })
  .describe('Only for `node-rebuild`: what becomes of each storage and guest.')
export type RebuildSummary = z.infer<typeof RebuildSummary>
