const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

/** Decodes base64 by hand, because this package runs in both browsers and Node, whose functions differ. */
function bytesOf(base64: string): Uint8Array | null {
  if (base64.length % 4 !== 0) return null
  const values = Array.from(base64.replace(/=+$/, ''), (digit) => digits.indexOf(digit))
  const bytes = new Uint8Array(Math.floor((values.length * 6) / 8))
  let held = 0
  for (const [at, value] of values.entries()) {
    held = ((held & 0x3f) << 6) | value
    // Each digit after the first of four completes a byte.
    if (at % 4 !== 0) bytes[Math.floor((at * 6) / 8)] = (held >> (6 - 2 * (at % 4))) & 0xff
  }
  return bytes
}

/** The parts of a key, each preceded by its length (RFC 4251, section 5); null if it is truncated or invalid. */
function partsOf(base64: string): Uint8Array[] | null {
  const bytes = bytesOf(base64)
  if (bytes === null) return null
  const view = new DataView(bytes.buffer)
  const parts: Uint8Array[] = []
  for (let at = 0; at < bytes.length;) {
    if (at + 4 > bytes.length) return null
    const end = at + 4 + view.getUint32(at)
    if (end > bytes.length) return null
    parts.push(bytes.subarray(at + 4, end))
    at = end
  }
  return parts
}

const curveBytes: Record<string, number> = { nistp256: 65, nistp384: 97, nistp521: 133 }
const textOf = (bytes: Uint8Array | undefined) => String.fromCharCode(...(bytes ?? []))

function isWhole(type: string, base64: string): boolean {
  const parts = partsOf(base64)
  if (!parts || textOf(parts[0]) !== type) return false
  const [, first, second] = parts
  // Hardware security keys have an extra field at the end: the application name.
  const count = parts.length - (type.startsWith('sk-') ? 2 : 1)
  if (type.includes('ed25519')) return count === 1 && first?.length === 32
  // OpenSSH refuses RSA keys under 1024 bits.
  if (type === 'ssh-rsa') return count === 2 && (second?.length ?? 0) >= 128
  const curve = /nistp\d+/.exec(type)?.[0] ?? ''
  return count === 2 && textOf(first) === curve && second?.length === curveBytes[curve]
}

const line =
  /^(?:(?:"(?:\\"|[^"])*"|[^\s"])+[ \t]+)?((?:ssh-(?:ed25519|rsa)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\.com))[ \t]+([A-Za-z0-9+/]+={0,3})(?:[ \t][^\p{Cc}]*)?$/u

/**
 * Whether the text is a valid `authorized_keys` line, with or without options. PVE passes each line to `ssh-keygen -l`,
 * which rejects a truncated key.
 */
export function isPublicKeyLine(text: string): boolean {
  const [, type, base64] = line.exec(text.trim()) ?? []
  // SSH would read a second key in the same line as a comment.
  if ((text.match(/(?:ssh|ecdsa|sk)-\S+[ \t]+AAAA/g) ?? []).length > 1) return false
  return type !== undefined && base64 !== undefined && isWhole(type, base64)
}
