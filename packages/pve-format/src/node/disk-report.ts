/** `source` is a device, a ZFS dataset or a share. */
export type Mount = { path: string; source: string; type: string }

/** Gives one character for each byte, as PVE does for the paths in a configuration. */
const unescapeBytes = (text: string): string =>
  text.replaceAll(/\\x([\da-f]{2})/g, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)))

/** The output of `findmnt --ascii`. Paths can contain spaces, so the header gives the columns. */
export function parseMounts(text: string): Mount[] {
  const [header = '', ...lines] = text.split('\n')
  const sourceColumn = header.indexOf('SOURCE')
  if (sourceColumn < 0) return []
  return lines.flatMap((line) => {
    const path = /\/.*/.exec(line.slice(0, sourceColumn))?.[0].trimEnd()
    const words = line.slice(sourceColumn).trim().split(/\s+/)
    const type = words.at(-2)
    // A bind mount has its directory in brackets.
    const source = words.slice(0, -2).join(' ').replace(/\[.*/, '')
    return path && type ? [{ path: unescapeBytes(path), source, type }] : []
  })
}

/** The device of each link in a long listing of the directories in /dev/disk. */
export function parseDiskLinks(text: string): Map<string, string> {
  const links = new Map<string, string>()
  let directory = ''
  for (const line of text.split('\n')) {
    directory = /^(\/dev\/disk\/by-[\w-]+)\/?:$/.exec(line)?.[1] ?? directory
    const [, name, device] = / (\S+) -> \.\.\/\.\.\/(\S+)$/.exec(line) ?? []
    if (directory && name) links.set(`${directory}/${name}`, `/dev/${device}`)
  }
  return links
}

export type BootStatus = {
  firmware: 'uefi' | 'bios'
  /** The EFI partitions that are kept up to date. The loader `uefi` is systemd-boot. */
  partitions: { uuid: string; loaders: ('uefi' | 'grub')[] }[]
}

/** A loader that was replaced stays on the partition, but gets no more kernels. */
function currentLoaders(text: string): ('uefi' | 'grub')[] {
  const kernelsOf = (loader: string): string[] =>
    new RegExp(`${loader} \\(versions: ([^)]+)\\)`).exec(text)?.[1]?.split(', ') ?? []
  const loaders = ['uefi', 'grub'] as const
  const [newest = ''] = loaders.flatMap(kernelsOf).toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))
  return loaders.filter((loader) => kernelsOf(loader).includes(newest))
}

/** The output of `proxmox-boot-tool status`; null if the tool is not in use. */
export function parseBootStatus(text: string): BootStatus | null {
  const firmware = /^System currently booted with (uefi|legacy bios)/m.exec(text)?.[1]
  if (firmware === undefined) return null
  return {
    firmware: firmware === 'uefi' ? 'uefi' : 'bios',
    partitions: [...text.matchAll(/^([\dA-F]{4}-[\dA-F]{4}) is configured with:(.*)$/gm)].map(
      ([, uuid = '', rest = '']) => ({
        uuid,
        loaders: currentLoaders(rest),
      }),
    ),
  }
}
