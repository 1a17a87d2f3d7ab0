import { isPveTrue, parseDisks, parseProperty, type ConfigValues, type Disk } from '@steward/pve-format'
import * as z from 'zod'
import { jobName } from '../backup-job/job.ts'
import { previewNextRun, type GuestRetention } from '../backup-job/preview.ts'
import { jobResource } from '../backup-job/resource.ts'
import { storage as storageField, toggle } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import type { GuestNow, PolledGuest, PveReader, StorageNow } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { readEntries, type Entry } from '../resource/entries.ts'
import { say } from '../say.ts'
import type { Json } from '../text.ts'
import { storageRemove } from '../storage/config/remove.ts'
import { findStorageConfig } from '../storage/config/resource.ts'
import { findJobsWritingTo } from '../storage/config/users.ts'

export const Input = z.object({
  storage: storageField({ label: 'storage-retire.storage' }),
  target: storageField({
    label: 'storage-retire.target',
    fits: ({ storage, content }, about) =>
      storage !== fieldValueOf(about, 'storage') && (content.includes('images') || content.includes('rootdir')),
  }).optional(),
  backupStorage: storageField({
    label: 'storage-retire.backup-storage',
    fits: ({ storage, content }, about) => storage !== fieldValueOf(about, 'storage') && content.includes('backup'),
  }).optional(),
  deleteSnapshots: toggle({
    label: 'storage-retire.delete-snapshots',
    why: () => say('storage-retire.delete-snapshots-why'),
  }).default(false),
})
export type Input = z.infer<typeof Input>

/** A guest that needs the storage. */
export type User = {
  guest: GuestNow
  disks: Pick<Disk, 'key' | 'volume' | 'size'>[]
  /** The CD drives with an image from it. */
  drives: { key: string; volume: string }[]
  /** Those with a volume on it, newest first. PVE does not move them with a disk. */
  snapshots: { name: string; takenAt: number | null }[]
  /** The keys of what only the user can move: pending disks, snippets and the like. */
  settings: string[]
  isReplicated: boolean
  /** The target as its node has it. */
  to: StorageNow | null
}

export type Readings = {
  /** Those of `storage-remove`. */
  removal: Json
  isShared: boolean
  users: User[]
  /** The names of the guests that may need it, but could not be read. */
  unreadable: string[]
  /** The guests that mount a directory inside it. */
  mounting: string[]
  /** `retention`: what its next run does to the backups that are on its new storage; null if they cannot be listed. */
  jobs: (Entry & { name: string; retention?: GuestRetention[] | null })[]
  /** The jobs that keep a copy of written blocks there. */
  fleecing: string[]
  backupContent: readonly string[] | null
  /** The online nodes on which a job would write, but which do not have the backup storage. */
  lackingNodes: string[]
  /** How many files of each content type stay on it, apart from backups and the disks that move; null if not known. */
  staying: Record<string, number> | null
}

const mentions = (line: string | null | undefined, storage: string): boolean =>
  (line ?? '').split(/[,=]/).some((part) => part.startsWith(`${storage}:`))

const volumesOn = (values: ConfigValues, storage: string): Disk[] =>
  parseDisks(values).filter((disk) => disk.storage === storage)

const otherKeysOn = (values: ConfigValues, storage: string): string[] =>
  ['hookscript', 'cicustom', 'vmstate', 'vmstatestorage'].filter(
    (key) => values[key] === storage || mentions(values[key], storage),
  )

/** Whether a guest's current configuration needs the storage. */
export const needsStorage = (values: ConfigValues, storage: string): boolean =>
  volumesOn(values, storage).length + otherKeysOn(values, storage).length > 0

async function readSnapshotsOn(guest: GuestNow, storage: string, pve: PveReader): Promise<User['snapshots']> {
  const found: User['snapshots'] = []
  for (const { name, takenAt } of (await pve.guest.snapshots(guest)).filter((other) => other.name !== 'current')) {
    const values = await pve.guest.snapshotConfig(guest, name)
    if (volumesOn(values, storage).some(({ role }) => role !== 'cdrom') || mentions(values['vmstate'], storage))
      found.push({ name, takenAt })
  }
  return found.toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))
}

async function readUser(guest: GuestNow, { storage, target }: Input, pve: PveReader): Promise<User | null> {
  const { values, pending } = await pve.guest.config(guest)
  const here = volumesOn(values, storage)
  const snapshots = await readSnapshotsOn(guest, storage, pve)
  const settings = [
    ...otherKeysOn(values, storage),
    ...Object.keys(pending).filter((key) => mentions(pending[key], storage)),
  ]
  if (here.length + snapshots.length + settings.length === 0) return null
  const disks = here.filter(({ role }) => role !== 'cdrom').map(({ key, volume, size }) => ({ key, volume, size }))
  const to = (await pve.storage.on(guest.node)).find((row) => row.storage === target)
  return {
    guest,
    disks,
    drives: here.flatMap(({ role, key, volume }) => (role === 'cdrom' ? { key, volume } : [])),
    snapshots,
    settings,
    isReplicated: disks.length > 0 && (await pve.guest.replication(guest)).length > 0,
    to: to ? { ...to, content: [...to.content] } : null,
  }
}

const mayNeed = ({ values }: PolledGuest, storage: string): boolean =>
  values === null || values['parent'] !== undefined || needsStorage(values, storage)

async function readUsers(input: Input, pve: PveReader): Promise<Pick<Readings, 'users' | 'unreadable'>> {
  const pending = (await pve.space.configLines()).filter(({ line }) => mentions(line, input.storage))
  const online = (await pve.cluster.nodes()).flatMap((node) => (node.isMember ? node.name : []))
  const users: User[] = []
  const unreadable: string[] = []
  for (const polled of (await pve.space.guests()).toSorted((a, b) => a.vmid - b.vmid)) {
    const isListed = pending.some(({ vmid }) => vmid === polled.vmid)
    if (!isListed && !mayNeed(polled, input.storage)) continue
    const guest = online.includes(polled.node) ? await pve.guest.find(polled.vmid) : null
    const user = guest && (await readUser(guest, input, pve))
    if (user) users.push(user)
    else if (!guest && (isListed || polled.values === null)) unreadable.push(polled.name)
  }
  // A template's volume can only be deleted once its linked clones have their own copies.
  return { users: users.toSorted((a, b) => Number(a.guest.template) - Number(b.guest.template)), unreadable }
}

async function countStaying(storage: string, users: readonly User[], pve: PveReader): Promise<Readings['staying']> {
  const moved = new Set(users.flatMap(({ disks }) => disks.map(({ volume }) => volume)))
  const counts: Record<string, number> = {}
  for (const { name: node, isMember } of await pve.cluster.nodes()) {
    const row = isMember ? (await pve.storage.on(node)).find((other) => other.storage === storage) : undefined
    if (!row) continue
    // Listing a failed share can block the node.
    const volumes = row.active ? await pve.space.volumes({ node, storage }).catch(nullIfUnreadable) : null
    if (!volumes) return null
    for (const { content, volid } of volumes)
      if (content !== 'backup' && !moved.has(volid) && !volid.includes('-state-'))
        counts[content] = (counts[content] ?? 0) + 1
    if (row.shared) break
  }
  return counts
}

type JobReadings = Pick<Readings, 'jobs' | 'fleecing' | 'backupContent' | 'lackingNodes'>

async function readJobs({ storage, backupStorage }: Input, pve: PveReader): Promise<JobReadings> {
  const writing = (await findJobsWritingTo(() => [storage], pve)).writing.map(({ id }) => id)
  const all = (await readEntries(jobResource, pve)).map((job) => ({
    ...job,
    name: jobName(job, { entry: job.settings }),
  }))
  const jobs: Readings['jobs'] = []
  for (const job of all.filter(({ id }) => writing.includes(id))) {
    const moved = backupStorage !== undefined && { ...job.settings, storage: backupStorage }
    jobs.push({ ...job, ...(moved && { retention: await previewNextRun(pve, moved) }) })
  }
  const lackingNodes: string[] = []
  for (const { name, isMember } of backupStorage === undefined ? [] : await pve.cluster.nodes()) {
    if (!isMember || !jobs.some(({ settings }) => (settings['node'] ?? name) === name)) continue
    const rows = await pve.storage.on(name)
    const isUsable = rows.some((row) => row.storage === backupStorage && row.active)
    if (!isUsable && rows.some((row) => row.storage === storage)) lackingNodes.push(name)
  }
  return {
    jobs,
    lackingNodes,
    fleecing: all.flatMap(({ name, settings }) =>
      parseProperty(settings['fleecing'] ?? '').options['storage'] === storage ? name : [],
    ),
    backupContent: backupStorage === undefined ? null : await pve.storage.content(backupStorage),
  }
}

export async function read(input: Input, pve: PveReader): Promise<Readings> {
  const { storage } = input
  const settings = (await findStorageConfig(pve, storage))?.settings
  const { users, unreadable } = await readUsers(input, pve)
  const path = settings?.['path'] ?? `/mnt/pve/${storage}`
  const isInside = ({ volume }: Disk) => `${volume}/`.startsWith(`${path}/`)
  return {
    removal: await storageRemove.read({ storage }, pve),
    isShared: isPveTrue(settings?.['shared']),
    users,
    unreadable,
    mounting: (await pve.space.guests()).flatMap(({ name, values }) =>
      parseDisks(values ?? {}).some(isInside) ? name : [],
    ),
    ...(await readJobs(input, pve)),
    staying: await countStaying(storage, users, pve),
  }
}
