import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js'

/** Decodes UTF-8, or what a byte order mark names, such as the UTF-16 that Windows writes. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes, 'utf-8')

/** Null for a file in another encoding, because guessing a code page could silently change characters. */
export function decodeTextFile(bytes: Uint8Array): string | null {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
    return text.includes('\0') ? null : text
  } catch {
    return null
  }
}
