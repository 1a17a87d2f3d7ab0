import { shellLine } from '../../shell-words.ts'

// PVE's API shows a container's `lxc.*` lines, but cannot change them.

export const escapePattern = (text: string): string => text.replaceAll(/[\\/.*[\]^$]/g, '\\$&')
const escapeReplacement = (text: string): string => text.replaceAll(/[\\/&]/g, '\\$&')

/** Replaces one line of the current settings. Those of snapshots follow the first bracket, and stay as they are. */
export function replaceLineCommand(file: string, key: string, value: string, replacement: string): string {
  const line = `^${escapePattern(key)}[:= ]*${escapePattern(value)} *$`
  return shellLine(['sed', '-i', `1,/^\\[/s/${line}/${escapeReplacement(replacement)}/`, file])
}

/** Adds a line to the current settings, which come before those of snapshots. */
export const addLineCommand = (file: string, key: string, value: string): string =>
  shellLine(['sed', '-i', `1i ${key}: ${value.replaceAll('\\', '\\\\')}`, file])

/** The fourth field of a mount entry has its options, as in fstab. */
export const asOptionalMount = (entry: string): string => entry.replace(/^(?:\S+\s+){3}\S+/, '$&,optional')

/** Lets root use the node's IDs that these `lxc.idmap` values name. `usermod` skips a range that root already has. */
export function allowIdRangesCommand(maps: readonly string[]): string | null {
  const options = maps.flatMap((map) => {
    const [, kind, first, count] = /^([ug])\s+\d+\s+(\d{1,10})\s+([1-9]\d{0,9})$/.exec(map) ?? []
    return kind ? [`--add-sub${kind}ids`, `${first}-${Number(first) + Number(count) - 1}`] : []
  })
  return options.length === 0 ? null : shellLine(['usermod', ...options, 'root'])
}
