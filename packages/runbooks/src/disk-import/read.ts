import type { TranslatableMessage } from '@steward/contracts'
import { isFileBasedStorage, parseAppliance, parseDisk, stripStoragePrefix, type Appliance } from '@steward/pve-format'
import { findNewestRelease, findPrebuiltSystem, isDirectDownload, type PrebuiltSystem } from '@steward/images'
import { ExternalError, externalErrorMessage } from '../external-client.ts'
import { compareNames } from '../form/suggest.ts'
import { readVmid, type VmidReadings } from '../guest/clone/vmid.ts'
import { linesAtNextStart } from '../guest/config/config-change.ts'
import { ReadFailed } from '../reader/errors.ts'
import { readGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { GuestNow, PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { mayDownloadAt } from '../storage/download-permission.ts'
import { fileLocationOf } from '../storage/files.ts'
import { supportsImageImport } from '../storage/versions.ts'
import { findImageSource, withUniqueFileName, type ImageSource } from '../template/image-source.ts'
import { readCpus, type NodeCpu } from '../template/read.ts'
import type { ImportInput } from './input.ts'

/** A disk to copy. `volume` is in the form for `import-from`; `bytes` is null while the size is not known. */
export type DiskToCopy = { volume: string; bytes: number | null }

export type ImportReadings = GuestReadings & {
  node: string
  online: boolean
  version: string | null
  cpus: NodeCpu[]
  hvm: boolean | null
  number: VmidReadings | null
  /** The configuration of the guest that gets the disk. */
  config: Record<string, string>
  digest: string
  disks: DiskToCopy[]
  /** Why the disks cannot be read. */
  trouble: TranslatableMessage | null
  /** The file that PVE downloads first. */
  fetched: ImageSource | null
  appliance: Appliance | null
  /** The guest that has the disk, with its firmware. */
  owner: GuestNow | null
  ownerBios: string | null
  /** The storage of the file, with its settings. */
  from: StorageNow | null
  content: string[] | null
  to: StorageNow | null
  /** A storage on which an appliance can be unpacked; null if its own is suitable. */
  unpackOn: string | null
  /** The user may download from the network on this node. */
  mayFetch: boolean
  /** Today's date, as YYYY-MM-DD. */
  today: string
}

export async function readImport(input: ImportInput, pve: PveReader): Promise<ImportReadings> {
  const target = input.to === 'existing' ? await readGuest(input.vmid ?? 0, pve) : null
  const node = target?.guest?.node ?? input.node ?? ''
  const [storages, nodes, config] = await Promise.all([
    pve.storage.on(node),
    pve.cluster.nodes(),
    target?.guest ? pve.guest.config(target.guest) : null,
  ])
  const online = nodes.some((candidate) => candidate.name === node && candidate.isMember)
  const version = online ? await pve.node.version(node) : null
  const storageNow = (name: string | undefined) => {
    const other = storages.find(({ storage }) => storage === name)
    return other ? { ...other, content: [...other.content] } : null
  }
  const source = input.from === 'guest' ? undefined : (input.file?.split(':')[0] ?? input.source)
  const found = online ? await findDisks(input, { node, version }, pve) : nothing
  return {
    ...(target ?? { guest: null, quorate: await pve.cluster.quorate(node), self: false, stuck: null }),
    node,
    online,
    version,
    cpus: input.to === 'new' && online ? await readCpus([node], pve) : [],
    hvm: nodes.find(({ name }) => name === node)?.hvm ?? null,
    number: input.to === 'new' && online ? await readVmid(input.newid, pve) : null,
    // The slot of a pending disk is not free.
    config: config ? { ...linesAtNextStart(config), ...config.values } : {},
    digest: config?.digest ?? '',
    ...nothing,
    ...found,
    from: storageNow(source),
    content: source === undefined ? null : ((await pve.storage.content(source))?.toSorted() ?? null),
    to: storageNow(input.storage),
    unpackOn: areInsideOva(found.disks) ? placeToUnpack(source, storages, input.unpackOn) : null,
    mayFetch: mayDownloadAt(pve, `/nodes/${node}`),
    today: new Date(pve.now() * 1000).toISOString().slice(0, 10),
  }
}

/** Whether the disks are inside an .ova file. */
export const areInsideOva = (disks: readonly DiskToCopy[] = []): boolean =>
  disks.some(({ volume }) => volume.includes('.ova/'))

type Found = Pick<ImportReadings, 'disks' | 'trouble' | 'fetched' | 'appliance' | 'owner' | 'ownerBios'>
const nothing: Found = { disks: [], trouble: null, fetched: null, appliance: null, owner: null, ownerBios: null }

async function findDisks(
  input: ImportInput,
  at: { node: string; version: string | null },
  pve: PveReader,
): Promise<Partial<Found>> {
  if (input.from === 'guest') return ofGuest(input, pve)
  if (input.from === 'url') return ofAddress(input, at.node, pve)
  const system = chosenCatalogueSystem(input)
  if (system && isDirectDownload(system.from)) return ofSystem(system, system.from, input, pve)
  const volid = input.file ?? ''
  const place = { node: at.node, storage: volid.split(':')[0] ?? '', volid }
  try {
    if (volid.endsWith('.ova')) {
      const file = { node: place.node, storage: place.storage, volume: stripStoragePrefix(place.volid) }
      const appliance = parseAppliance(
        place.volid,
        await pve.get('/nodes/{node}/storage/{storage}/import-metadata', file),
      )
      const disks = appliance.disks.map(({ volume, bytes }) => ({ volume, bytes }))
      return { appliance, disks, trouble: disks.length === 0 ? say('import.no-disks') : null }
    }
    const found = await pve.storage.volume(place)
    if (found === null) return { trouble: say('import.not-read', { file: fileLocationOf('', volid)?.file ?? volid }) }
    // PVE does not treat an ISO image as a disk, but root may use its path as one.
    const volume = supportsImageImport(at.version) || !volid.includes(':iso/') ? volid : found.path
    return { disks: [{ volume, bytes: found.bytes }] }
  } catch (error) {
    // The plan reports other refusals, such as a missing permission.
    if (error instanceof ReadFailed) return { trouble: say('import.damaged', { words: error.message }) }
    throw error
  }
}

/** The catalogue entry of the system that the user chose by name, or null. */
export const chosenCatalogueSystem = ({ from, appliance }: ImportInput): PrebuiltSystem | null =>
  from === 'system' ? findPrebuiltSystem(appliance) : null

async function ofSystem(
  system: PrebuiltSystem,
  from: Extract<PrebuiltSystem['from'], { url: string }>,
  { source = '' }: ImportInput,
  { outside }: PveReader,
): Promise<Partial<Found>> {
  try {
    const { url, file, version } = await findNewestRelease(system, from, (page) => outside.text(page))
    const { bytes, via } = await outside.find(url)
    const { name } = system
    return {
      fetched: {
        image: null,
        name,
        build: version,
        url,
        file,
        sum: null,
        bytes,
        via,
        there: false,
        renamed: false,
        mirrorLacks: false,
      },
      disks: [{ volume: `${source}:import/${file}${from.disk === null ? '' : `/${from.disk}`}`, bytes: null }],
    }
  } catch (error) {
    if (error instanceof ExternalError) return { trouble: externalErrorMessage(error) }
    throw error
  }
}

async function ofAddress(
  { url, checksum, source = '' }: ImportInput,
  node: string,
  pve: PveReader,
): Promise<Partial<Found>> {
  const found = await findImageSource({ image: 'url', mirror: 'vendor', url, checksum }, pve.outside)
  if ('trouble' in found) return { trouble: found.trouble }
  const fetched = await withUniqueFileName(found, { node, storage: source }, pve)
  return { fetched, disks: [{ volume: `${source}:import/${fetched.file}`, bytes: null }] }
}

async function ofGuest({ of = 0, disk = '' }: ImportInput, pve: PveReader): Promise<Partial<Found>> {
  const owner = await pve.guest.find(of)
  if (!owner) return { trouble: say('check.guest-missing') }
  const { values } = await pve.guest.config(owner)
  const { volume, size } = parseDisk(disk, values[disk] ?? '')
  return {
    owner,
    ownerBios: values['bios'] ?? null,
    disks: volume === '' ? [] : [{ volume, bytes: size }],
    trouble: volume === '' ? say('disk.missing', { disk }) : null,
  }
}

/** PVE unpacks an appliance on a file-based storage that may hold disks, preferably its own. */
function placeToUnpack(
  source: string | undefined,
  storages: readonly StorageNow[],
  requested: string | undefined,
): string | null {
  const fitting = storages.filter(
    (storage) => storage.active && isFileBasedStorage(storage.kind) && storage.content.includes('images'),
  )
  if (fitting.some(({ storage }) => storage === source)) return null
  const best = fitting.toSorted((a, b) => (b.free ?? 0) - (a.free ?? 0) || compareNames(a.storage, b.storage))[0]
  return (fitting.find(({ storage }) => storage === requested) ?? best)?.storage ?? null
}
