import * as z from 'zod'
import { JoinSchema } from '../cluster/join-input.ts'
import { secret } from '../form/fields.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import { nodeName } from '../shared/node/node-off.ts'

const StorageId = z.string().regex(/^[A-Za-z][\w.-]{0,99}$/)

export const RebuildInput = z
  .object({
    node: nodeName.describe('The node on which PVE was installed again, under its former name.'),
    lost: z
      .array(StorageId)
      .max(200)
      .default([])
      .describe('Storages whose data is lost, besides those on the boot disk. Their guests are restored from backups.'),
    skip: z.array(Vmid).max(5000).default([]).describe('The former VMIDs of guests to leave out.'),
    archives: z
      .array(z.string().regex(/^[A-Za-z][\w.-]*:\S{1,250}$/))
      .max(5000)
      .default([])
      .describe('Backups to restore instead of the newest ones of their guests.'),
    storage: StorageId.optional().describe('Takes the disks whose own storage is gone. Default: the first that can.'),
    network: z.boolean().default(true).describe('Whether to restore the network settings.'),
    firewall: z.boolean().default(true).describe('Whether to enable the firewall, if it was enabled.'),
    passwords: z.record(StorageId, secret()).default({}).describe('Of SMB shares and Backup Servers, by storage.'),
    keys: z
      .record(StorageId, secret({ holds: 'backup-key' }))
      .default({})
      .describe('The encryption keys of Backup Servers, by storage.'),
    join: JoinSchema.omit({ connection: true, bring: true, others: true })
      .optional()
      .describe('How to reach the new installation of a cluster member. Not needed once it has joined.'),
  })
  .describe('Gives a reinstalled node its saved settings and its guests. Does only what is still missing.')
export type RebuildInput = z.infer<typeof RebuildInput>
