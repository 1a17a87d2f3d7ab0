function encodingOf(bytes: Uint8Array): string {
  const [a, b, c, d] = bytes
  if ((a === 0xff && b === 0xfe) || (a && b === 0 && c && d === 0)) return 'utf-16le'
  if ((a === 0xfe && b === 0xff) || (a === 0 && b && c === 0 && d)) return 'utf-16be'
  return 'utf-8'
}

/** The text of a log file, or null if it is binary. PowerShell writes UTF-16, and a crash leaves zeros in a syslog. */
export function decodeLog(bytes: Uint8Array): string | null {
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes)
  const sample = text.slice(0, 8192).replaceAll(/\0{16,}/g, '\0')
  const controls = sample.replaceAll(/[\s\b]|\p{Cc}\[/gu, '').match(/\p{Cc}/gu)?.length ?? 0
  return controls > sample.length / 20 ? null : text.replaceAll('\0', '')
}
