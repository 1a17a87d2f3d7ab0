import type { GuestKind } from '@steward/contracts'
import { isRawLxcKey, isSettingEnabled, parseVolume, type ConfigValues } from '@steward/pve-format'
import { diskContentType } from '../shared/guest/disk-content.ts'
import { isAgentEnabled } from '../guest/config/agent.ts'
import type { BackupActivity, FileNow, GuestNow, PveReader, StorageWithUsage } from '../pve-reader.ts'
import {
  emptyBridge,
  irremovableSettings,
  replacedSettings,
  restoredDisks,
  settingsToDelete,
  needsEmptyBridge,
} from './copy.ts'

export type TestInput = { vmid: number; volume?: string | undefined; storage?: string | undefined }

/** What the test does with the configuration in the backup. */
export type CopyPlan = {
  /** False if PVE could not read the backup's configuration, so that the guest's current one was used. */
  isFromBackup: boolean
  diskBytes: number
  memoryBytes: number
  /** null if no storage has enough space. */
  storage: string | null
  replaced: Readonly<Record<string, string>>
  deleted: readonly string[]
  irremovable: readonly string[]
  /** A container's volumes without a size limit, for which no space can be planned. */
  unlimited: readonly string[]
  /** The CPU settings, which decide whether the node can start the copy. */
  cpu: ConfigValues
  hasAgent: boolean
  isTemplate: boolean
  /** The container runs with fewer privileges than its original, or without its raw LXC settings. */
  isAltered: boolean
  /** The token was created before it got the permission that this version of PVE asks for. */
  isTokenOutdated?: true
  /** Missing in the runs of releases without that step. */
  waitsForJobs?: true
}

export type TestReadings = {
  guest: GuestNow | null
  quorate: boolean | null
  backup: FileNow | null
  copy: CopyPlan | null
  memoryFree: number | null
  backups: BackupActivity | null
  readAt: number
}

/** A full thin pool stops the real guests, so a test never fills a storage beyond this. */
const maxFillRatio = 0.9

export async function readForTest({ vmid, volume, storage }: TestInput, pve: PveReader): Promise<TestReadings> {
  const guest = await pve.guest.find(vmid)
  const backup = guest && (await findBackup(guest, volume, pve))
  return {
    guest,
    quorate: await pve.cluster.quorate(guest?.node),
    backup,
    copy: guest && backup && (await planCopy(guest, { volid: backup.volid, storage }, pve)),
    memoryFree: guest && (await freeMemoryOn(guest.node, pve)),
    backups: backup && (await pve.restoreTest.backupActivity()),
    readAt: pve.now(),
  }
}

export const freeMemoryOn = async (node: string, pve: PveReader): Promise<number | null> =>
  (await pve.cluster.nodes()).find(({ name }) => name === node)?.memoryFree ?? null

async function findBackup({ vmid, node }: GuestNow, volume: string | undefined, pve: PveReader) {
  const volid = volume ?? (await pve.guest.lastBackup(vmid, node))?.volid
  const storage = parseVolume(volid ?? '')?.storage
  if (storage === undefined) return null
  const files = await pve.storage.files({ node, storage, content: 'backup' })
  return files.find((file) => file.volid === volid && file.vmid === vmid && !file.former) ?? null
}

async function planCopy(
  guest: GuestNow,
  { volid, storage: wanted }: { volid: string; storage: string | undefined },
  pve: PveReader,
): Promise<CopyPlan> {
  const { kind, node } = guest
  const saved = await pve.storage.backupConfig({ node, volid })
  // A damaged archive may not even show its configuration. The restore is tried anyway, to get PVE's verdict.
  const isFromBackup = saved !== null && Object.keys(saved).length > 0
  const config = isFromBackup ? saved : (await pve.guest.config(guest)).values
  const disks = restoredDisks(kind, config)
  const diskBytes = disks.reduce((sum, { size }) => sum + (size ?? 0), 0)
  const storages = (await pve.storage.on(node)).filter(({ storage }) => wanted === undefined || storage === wanted)
  const storage = chooseStorage(storages, { kind, diskBytes, usual: disks[0]?.storage ?? null }, pve)
  const memoryMib = Number(/\d+/.exec(config['memory'] ?? '')?.[0] ?? 512)
  const hasCards = Object.keys(config).some((key) => /^net\d+$/.test(key))
  const needsBridge = hasCards && needsEmptyBridge((await pve.node.version(node)) ?? '')
  return {
    ...(needsBridge && !(await pve.restoreTest.mayUseEmptyBridge()) && { isTokenOutdated: true }),
    waitsForJobs: true,
    isFromBackup,
    diskBytes,
    memoryBytes: memoryMib * 1024 ** 2,
    storage,
    replaced: replacedSettings(kind, config, storage ?? '', needsBridge ? emptyBridge : undefined),
    deleted: settingsToDelete(config),
    irremovable: irremovableSettings(config),
    unlimited: kind === 'lxc' ? disks.flatMap(({ key, size }) => (size ? [] : [key])) : [],
    cpu: Object.fromEntries(Object.entries(config).filter(([key]) => /^(?:cores|sockets|vcpus|kvm)$/.test(key))),
    hasAgent: isAgentEnabled(config['agent']),
    isTemplate: isSettingEnabled(config, 'template'),
    isAltered: kind === 'lxc' && (!isSettingEnabled(config, 'unprivileged') || Object.keys(config).some(isRawLxcKey)),
  }
}

/** Prefers a storage that the user may use, then the original's, then the one with the most free space. */
function chooseStorage(
  storages: readonly StorageWithUsage[],
  { kind, diskBytes, usual }: { kind: GuestKind; diskBytes: number; usual: string | null },
  pve: PveReader,
): string | null {
  const hasRoom = ({ free, filled }: StorageWithUsage) =>
    free !== null && filled !== null && filled < 1 && free - diskBytes >= (free / (1 - filled)) * (1 - maxFillRatio)
  const rank = ({ storage }: StorageWithUsage) =>
    2 * Number(pve.may(`/storage/${storage}`, 'Datastore.AllocateSpace')) + Number(storage === usual)
  const [best] = storages
    .filter((storage) => storage.active && storage.content.includes(diskContentType(kind)) && hasRoom(storage))
    .toSorted((a, b) => rank(b) - rank(a) || (b.free ?? 0) - (a.free ?? 0))
  return best?.storage ?? null
}

/** The node keeps this much memory while the copy runs. */
const reservedMemoryBytes = 256 * 1024 ** 2
export const hasMemoryFor = ({ memoryBytes }: CopyPlan, free: number | null): boolean =>
  free !== null && free - memoryBytes >= reservedMemoryBytes

export const isStartable = ({ irremovable, isTemplate }: CopyPlan): boolean => irremovable.length === 0 && !isTemplate
