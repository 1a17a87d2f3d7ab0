import { isPveTrue, maskedValue, type StoredSettings } from '@steward/pve-format'
import { splitCommaList } from '../../access/model/config.ts'
import type { StorageConfigNow } from '../../pve-reader.ts'
import { withEdits, type EntryChange, type SettingEdits } from '../../resource/entries.ts'
import type { Source } from './sources.ts'

export const hasMountGuard = ({ is_mountpoint: option = '' }: StoredSettings): boolean =>
  isPveTrue(option) || option.startsWith('/')

/** PVE 9 refuses `maxfiles`, for storages and for jobs. */
export const retentionEdits = ({ maxfiles, 'prune-backups': rules }: StoredSettings): SettingEdits =>
  maxfiles === undefined
    ? {}
    : { maxfiles: null, 'prune-backups': rules ?? (maxfiles === '0' ? 'keep-all=1' : `keep-last=${maxfiles}`) }

/** Settings whose values are not saved. */
export const unsavedKeysOf = (settings: StoredSettings): string[] =>
  Object.keys(settings).filter((key) => key === 'master-pubkey' || settings[key] === maskedValue)

/** Sorted, because PVE's order of keys changes with every call, and a plan must not. */
export const settingsToAdd = (settings: StoredSettings, source: Source): StoredSettings =>
  withEdits(Object.fromEntries(Object.entries(settings).toSorted(([a], [b]) => a.localeCompare(b))), {
    // PVE lists this for types that are always shared, and refuses it for them.
    ...(!['dir', 'btrfs', 'lvm'].includes(settings['type'] ?? '') && { shared: null }),
    // Without its disk, the storage would fill the boot disk.
    ...(source.kind === 'mount' && !hasMountGuard(settings) && { is_mountpoint: source.path }),
    // A volume of the former boot disk is a plain directory now.
    ...(source.kind === 'boot' && { is_mountpoint: null }),
    ...Object.fromEntries(unsavedKeysOf(settings).map((key) => [key, null])),
    ...retentionEdits(settings),
  })

const options = /^(?:prune-backups|max-protected-backups|blocksize|sparse|bwlimit|preallocation|content-dirs|format)$/

/** The installer's storages get back their content types and options. */
export function editOf({ id, settings }: StorageConfigNow, from: StoredSettings): EntryChange | null {
  const content = [...new Set([from, settings].flatMap((side) => splitCommaList(side['content'])))].toSorted().join()
  const own = Object.entries(withEdits(settings, retentionEdits(settings))).filter(([key]) => options.test(key))
  const to = { ...from, ...Object.fromEntries(own.toSorted(([a], [b]) => a.localeCompare(b))), content }
  const isSame = Object.entries(to).every(([key, value]) => from[key] === value)
  return isSame || from['type'] !== settings['type'] ? null : { id, from, to }
}
