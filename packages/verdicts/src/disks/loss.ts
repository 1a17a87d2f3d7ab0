import { isDataDisk, isPveFalse, notInBackup, parseDisks, parseVolume, type ConfigValues } from '@steward/pve-format'
import { fateOf, unknownCarrier, worstFate, type Carrier, type Fate } from './carrier.ts'
import type { DiskLayout } from './layout.ts'
import { carrierOfPath } from './paths.ts'

type Backup = { volid: string; takenAt: number }
/** Nodes use the same IDs for their own storages, so a volume's ID does not show where it is. */
type ListedBackup = Backup & { isOnOtherNode?: boolean }

/** A guest of the node. null stands for what could not be read. */
export type GuestData = {
  vmid: number
  name: string
  config: ConfigValues | null
  /** Without damaged ones and those of former guests. */
  backups: readonly ListedBackup[] | null
  /** Some storage could not be listed. */
  mayHaveOtherBackups?: boolean
  /** Its newest replica. */
  replica?: { node: string; takenAt: number } | undefined
  /** The storages whose server it is. */
  serves?: readonly string[]
}

export type GuestLoss = { vmid: number; name: string } & (
  | { state: Fate }
  | ({ state: 'backup' } & Backup)
  | { state: 'replica'; node: string; takenAt: number }
)

export type Loss = {
  /** PVE's own installation. */
  node: Fate
  storages: { id: string; fate: Fate }[]
  /** Every guest. `files` has what it loses besides. */
  guests: GuestLoss[]
  /** Bind mounts and disks that are in no backup, unless they are safe. `source` is a path or a volume. */
  files: { source: string; vmids: number[]; fate: Fate }[]
  /** The guests that lose backups. */
  backups: { vmid: number; name: string; count: number; areAll: boolean }[]
}

/** The volumes and paths with a guest's data. */
export function dataSourcesOf(config: ConfigValues): { saved: string[]; unsaved: string[] } {
  const unsaved = notInBackup(config).flatMap(({ source, reason }) => (reason === 'pci-device' ? [] : source))
  const disks = parseDisks(config).filter((disk) => isDataDisk(disk) || disk.role === 'efi' || disk.role === 'tpm')
  return { saved: disks.map(({ volume }) => volume).filter((volume) => !unsaved.includes(volume)), unsaved }
}

const detachedVolumesOf = (config: ConfigValues): string[] =>
  parseDisks(config).flatMap(({ role, volume }) => (role === 'unused' ? volume : []))

/** Of a volume or a path. */
export const carrierOfSource = (layout: DiskLayout, source: string): Carrier =>
  source.startsWith('/')
    ? carrierOfPath(layout, source)
    : (layout.storages.find(({ id }) => id === parseVolume(source)?.storage)?.carrier ?? unknownCarrier)

const isReplicated = ({ config, replica }: GuestData, source: string): boolean =>
  replica !== undefined &&
  parseDisks(config ?? {}).some(
    ({ volume, storage, options }) => volume === source && storage !== null && !isPveFalse(options['replicate']),
  )

const fateOfBackup = ({ volid, isOnOtherNode }: ListedBackup, fateAt: (source: string) => Fate): Fate =>
  isOnOtherNode ? 'safe' : fateAt(volid)

function lossOfGuest(guest: GuestData, fateAt: (source: string) => Fate): GuestLoss {
  const { vmid, name, config, backups, replica } = guest
  if (config === null) return { vmid, name, state: 'unknown' }
  const { saved, unsaved } = dataSourcesOf(config)
  const own = saved.length > 0 ? [...saved, ...unsaved.filter((source) => isReplicated(guest, source))] : unsaved
  const fate = worstFate(own.map(fateAt))
  if (fate !== 'lost') return { vmid, name, state: fate }
  const lost = own.filter((source) => fateAt(source) === 'lost')
  const useful = lost.some((source) => saved.includes(source)) ? backups : []
  const [backup] = (useful ?? [])
    .filter((entry) => fateOfBackup(entry, fateAt) === 'safe')
    .toSorted((a, b) => b.takenAt - a.takenAt)
  if (replica && replica.takenAt > (backup?.takenAt ?? 0) && lost.every((source) => isReplicated(guest, source)))
    return { vmid, name, state: 'replica', ...replica }
  if (backup) return { vmid, name, state: 'backup', volid: backup.volid, takenAt: backup.takenAt }
  const isCertain = !guest.mayHaveOtherBackups && useful?.every((entry) => fateOfBackup(entry, fateAt) === 'lost')
  return { vmid, name, state: isCertain ? 'lost' : 'unknown' }
}

/** A share or a Backup Server in a guest is only as safe as that guest's disks, any of which may hold its files. */
function fateOfServer(layout: DiskLayout, failed: readonly string[], { config }: GuestData): Fate {
  if (config === null) return 'unknown'
  const fates = Object.values(dataSourcesOf(config))
    .flat()
    .map((source) => fateOf(carrierOfSource(layout, source), failed))
  if (fates.every((fate) => fate === 'safe')) return 'safe'
  const mayHaveOtherDisks = notInBackup(config).some(({ reason }) => reason === 'pci-device')
  return !mayHaveOtherDisks && fates.every((fate) => fate === 'lost') ? 'lost' : 'unknown'
}

/** What is lost if the disks with these IDs fail together. For all boot disks, pass `disksOf(layout.root)`. */
export function forecastLoss(layout: DiskLayout, failed: readonly string[], guests: readonly GuestData[]): Loss {
  const storages = layout.storages.map(({ id, carrier }) => {
    const server = guests.find(({ serves }) => serves?.includes(id))
    return { id, fate: server ? fateOfServer(layout, failed, server) : fateOf(carrier, failed) }
  })
  const fateAt = (source: string): Fate =>
    storages.find(({ id }) => source.startsWith(`${id}:`))?.fate ?? fateOf(carrierOfSource(layout, source), failed)
  const unsaved = guests.flatMap((guest) =>
    [...dataSourcesOf(guest.config ?? {}).unsaved, ...detachedVolumesOf(guest.config ?? {})]
      .filter((source) => fateAt(source) !== 'safe' && !isReplicated(guest, source))
      .map((source) => ({ source, vmid: guest.vmid })),
  )
  return {
    node: fateOf(layout.root, failed),
    storages,
    guests: guests.map((guest) => lossOfGuest(guest, fateAt)),
    files: [...Map.groupBy(unsaved, ({ source }) => source)].map(([source, users]) => ({
      source,
      vmids: [...new Set(users.map(({ vmid }) => vmid))],
      fate: fateAt(source),
    })),
    backups: guests.flatMap(({ vmid, name, backups, mayHaveOtherBackups }) => {
      const count = backups?.filter((entry) => fateOfBackup(entry, fateAt) === 'lost').length ?? 0
      return count === 0 ? [] : [{ vmid, name, count, areAll: !mayHaveOtherBackups && count === backups?.length }]
    }),
  }
}
