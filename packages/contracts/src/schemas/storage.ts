import { z } from 'zod'
import { cluster, nodeParams, type Routes } from './fields.ts'

const base64 = /^[A-Za-z0-9+/]+={0,2}$/
const backupQuery = z.object({
  volume: z
    .string()
    .max(200)
    .regex(/^[A-Za-z][\w.-]*:backup\/(vm|ct|host)\/[\w.-]+\/[\dTZ:-]+$/)
    .describe('The volume ID of a Backup Server backup.'),
})
const filePath = z.string().max(5500).regex(base64)

/** What fills storages, adding them, and the files in their backups. */
export const storage = {
  readSpace: {
    summary: 'Show what fills a storage or a root disk, and ways to free up space',
    access: 'token',
    params: nodeParams,
    query: z.object({
      storage: z
        .string()
        .regex(/^[A-Za-z][\w.-]{0,99}$/)
        .optional()
        .describe('Left out for the root disk.'),
    }),
    response: (r) => r.SpaceReport,
  },
  readDisks: {
    summary: 'Show the disks and ZFS pools of a node, and what the failure of each disk would lose',
    access: 'token',
    params: nodeParams,
    response: (r) => r.NodeDisks,
  },
  refreshDiskHealth: {
    summary: 'Read the SMART values of a node now, which wakes sleeping disks',
    access: 'token',
    params: nodeParams,
    response: (r) => r.NodeDisks,
  },
  scanStorage: {
    summary: 'List what an NFS or SMB server offers without an account',
    access: 'session',
    params: nodeParams,
    body: z.object({
      type: z.enum(['nfs', 'cifs']),
      server: z.string().regex(/^[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}$/),
    }),
    response: (r) => r.StorageScan,
  },
  readBackupToken: {
    summary: 'Show the API token that lists backups, and the calls that create it',
    access: 'admin',
    params: cluster,
    response: (r) => r.TokenPlan.extend({ isSetUp: z.boolean() }),
  },
  createBackupToken: {
    summary: 'Create or replace the API token that lists backups',
    access: 'admin',
    params: cluster,
    response: (r) => r.TokenSetUpReply,
  },
  removeBackupToken: {
    summary: 'Remove the API token that lists backups',
    access: 'admin',
    params: cluster,
    response: (r) => r.TokenSetUpReply,
  },
  createBackupKey: {
    summary: 'Generate an encryption key for a Backup Server storage',
    access: 'session',
    params: cluster,
    response: (r) => r.BackupKey,
  },
  listBackupFiles: {
    summary: 'List a directory in a Backup Server backup',
    access: 'token',
    params: nodeParams,
    query: backupQuery.extend({ path: filePath.optional().describe('Left out for the top level.') }),
    response: (r) => r.BackupFiles,
  },
  downloadBackupFile: {
    summary: 'Download a file from a Backup Server backup, or a directory as a zip archive',
    access: 'token',
    params: nodeParams,
    query: backupQuery.extend({
      path: filePath,
      bytes: z
        .string()
        .regex(/^\d{1,15}$/)
        .optional()
        .describe('The listed size of a file; left out for a directory. An incomplete download is aborted.'),
    }),
    mediaType: 'application/octet-stream',
    response: () => z.string(),
  },
} as const satisfies Routes
