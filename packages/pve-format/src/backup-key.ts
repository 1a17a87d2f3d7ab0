/**
 * Checks the text of a key file. PVE also accepts a key with a passphrase, but cannot enter it, so that every backup
 * would fail.
 */
export function readBackupKey(text: string): { fingerprint: string | null } | 'invalid' | 'passphrase' {
  const key = parse(text)
  if (typeof key !== 'object' || key === null || !('data' in key) || typeof key.data !== 'string') return 'invalid'
  if ('kdf' in key && key.kdf !== null) return 'passphrase'
  const fingerprint = 'fingerprint' in key ? /^[0-9a-f:]{23}/i.exec(String(key.fingerprint))?.[0] : undefined
  return { fingerprint: fingerprint ?? null }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** What PVE lists for a key that is too old to have a fingerprint. */
export const unknownFingerprint = '1'

/** The first eight bytes, by which Proxmox's tools name a key. */
export const shortFingerprint = (fingerprint: string): string => fingerprint.slice(0, 23).toLowerCase()

/** Whether the key at hand, if there is one, is certainly not the needed one. Both are given by their fingerprints. */
export const lacksKey = (needed: string, present: string | null | undefined): boolean =>
  !present ||
  (![needed, present].includes(unknownFingerprint) && shortFingerprint(needed) !== shortFingerprint(present))
