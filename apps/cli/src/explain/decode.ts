import { decodeText } from '@steward/contracts'

/** The text of a log file, or null if it is binary. A crash leaves zeros in a syslog. */
export function decodeLog(bytes: Uint8Array): string | null {
  const text = decodeText(bytes).replaceAll('\0', '')
  const sample = text.slice(0, 8192)
  const controls = sample.replaceAll(/[\s\b]|\p{Cc}\[/gu, '').match(/\p{Cc}/gu)?.length ?? 0
  return controls > sample.length / 20 ? null : text
}
