import type { RunCheck } from '@steward/contracts'
import { block, listChecks, warn } from '../../define-runbook.ts'
import { takesSpace, type TakesSpace } from '../../effect.ts'
import type { GuestNow, LocalDisk, PveReader, StorageNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'

export type VolumeReadings = {
  volumes: readonly LocalDisk[]
  /** Directories and devices of the node that the guest uses. */
  mounts: readonly string[]
  /** Storages of the guest's node and of the target that the user may see. */
  here: readonly StorageNow[]
  there: readonly StorageNow[]
  replicatedTo: readonly string[]
  /** Storages whose snapshots are separate volumes. */
  chained: readonly string[]
  /** Volumes of a template that linked clones depend on. */
  bases: readonly string[]
}

export const noVolumes: VolumeReadings = {
  volumes: [],
  mounts: [],
  here: [],
  there: [],
  replicatedTo: [],
  chained: [],
  bases: [],
}

export const storageOf = ({ volid }: Pick<LocalDisk, 'volid'>): string => volid.split(':')[0] ?? ''

/** PVE lists a device or file of the node among a VM's local disks, by its path. CDs have their own check. */
const isOfNode = ({ volid, cdrom }: LocalDisk): boolean => volid.startsWith('/') && !cdrom

/**
 * Reads a guest's local volumes for a migration. PVE reports them for VMs; for containers they come from the
 * configuration.
 */
export async function readMigrationVolumes(
  guest: GuestNow,
  target: string,
  { pve, disks }: { pve: PveReader; disks: readonly LocalDisk[] | null },
): Promise<VolumeReadings> {
  const [here, there] = await Promise.all([pve.storage.on(guest.node), pve.storage.on(target)])
  const places = { here: here.map((other) => ({ ...other })), there: there.map((other) => ({ ...other })) }
  if (disks !== null) {
    const replicatedTo = guest.status === 'running' ? [...(await pve.guest.replicatedTo(guest))] : []
    return {
      ...places,
      volumes: disks.filter((disk) => !isOfNode(disk)),
      mounts: disks.filter(isOfNode).map(({ volid }) => volid),
      replicatedTo,
      chained: disks.some(({ snapshots }) => snapshots.length > 0) ? await chainedStorages(pve) : [],
      bases: await basesInUse(guest, disks, pve),
    }
  }
  const now = mountPoints((await pve.guest.config(guest)).values)
  const shared = new Set(here.filter((other) => other.shared).map((other) => other.storage))
  const volumes = new Map<string, LocalDisk>(
    now.filter((other) => !other.volid.startsWith('/')).map((other) => [other.volid, other]),
  )
  for (const { name } of await pve.guest.snapshots(guest))
    for (const { volid } of mountPoints(await pve.guest.snapshotConfig(guest, name))) {
      const known = volumes.get(volid) ?? volume(volid)
      volumes.set(volid, { ...known, snapshots: [...known.snapshots, name] })
    }
  const local = [...volumes.values()].filter((other) => other.volid.includes(':') && !shared.has(storageOf(other)))
  return {
    ...places,
    replicatedTo: [],
    chained: [],
    bases: await basesInUse(guest, local, pve),
    volumes: local,
    mounts: now.flatMap((other) =>
      other.volid.startsWith('/') && !other.shared ? [`${other.key}: ${other.volid}`] : [],
    ),
  }
}

/** The space that copies take on the target's storages. The sizes of a container's volumes are not read. */
export function spaceForMigration(
  volumes: readonly LocalDisk[],
  { target, storage }: { target: string; storage: string | null },
): TakesSpace[] {
  const copied = volumes.filter((candidate) => !candidate.cdrom && !isOfNode(candidate))
  return [...Map.groupBy(copied, (other) => storage ?? storageOf(other))].map(([into, disks]) =>
    takesSpace({ node: target, storage: into }, 'growth', disks.reduce((sum, { size }) => sum + size, 0) || null),
  )
}

const chainedStorages = async (pve: PveReader): Promise<string[]> =>
  (await pve.storage.settings()).flatMap(({ storage, chained }) => (chained ? [storage] : []))

/**
 * On ZFS, and if disks are files, the name of a linked clone's volume includes its template's. On LVM-thin the relation
 * is not visible.
 */
async function basesInUse(guest: GuestNow, disks: readonly LocalDisk[], pve: PveReader): Promise<string[]> {
  if (!guest.template) return []
  const bases = disks.filter(({ volid }) => /(?:^|[:/])base(?:vol)?-\d+-[^/]*$/.test(volid)).map(({ volid }) => volid)
  const storages = [...new Set(bases.map((volid) => storageOf({ volid })))]
  const content = guest.kind === 'qemu' ? 'images' : 'rootdir'
  const lists = await Promise.all(storages.map((storage) => pve.storage.files({ node: guest.node, storage, content })))
  const names = lists.flat().map(({ volid }) => volid)
  return bases.filter((base) => names.some((name) => name.startsWith(`${base}/`)))
}

const volume = (volid: string): LocalDisk => ({
  volid,
  size: 0,
  cdrom: false,
  cloudInit: false,
  memory: false,
  snapshots: [],
})

const mountPoints = (config: Readonly<Record<string, string>>) =>
  Object.entries(config)
    .filter(([key]) => /^(?:rootfs|mp\d+|unused\d+)$/.test(key))
    .map(([key, value]) => {
      const [volid = '', ...options] = value.replace(/^volume=/, '').split(',')
      return { ...volume(volid), key, shared: options.includes('shared=1') }
    })

/**
 * All reasons for which PVE would abort a migration when it checks the disks, reported in advance (qemu-server:
 * src/PVE/QemuMigrate.pm, pve-container: src/PVE/LXC/Migrate.pm).
 */
export function migrationVolumeChecks(
  guest: GuestNow,
  { target, storage }: { target: string; storage: string | null },
  readings: VolumeReadings,
): RunCheck[] {
  const content = guest.kind === 'qemu' ? 'images' : 'rootdir'
  const into = (disk: LocalDisk) => storage ?? storageOf(disk)
  const places = new Set(readings.volumes.filter((candidate) => !candidate.cdrom).map(into))
  const replicated = readings.replicatedTo.length > 0
  return listChecks(
    readings.mounts.map((mount) => block(`mount-${mount}`, say('migrate.mount', { mount }))),
    [...places].flatMap((name) => placeCheck(name, { target, content }, readings)),
    replicated &&
      !readings.replicatedTo.includes(target) &&
      block('replicated', say('migrate.replicated', { nodes: readings.replicatedTo.join(', ') })),
    readings.volumes.flatMap((candidate) =>
      volumeCheck(guest, candidate, { readings, replicated: readings.replicatedTo.includes(target) }),
    ),
  )
}

/** A storage that the user may not see is not reported as missing. */
function placeCheck(
  name: string,
  { target, content }: { target: string; content: string },
  { here, there }: VolumeReadings,
): RunCheck[] {
  const found = there.find((storage) => storage.storage === name)
  if (!found) {
    if (there.length === 0 && here.length === 0)
      return [warn(`storage-${name}`, say('migrate.storage-unseen', { storage: name }))]
    return [block(`storage-${name}`, say('migrate.no-storage', { storage: name, target }))]
  }
  return found.content.includes(content) ? [] : [block(`storage-${name}`, say('migrate.no-content', { storage: name }))]
}

function volumeCheck(
  guest: GuestNow,
  disk: LocalDisk,
  { readings, replicated }: { readings: VolumeReadings; replicated: boolean },
): RunCheck[] {
  const { volid } = disk
  if (disk.cloudInit || disk.memory) return []
  if (disk.cdrom) {
    const instead = { runbook: 'guest-fix', input: { vmid: guest.vmid, rule: 'iso-left-in-drive' } } as const
    return [{ ...block(`disc-${volid}`, say('migrate.local-iso', { volid })), instead }]
  }
  const kind = readings.here.find(({ storage }) => storage === storageOf(disk))?.kind ?? null
  if (/(?:^|[:/])base(?:vol)?-\d+-[^/]*\/\S/.test(volid))
    return [block(`clone-${volid}`, say('migrate.clone', { volid }))]
  if (readings.bases.includes(volid)) return [block(`base-${volid}`, say('migrate.base', { volid }))]
  if (disk.snapshots.length === 0) return []
  const params = { volid, snapshots: disk.snapshots.join(', ') }
  const isLive = guest.kind === 'qemu' && guest.status === 'running'
  if (isLive && replicated) return []
  // This comes first, because a shutdown would not help.
  if (kind !== null && (!takesSnapshots(guest, kind, volid) || readings.chained.includes(storageOf(disk))))
    return [block(`snapshots-${volid}`, say('migrate.snapshots', params))]
  if (isLive) return [block(`snapshots-${volid}`, say('migrate.snapshots-running', params))]
  return kind === null ? [warn(`snapshots-${volid}`, say('migrate.storage-unseen', { storage: storageOf(disk) }))] : []
}

/** Only these storages transfer a volume with its snapshots. */
const takesSnapshots = (guest: GuestNow, kind: string, volid: string): boolean =>
  kind === 'zfspool' || kind === 'btrfs' || (guest.kind === 'qemu' && volid.endsWith('.qcow2'))
