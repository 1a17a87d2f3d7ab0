import * as z from 'zod'
import { optionalKey, text, tolerantList } from '../reply-schemas.ts'
import { get, read } from './define.ts'

/** Calls that make a node talk to a file server or a Backup Server. */
export const storageCalls = {
  scanNfs: get('/nodes/{node}/scan/nfs', tolerantList(z.object({ path: text, options: optionalKey(text) })), {
    params: { server: 'string' },
    slow: true,
  }),
  scanCifs: get('/nodes/{node}/scan/cifs', tolerantList(z.object({ share: text, description: optionalKey(text) })), {
    params: { server: 'string' },
    slow: true,
  }),
  /** `filepath` is base64. `type` is f, d, l (link), h (hard link), v (a disk or partition), or a special file's letter. */
  backupFiles: read('/nodes/{node}/storage/{storage}/file-restore/list', {
    params: { volume: 'string', filepath: 'string' },
    slow: true,
    // PVE has no paging here. An entry takes about 200 bytes.
    maxBytes: 8 * 1024 * 1024,
  }),
}
