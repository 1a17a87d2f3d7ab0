import { z } from 'zod'

export const SettingsCopy = z
  .object({
    state: z
      .enum(['elsewhere', 'share', 'download', 'outdated', 'none', 'unknown'])
      .describe(
        '`elsewhere`: Steward’s data is not on this node. `share`, `download`: a recent backup of Steward has left it. ' +
          '`outdated`: only an old one has. `unknown`: none has, and Steward cannot tell where it runs.',
      ),
    at: z.number().nullable().describe('The time of the newest backup that has left the node, in Unix seconds.'),
    share: z.string().nullable().describe('The network share with the nightly backups.'),
  })
  .describe('Whether the saved settings would survive their node.')
export type SettingsCopy = z.infer<typeof SettingsCopy>

const Disk = z.object({
  serial: z.string().nullable(),
  model: z.string().nullable(),
  sizeBytes: z.number(),
  storages: z.array(z.string()).describe('The storages that lie on it.'),
})
const answer = (what: string) => z.string().nullable().describe(`${what}; null if it is not known.`)

export const RecoveryPlan = z.object({
  savedAt: z.number().describe('The time of the saved settings that it is made from, in Unix seconds.'),
  isFormer: z.boolean().describe('Whether it describes an installation that has been replaced since.'),
  clusterName: z.string().nullable().describe('null for a single node.'),
  installer: z
    .object({
      version: z.string().describe('PVE’s release.'),
      fileSystem: answer('That of the boot disk'),
      timeZone: answer('The time zone'),
      card: answer('The name and MAC address of the management interface'),
      hostName: z.string().describe('With its domain.'),
      address: answer('The address with its prefix length'),
      gateway: answer('The gateway'),
      dns: answer('The first DNS server'),
    })
    .describe('What PVE’s installer asks for.'),
  uplink: z.array(z.string()).describe('Bonds and VLANs below the node’s address, which the installer cannot set up.'),
  bootDisks: z.array(Disk).describe('Empty if they are not known.'),
  otherDisks: z.array(Disk).describe('The disks to unplug during the installation.'),
  backupStorages: z
    .array(
      z.object({
        id: z.string(),
        location: z.string().describe('Its type, with its server or path.'),
        survival: z.enum(['safe', 'lost', 'unknown']).describe('Whether it survives the boot disks.'),
      }),
    )
    .describe('Where the backups are.'),
  guests: z.array(
    z.object({
      vmid: z.number(),
      name: z.string(),
      state: z
        .enum(['safe', 'backup', 'replica', 'lost', 'unknown'])
        .describe('What is left of it without the boot disks.'),
      hasBackup: z.boolean().nullable().describe('Whether it has a good backup anywhere; null if that is not known.'),
      place: z
        .string()
        .nullable()
        .describe('The storage of its backup, or the node of its replica. With `unknown`, of its newest backup.'),
      takenAt: z.number().nullable().describe('The time of that copy, in Unix seconds.'),
      unsaved: z.array(z.string()).describe('Directories and disks that it may lose, and that are in no backup.'),
    }),
  ),
  secrets: z
    .array(
      z.object({
        kind: z.enum(['password', 'key', 'keyring', 'mount']),
        name: z.string().describe('A storage, or the mount point of a share.'),
        detail: z.string().describe('The account, or the key’s fingerprint.'),
      }),
    )
    .describe('What Steward does not save, so that the owner has to keep it.'),
  freeVmid: z.number().describe('A VMID for a new container of Steward that no guest needs back.'),
  copy: SettingsCopy,
})
export type RecoveryPlan = z.infer<typeof RecoveryPlan>
