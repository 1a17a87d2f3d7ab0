import * as z from 'zod'
import { flag, numeric, optionalKey, text, tolerantList } from '../reply-schemas.ts'
import { get } from './define.ts'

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
  scanNfs: get('/nodes/{node}/scan/nfs', tolerantList(z.object({ path: text, options: optionalKey(text) })), {
    params: { server: 'string' },
    slow: true,
  }),
  scanCifs: get('/nodes/{node}/scan/cifs', tolerantList(z.object({ share: text, description: optionalKey(text) })), {
    params: { server: 'string', username: 'string?', password: 'secret?', domain: 'string?' },
    slow: true,
  }),
  scanPbs: get('/nodes/{node}/scan/pbs', tolerantList(z.object({ store: text, comment: optionalKey(text) })), {
    params: { server: 'string', username: 'string', password: 'secret', fingerprint: 'string?', port: 'integer?' },
    slow: true,
  }),
  backupFiles: get('/nodes/{node}/storage/{storage}/file-restore/list', tolerantList(BackupFile), {
    params: { volume: 'string', filepath: 'string' },
    slow: true,
    // PVE has no paging here. An entry takes about 200 bytes.
    maxBytes: 8 * 1024 * 1024,
  }),
}
