import { isDataDisk, isPveFalse, notInBackup, parseDisks, parseVolume, type ConfigValues } from '@steward/pve-format'
import { survivalOf, unknownCarrier, worstSurvival, type Carrier, type Survival } from './carrier.ts'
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
  | { state: Survival }
  | ({ state: 'backup' } & Backup)
  | { state: 'replica'; node: string; takenAt: number }
)

export type Loss = {
  /** PVE's own installation. */
  node: Survival
  storages: { id: string; survival: Survival }[]
  /** Every guest. `files` has what it loses besides. */
  guests: GuestLoss[]
  /** Bind mounts and disks that are in no backup, unless they are safe. `source` is a path or a volume. */
  files: { source: string; vmids: number[]; survival: Survival }[]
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

const survivalOfBackup = ({ volid, isOnOtherNode }: ListedBackup, survivalAt: (source: string) => Survival): Survival =>
  isOnOtherNode ? 'safe' : survivalAt(volid)

function lossOfGuest(guest: GuestData, survivalAt: (source: string) => Survival): GuestLoss {
  const { vmid, name, config, backups, replica } = guest
  if (config === null) return { vmid, name, state: 'unknown' }
  const { saved, unsaved } = dataSourcesOf(config)
  const own = saved.length > 0 ? [...saved, ...unsaved.filter((source) => isReplicated(guest, source))] : unsaved
  const survival = worstSurvival(own.map(survivalAt))
  if (survival !== 'lost') return { vmid, name, state: survival }
  const lost = own.filter((source) => survivalAt(source) === 'lost')
  const useful = lost.some((source) => saved.includes(source)) ? backups : []
  const [backup] = (useful ?? [])
    .filter((entry) => survivalOfBackup(entry, survivalAt) === 'safe')
    .toSorted((a, b) => b.takenAt - a.takenAt)
  if (replica && replica.takenAt > (backup?.takenAt ?? 0) && lost.every((source) => isReplicated(guest, source)))
    return { vmid, name, state: 'replica', ...replica }
  if (backup) return { vmid, name, state: 'backup', volid: backup.volid, takenAt: backup.takenAt }
  const isCertain =
    !guest.mayHaveOtherBackups && useful?.every((entry) => survivalOfBackup(entry, survivalAt) === 'lost')
  return { vmid, name, state: isCertain ? 'lost' : 'unknown' }
}

/** A share or a Backup Server in a guest is only as safe as that guest's disks, any of which may hold its files. */
function survivalOfServer(layout: DiskLayout, failed: readonly string[], { config }: GuestData): Survival {
  if (config === null) return 'unknown'
  const survivals = Object.values(dataSourcesOf(config))
    .flat()
    .map((source) => survivalOf(carrierOfSource(layout, source), failed))
  if (survivals.every((survival) => survival === 'safe')) return 'safe'
  const mayHaveOtherDisks = notInBackup(config).some(({ reason }) => reason === 'pci-device')
  return !mayHaveOtherDisks && survivals.every((survival) => survival === 'lost') ? 'lost' : 'unknown'
}

/** What is lost if the disks with these IDs fail together. For all boot disks, pass `disksOf(layout.root)`. */
export function forecastLoss(layout: DiskLayout, failed: readonly string[], guests: readonly GuestData[]): Loss {
  const storages = layout.storages.map(({ id, carrier }) => {
    const server = guests.find(({ serves }) => serves?.includes(id))
    return { id, survival: server ? survivalOfServer(layout, failed, server) : survivalOf(carrier, failed) }
  })
  const survivalAt = (source: string): Survival =>
    storages.find(({ id }) => source.startsWith(`${id}:`))?.survival ??
    survivalOf(carrierOfSource(layout, source), failed)
  const unsaved = guests.flatMap((guest) =>
    [...dataSourcesOf(guest.config ?? {}).unsaved, ...detachedVolumesOf(guest.config ?? {})]
      .filter((source) => survivalAt(source) !== 'safe' && !isReplicated(guest, source))
      .map((source) => ({ source, vmid: guest.vmid })),
  )
  return {
    node: survivalOf(layout.root, failed),
    storages,
    guests: guests.map((guest) => lossOfGuest(guest, survivalAt)),
    files: [...Map.groupBy(unsaved, ({ source }) => source)].map(([source, users]) => ({
      source,
      vmids: [...new Set(users.map(({ vmid }) => vmid))],
      survival: survivalAt(source),
    })),
    backups: guests.flatMap(({ vmid, name, backups, mayHaveOtherBackups }) => {
      const count = backups?.filter((entry) => survivalOfBackup(entry, survivalAt) === 'lost').length ?? 0
      return count === 0 ? [] : [{ vmid, name, count, areAll: !mayHaveOtherBackups && count === backups?.length }]
    }),
  }
}
