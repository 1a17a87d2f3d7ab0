import { createHash, pbkdf2Sync, randomBytes } from 'node:crypto'
import type { BackupKey } from '@steward/contracts'
import { shortFingerprint } from '@steward/pve-format'
import { z } from 'zod'

/**
 * Generates an encryption key in the format of Proxmox Backup Server (pbs-key-config: src/lib.rs). PVE can generate one
 * too, but reveals it only in one response, which may be lost. This key is saved by the user before PVE gets it.
 */
export function createBackupKey(nowMs: number, key: Buffer = randomBytes(32)): BackupKey {
  const fingerprint = fingerprintOf(key)
  const created = `${new Date(nowMs).toISOString().slice(0, 19)}Z`
  const file = JSON.stringify({ kdf: null, created, modified: created, data: key.toString('base64'), fingerprint })
  return { file, fingerprint }
}

/** The client refuses a key file with any other fingerprint (pbs-tools: src/crypt_config.rs). */
function fingerprintOf(key: Buffer): string {
  const label = createHash('sha256').update('Proxmox Backup Encryption Key Fingerprint').digest()
  const idKey = pbkdf2Sync(key, '_id_key', 10, 32, 'sha256')
  return createHash('sha256')
    .update(label)
    .update(idKey)
    .digest('hex')
    .replaceAll(/..(?!$)/g, '$&:')
}

const KeyFile = z.object({ data: z.string(), fingerprint: z.coerce.string() })

/** Whether a key file that names its fingerprint holds another key, as after a typing error. PVE does not notice. */
export function isDamagedBackupKey(text: string): boolean {
  const { data, fingerprint } = KeyFile.parse(JSON.parse(text))
  return shortFingerprint(fingerprintOf(Buffer.from(data, 'base64'))) !== shortFingerprint(fingerprint)
}
