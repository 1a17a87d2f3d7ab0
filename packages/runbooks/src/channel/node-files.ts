import { maskPasswords } from '@steward/pve-format'

/** What `node-files` reads. The dispatcher has the same list. */
export const nodeFilePatterns: readonly string[] = [
  '/etc/systemd/system/*.mount',
  '/etc/systemd/system/*.automount',
  '/etc/subuid',
  '/etc/subgid',
  '/etc/modules',
  '/etc/modules-load.d/*.conf',
  '/etc/modprobe.d/*.conf',
  '/etc/kernel/cmdline',
  '/etc/default/grub',
  '/etc/default/grub.d/*.cfg',
  '/etc/vzdump.conf',
  '/etc/exports',
  '/etc/systemd/network/*.link',
  '/usr/local/lib/systemd/network/*.link',
  '/etc/sysctl.conf',
  '/etc/sysctl.d/*.conf',
  '/etc/udev/rules.d/*.rules',
]

const listed = new RegExp(`^(${nodeFilePatterns.join('|').replaceAll('.', '\\.').replaceAll('*', '[^/]+')})$`)

export const isNodeFile = (path: string): boolean => listed.test(path)

/**
 * Parses `node-files`: a path, its lines after a `|` each, and a line with a dot. A file without the dot was skipped or
 * cut off. `isWhole`: the output reaches the end of the list.
 */
export function parseNodeFiles(output: string): { files: Record<string, string>; unread: string[]; isWhole: boolean } {
  const files: Record<string, string> = {}
  const unread: string[] = []
  for (const block of output.split(/\n(?=\/)/)) {
    const [path = '', ...lines] = block.split('\n')
    if (!isNodeFile(path)) continue
    const content = lines.flatMap((line) => (line.startsWith('|') ? `${line.slice(1)}\n` : []))
    if (lines.includes('.')) files[path] = maskPasswords(content.join(''))
    else unread.push(path)
  }
  return { files, unread, isWhole: /(^|\n)end\n?$/.test(output) }
}
