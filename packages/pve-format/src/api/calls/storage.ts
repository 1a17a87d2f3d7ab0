import * as z from 'zod'
import { flag, numeric, optionalKey, text, tolerantList } from '../reply-schemas.ts'
import { defineCall } from './define.ts'

/** `filepath` is base64. `type` is f, d, l (link), h (hard link), v (a disk or partition), or a special file's letter. */
const BackupFile = z.object({
  filepath: text,
  text,
  type: text,
  leaf: flag,
  size: optionalKey(numeric),
  mtime: optionalKey(numeric),
})

/** Calls that make a node talk to a file server or a Backup Server. */
export const storageCalls = {
  scanNfs: defineCall({
    method: 'GET',
    path: '/nodes/{node}/scan/nfs',
    params: { server: 'string' },
    reply: tolerantList(z.object({ path: text, options: optionalKey(text) })),
    slow: true,
  }),
  scanCifs: defineCall({
    method: 'GET',
    path: '/nodes/{node}/scan/cifs',
    params: { server: 'string', username: 'string?', password: 'secret?', domain: 'string?' },
    reply: tolerantList(z.object({ share: text, description: optionalKey(text) })),
    slow: true,
  }),
  scanPbs: defineCall({
    method: 'GET',
    path: '/nodes/{node}/scan/pbs',
    params: { server: 'string', username: 'string', password: 'secret', fingerprint: 'string?', port: 'integer?' },
    reply: tolerantList(z.object({ store: text, comment: optionalKey(text) })),
    slow: true,
  }),
  backupFiles: defineCall({
    method: 'GET',
    path: '/nodes/{node}/storage/{storage}/file-restore/list',
    params: { volume: 'string', filepath: 'string' },
    reply: tolerantList(BackupFile),
    slow: true,
    // PVE has no paging here. An entry takes about 200 bytes.
    maxBytes: 8 * 1024 * 1024,
  }),
}
