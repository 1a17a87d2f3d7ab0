import type { GuestRow } from '@steward/contracts'
import type { StorageVolume } from '@steward/pve-format'
import { type Sort, sortRows, type SortValue } from '../../ui/index.ts'

/**
 * The owner of a volume. `orphan`: the guest with this VMID is not visible. It may still exist for other users, so this
 * is no advice to delete the volume. `elsewhere`: the guest is on another node than this local disk. `former`: the guest
 * was removed, and another has its VMID.
 */
export type VolumeOwner =
  | { kind: 'none' }
  | { kind: 'unknown'; id: string }
  | { kind: 'guest'; id: string; name: string | null }
  | { kind: 'elsewhere'; id: string; name: string | null; node: string }
  | { kind: 'orphan'; id: string }
  | { kind: 'former'; id: string }

/** The storage whose volumes are shown. `guests` is null until they have been read. */
export type ContentScope = { node: string; shared: boolean; guests: readonly GuestRow[] | null }

const isDisk = (volume: StorageVolume) => volume.content === 'images' || volume.content === 'rootdir'

export function volumeOwnerOf(volume: StorageVolume, { node, shared, guests }: ContentScope): VolumeOwner {
  if (volume.vmid === undefined) return { kind: 'none' }
  const id = String(volume.vmid)
  if (volume.isOfFormerGuest) return { kind: 'former', id }
  // Until the guests have been read, none can be missing.
  if (guests === null) return { kind: 'unknown', id }
  const guest = guests.find((candidate) => candidate.id === id)
  if (!guest) return { kind: 'orphan', id }
  if (isDisk(volume) && !shared && guest.node !== node)
    return { kind: 'elsewhere', id, name: guest.name, node: guest.node }
  return { kind: 'guest', id, name: guest.name }
}

/** A volume's id without the storage, which is already in the headline. */
export const shortVolumeName = (volid: string): string => volid.slice(volid.indexOf(':') + 1)

type Filter = {
  readonly q?: string | undefined
  readonly content?: string | undefined
  readonly guest?: string | undefined
}

export function filterVolumes(volumes: readonly StorageVolume[], { q = '', content, guest }: Filter): StorageVolume[] {
  const terms = q.toLowerCase().split(/\s+/).filter(Boolean)
  return volumes.filter((volume) => {
    if (content !== undefined && volume.content !== content) return false
    if (guest !== undefined && (String(volume.vmid) !== guest || volume.isOfFormerGuest)) return false
    const text = `${volume.volid}\n${volume.notes ?? ''}\n${volume.format ?? ''}`.toLowerCase()
    return terms.every((word) => text.includes(word))
  })
}

const values: Readonly<Record<string, (volume: StorageVolume) => SortValue>> = {
  name: ({ volid }) => volid,
  kind: ({ content }) => content,
  owner: ({ vmid }) => vmid ?? null,
  age: ({ ctime }) => (ctime === undefined ? null : -ctime),
  size: ({ size }) => size ?? null,
}
export const isSortable = (column: string): boolean => column in values

/** Sorts volumes. The default is by guest and then newest first, which suits finding a backup. */
export function sortVolumes(volumes: readonly StorageVolume[], sort: Sort | null): StorageVolume[] {
  const valueOf = sort === null ? undefined : values[sort.column]
  if (valueOf && sort) return sortRows(volumes, valueOf, sort.descending)
  const newest = sortRows(volumes, ({ ctime }) => ctime ?? null, true)
  return sortRows(newest, ({ vmid }) => vmid ?? null, false)
}

export type GuestTotal = { id: string; disks: number; backups: number; count: number }

/** How much each guest takes, the largest first. Volumes of unknown size are only counted. */
export function usageByGuest(volumes: readonly StorageVolume[]): GuestTotal[] {
  const totals = new Map<string, GuestTotal>()
  for (const volume of volumes) {
    if (volume.vmid === undefined || volume.isOfFormerGuest) continue
    const id = String(volume.vmid)
    const total = totals.get(id) ?? { id, disks: 0, backups: 0, count: 0 }
    total.count += 1
    if (volume.content === 'backup') total.backups += volume.size ?? 0
    else total.disks += volume.size ?? 0
    totals.set(id, total)
  }
  return [...totals.values()].toSorted((a, b) => b.disks + b.backups - (a.disks + a.backups))
}
