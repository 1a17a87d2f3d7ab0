/** A disk inside an appliance. */
export type ApplianceDisk = {
  /** The disk's slot in the appliance: scsi0, ide1 … */
  place: string
  /** The volume id, in the form that `import-from` expects. */
  volume: string
  bytes: number | null
}

/** A complete VM in one file (.ova), as PVE reads it. */
export type Appliance = {
  name: string | null
  cores: number | null
  /** MiB */
  memory: number | null
  /** PVE's value of `ostype`: l26, win10 … */
  system: string | null
  /** Only VMware states the firmware, and only for UEFI. */
  uefi: boolean
  disks: readonly ApplianceDisk[]
  /** Models of its network cards. */
  cards: readonly string[]
}

/** The reply of `import-metadata` (pve-storage: src/PVE/Storage/DirPlugin.pm, get_import_metadata). */
export type ImportMetadata = {
  'create-args': Readonly<Record<string, unknown>>
  disks?: Readonly<Record<string, unknown>> | undefined
  net?: Readonly<Record<string, unknown>> | undefined
}

/**
 * Parses an appliance's metadata. The file's author controls all of it, so values that are not in PVE's format are
 * dropped.
 */
export function parseAppliance(
  volid: string,
  { 'create-args': made, disks = {}, net = {} }: ImportMetadata,
): Appliance {
  const text = (key: string, form: RegExp) => {
    const value = made[key]
    return (typeof value === 'string' || typeof value === 'number') && form.test(`${value}`) ? `${value}` : null
  }
  const whole = (key: string) => Number(text(key, /^[1-9]\d{0,7}$/) ?? 0) || null
  return {
    name: text('name', /^[A-Za-z0-9][A-Za-z0-9.-]{0,62}$/),
    cores: whole('cores'),
    memory: whole('memory'),
    system: text('ostype', /^[a-z0-9]{2,10}$/),
    uefi: made['bios'] === 'ovmf',
    disks: Object.entries(disks)
      .flatMap(([place, disk]) => toDisk(volid, place, disk))
      .toSorted((a, b) => a.place.localeCompare(b.place, 'en', { numeric: true })),
    cards: Object.keys(net)
      .toSorted()
      .map((key) => modelOf(net[key])),
  }
}

const property = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Object.entries(value).find(([key]) => key === name)?.[1] : undefined

function toDisk(volid: string, place: string, disk: unknown): ApplianceDisk[] {
  const volume = typeof disk === 'string' ? disk : property(disk, 'volid')
  // The name becomes part of a list of options, where a comma would begin another one.
  const isInside =
    typeof volume === 'string' && volume.startsWith(`${volid}/`) && /^[\w. -]+$/.test(volume.slice(volid.length + 1))
  if (!isInside || !/^(scsi|sata|ide|virtio)\d{1,2}$/.test(place)) return []
  const bytes = Number(property(disk, 'size'))
  return [{ place, volume, bytes: bytes > 0 ? bytes : null }]
}

const modelOf = (card: unknown): string => {
  const model = property(card, 'model')
  return model === 'vmxnet3' || model === 'e1000e' ? model : 'e1000'
}

/** PVE itself adds the storage to the name of an appliance (pve-storage: src/PVE/API2/Storage/Status.pm). */
export const stripStoragePrefix = (volid: string): string => volid.slice(volid.indexOf(':') + 1)
