import { parseDisk, stripStoragePrefix } from '@steward/pve-format'
import type { ConfigLine, StorageConfigNow } from '../pve-reader.ts'
import { fileNameOf } from './proposal.ts'

/** Returns the lines of guests' configurations that refer to a volume. */
export type VolumeUses = (volid: string) => ConfigLine[]

/** Storages that agree in these settings show the same volumes. */
const locationKeys = ['server', 'export', 'share', 'subdir', 'vgname', 'thinpool', 'pool', 'namespace', 'monhost']
const locationOf = ({ id, settings }: StorageConfigNow): string =>
  locationKeys.flatMap((key) => (settings[key] ? `${key}=${settings[key]}` : [])).join() || (settings['path'] ?? id)

/**
 * PVE only knows the use of a volume's ID. A guest can also reach it through a second storage for the same place, or by
 * its path: in a bind mount, a passed-through device, `args` or a raw `lxc.*` line.
 */
export function indexVolumeUses(lines: readonly ConfigLine[], storages: readonly StorageConfigNow[]): VolumeUses {
  const locations = new Map(storages.map((storage) => [storage.id, locationOf(storage)]))
  const identify = (volid: string) => {
    const location = locations.get(volid.slice(0, volid.indexOf(':')))
    return location === undefined ? volid : `${location} ${stripStoragePrefix(volid)}`
  }
  const byVolume = Map.groupBy(lines, ({ line }) => identify(parseDisk('', line).volume))
  const withPaths = lines.filter(({ key, line }) => /^(?:args$|lxc\.)/.test(key) || /(?:^|[,=])\//.test(line))
  return (volid) => {
    const endings = pathEndingsOf(fileNameOf(volid))
    const byPath = withPaths.filter(({ line }) => endings.some((ending) => containsName(line, ending)))
    return [...(byVolume.get(identify(volid)) ?? []), ...byPath]
  }
}

/** Only the end of a path is compared, because many paths lead to one volume. */
const pathEndingsOf = (name: string): string[] => [
  `/${name}`,
  // Mount entries escape spaces.
  `/${name.replaceAll(' ', '\\040')}`,
  // On btrfs, an image has a subvolume of its own.
  `/${name.replace(/\.raw$/, '')}/`,
  // The device mapper doubles the hyphens of a logical volume.
  `-${name.replaceAll('-', '--')}`,
]

/** `disk-1` is not in `disk-10`, but in its partition `disk-1p2`. */
const containsName = (line: string, name: string): boolean =>
  line.split(name).some((after, index) => index > 0 && !/^\d/.test(after))
