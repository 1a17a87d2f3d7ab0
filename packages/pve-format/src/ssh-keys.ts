/**
 * Decodes the SSH keys in a VM's configuration. PVE escapes them byte by byte, and a Latin-1 comment from an older
 * program is not valid UTF-8 (qemu-server: src/PVE/CLI/qm.pm).
 */
export function decodeSshKeys(escaped: string | undefined): string {
  const text = escaped ?? ''
  try {
    return decodeURIComponent(text).trim()
  } catch {
    return text
      .replaceAll(/%([0-9A-Fa-f]{2})/g, (_, byte: string) => String.fromCharCode(Number.parseInt(byte, 16)))
      .trim()
  }
}
