import type { GuestKind } from '@steward/contracts'
import { isDataDisk, isHostPath, parseDisks, printProperty, type ConfigValues, type Disk } from '@steward/pve-format'
import { diskContentType, exactGib } from '../../guest/backup/backup-contents.ts'
import { isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import type { SurveyedStorage } from '../storages/read.ts'

/** `missing`: neither found, nor declared lost by the user. */
export type Volumes = Record<'kept' | 'lost' | 'missing', Disk[]>

/** The volumes with a guest's data. PVE makes a cloud-init drive again at each start. */
export const dataVolumesOf = (values: ConfigValues): Disk[] =>
  parseDisks(values).filter(
    (disk) => disk.storage !== null && (isDataDisk(disk) || disk.role === 'efi' || disk.role === 'tpm'),
  )

/** `isListed`: PVE has the guest. Otherwise a volume of that name on the new boot disk is another guest's. */
export function sortVolumes(values: ConfigValues, storages: readonly SurveyedStorage[], isListed: boolean): Volumes {
  function fateOf({ storage: id, volume }: Disk): keyof Volumes {
    const storage = storages.find((candidate) => candidate.id === id)
    if (storage?.volumes?.includes(volume) && (isListed || storage.state !== 'boot')) return 'kept'
    if (storage?.state === 'boot' || storage?.state === 'lost') return 'lost'
    return storage?.state === 'found' ? 'kept' : 'missing'
  }
  return { kept: [], lost: [], missing: [], ...Object.groupBy(dataVolumesOf(values), fateOf) }
}

/** `attach`: the lines to set afterwards. A restore must never be given a surviving volume: it would unpack into it. */
export type Placement = { places: Record<string, string>; storages: string[]; attach: Record<string, string> }
type Restored = { kind: GuestKind; values: ConfigValues; volumes: Volumes }

/** Where a restore creates its volumes; null if no storage can hold them. */
export function placeRestore(
  { kind, values, volumes: { kept, lost } }: Restored,
  storages: readonly SurveyedStorage[],
  preferred: string | undefined,
): Placement | null {
  const fitting = storages.filter(({ isUsable, content }) => isUsable && content.includes(diskContentType(kind)))
  const fallback =
    fitting.find(({ id }) => id === preferred) ??
    fitting.find(({ state, type }) => state === 'boot' && type !== 'dir') ??
    fitting.find(({ state }) => state === 'boot') ??
    fitting[0]
  if (!fallback) return null
  const storageOf = (disk: Disk) => fitting.find(({ id }) => id === disk.storage) ?? fallback
  const created = [...lost, ...kept.filter((disk) => !isExcludedFromBackup(kind)(disk))]
  const targets = [...new Set(created.map((disk) => storageOf(disk).id))]
  const ofNode = parseDisks(values).filter((disk) => isDataDisk(disk) && isHostPath(disk))
  const attach = Object.fromEntries([...kept, ...ofNode].map(({ key }) => [key, values[key] ?? '']))
  if (kind === 'qemu') {
    // A cloud-init drive has a fixed name, so PVE cannot create it beside one that has survived.
    const drives = parseDisks(values).filter(({ role }) => role === 'cloudinit')
    const stays =
      [...created, ...drives, ...ofNode].every((disk) => storageOf(disk).id === disk.storage) &&
      drives.every((disk) => ['boot', 'lost'].includes(storageOf(disk).state))
    return stays
      ? { places: {}, storages: targets, attach }
      : { places: { storage: fallback.id }, storages: [fallback.id], attach }
  }
  if (kept.length === 0 && targets.length === 1)
    return { places: { storage: targets.join() }, storages: targets, attach: {} }
  const places = created.map((disk) => {
    const { size: _size, volume: _volume, ...options } = disk.options
    return [disk.key, printProperty({ first: `${storageOf(disk).id}:${exactGib(disk.size ?? 0)}`, options })]
  })
  return { places: Object.fromEntries(places), storages: targets, attach }
}
