import { z } from 'zod'
import { TranslatableMessage } from './message.ts'

const names = z.array(z.string())
const known = z.number().nullable()

const DiskLoss = z
  .object({
    node: z.enum(['safe', 'lost', 'unbootable', 'unknown']).describe('The installation of PVE.'),
    guests: z
      .array(
        z.object({
          vmid: z.number(),
          name: z.string(),
          state: z.enum(['backup', 'replica', 'lost', 'unknown']),
          takenAt: known.describe('The time of the backup or replica to which it goes back.'),
        }),
      )
      .describe('The guests that are not known to be safe.'),
    files: z
      .array(z.object({ source: z.string(), guests: names, isCertain: z.boolean() }))
      .describe('Directories, storages and volumes whose files are in no backup of PVE.'),
    backups: z.array(z.object({ name: z.string(), areAll: z.boolean() })).describe('The guests that lose backups.'),
    isIncomplete: z.boolean().describe('More may be lost: it has content that Steward or the user cannot see.'),
  })
  .describe('What the failure of a disk takes with it.')
export type DiskLoss = z.infer<typeof DiskLoss>

const DiskHealth = z.object({
  state: z.enum(['good', 'failed', 'unknown']).describe('The verdict of SMART.'),
  wearPercent: known,
  celsius: known,
  powerOnHours: known,
  badSectors: known.describe('Reallocated and unreadable sectors; for NVMe, media errors.'),
  grownFrom: z.object({ count: z.number(), until: z.number() }).nullable().describe('A lower count within 30 days.'),
  firstSeenAt: known,
  replaced: z.object({ pool: z.string(), at: z.number() }).nullable().describe('It left this ZFS pool with errors.'),
})

const DiskRow = z.object({
  id: z.string().describe('The serial number, or else the device path.'),
  serial: z.string().nullable().describe('null if it has none of its own.'),
  name: z.string().describe('Such as `sda`. It can change at a reboot.'),
  model: z.string().nullable(),
  type: z.string().nullable(),
  sizeBytes: z.number(),
  health: DiskHealth,
  holdsRoot: z.boolean(),
  boot: z.enum(['boots', 'no-partition', 'unregistered', 'unknown']).nullable().describe('For disks of the root pool.'),
  storages: names,
  paths: names.describe('The mount points on it that are no storage.'),
  guests: names.describe('The names of the guests with data on it.'),
  partitions: names.describe('Each partition or file system, with its size. None on an empty disk.'),
  obstacle: TranslatableMessage.nullable().describe('Why it may not be formatted.'),
  isUnused: z.boolean(),
  partners: names.describe('The names of the disks that make up for its failure.'),
  failingPartners: names.describe(
    'Partners that are failing, if it would matter. `loss` then assumes their failure too.',
  ),
  loss: DiskLoss,
})
export type DiskRow = z.infer<typeof DiskRow>

const DiskPool = z.object({
  name: z.string(),
  health: z.string(),
  sizeBytes: known,
  usedBytes: known,
  vdevs: z.array(z.object({ kind: z.string().describe('`single`, `mirror`, `raidz1` and so on.'), disks: z.number() })),
  scan: z
    .object({
      kind: z.enum(['scrub', 'resilver']),
      state: z.enum(['running', 'paused', 'canceled', 'finished', 'never']),
      at: known,
      errors: known,
      repairedBytes: known.describe('What a scrub has rewritten from a good copy.'),
      percent: known,
    })
    .nullable()
    .describe('Its last scrub or resilver; null if that is not known.'),
  storages: names.describe('The storages on it, including directories.'),
  members: z.array(
    z.object({
      name: z.string().describe('Its path in the pool, or the GUID of a missing disk.'),
      path: z.string(),
      disk: z.string().nullable().describe('The `id` of its disk; null if it is missing or could not be traced.'),
      serial: z.string().nullable().describe('Also of a missing disk, if Steward has seen it.'),
      state: z.string(),
      role: z.enum(['data', 'logs', 'cache', 'spares']),
      hasErrors: z.boolean(),
      isResilvering: z.boolean(),
    }),
  ),
})
export type DiskPool = z.infer<typeof DiskPool>

export const NodeDisks = z
  .object({
    disks: z.array(DiskRow),
    pools: z.array(DiskPool),
    missingPools: z
      .array(
        z.object({
          name: z.string(),
          disks: names.describe('The serial numbers of the disks on which it was last seen.'),
          storages: names,
        }),
      )
      .describe('ZFS pools that a storage needs or whose disks are here, but that are not imported.'),
    healthReadAt: known,
    addable: z
      .array(
        z.object({
          type: z.enum(['zfspool', 'lvmthin', 'lvm']),
          source: z.string().nullable().describe('null for a pool that is not imported, whose name PVE cannot see.'),
          disks: names,
        }),
      )
      .describe('Pools and volume groups without a storage, for the runbook `storage-add-existing`.'),
    guestDisks: z
      .array(z.object({ vmid: z.number(), key: z.string(), storage: z.string(), sizeBytes: known }))
      .describe('The volumes of the node’s guests, for the runbook `guest-disk-move`.'),
  })
  .describe('The physical disks of a node, as far as the user may see what is on them.')
export type NodeDisks = z.infer<typeof NodeDisks>
