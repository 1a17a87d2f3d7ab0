import { z } from 'zod'

export const StorageScan = z
  .object({
    node: z.string().describe('The node that scanned.'),
    found: z.array(z.object({ name: z.string(), note: z.string() })),
  })
  .describe('The exports, shares or datastores that a server offers. Untrusted input.')
export type StorageScan = z.infer<typeof StorageScan>

export const BackupKey = z
  .object({ file: z.string().describe('The content of the key file.'), fingerprint: z.string() })
  .describe('A new encryption key for a Backup Server storage. Steward keeps no copy.')
export type BackupKey = z.infer<typeof BackupKey>

export const BackupFile = z
  .object({
    path: z.string().describe('Opaque; pass it on to list or download this entry.'),
    name: z.string().describe('Untrusted input.'),
    kind: z
      .enum(['file', 'directory', 'disk', 'link', 'hard-link', 'special'])
      .describe('`disk`: a disk or partition of a VM. Only files and directories can be downloaded.'),
    bytes: z.number().nullable(),
    modifiedAt: z.number().nullable(),
  })
  .describe('An entry of a directory in a backup.')
export type BackupFile = z.infer<typeof BackupFile>

export const BackupFiles = z
  .object({
    entries: z
      .array(BackupFile)
      .nullable()
      .describe('null while the node is still opening the backup: repeat the request.'),
  })
  .describe('A directory in a Backup Server backup.')
export type BackupFiles = z.infer<typeof BackupFiles>
