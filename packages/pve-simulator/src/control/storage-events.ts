import { diskEvents } from '../disks/events.ts'
import { publishNodeMetrics } from '../stats/publish.ts'
import { UsageError } from '../usage-error.ts'
import { makeCeph } from '../world/ceph.ts'
import { startJobScheduler } from '../world/job-scheduler.ts'
import { findThinPool, setPoolFault, storagesInPool } from '../world/space.ts'
import { addUsedBytes, type Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import type { WorldEvent } from './event-target.ts'
import { numberField, stringField, type JsonFields } from './input.ts'

function hangStorage(world: World, body: JsonFields): void {
  const id = stringField(body, 'storage') ?? ''
  if (!world.storages.has(id)) throw new UsageError(`There is no storage "${id}".`)
  const only = stringField(body, 'node')
  for (const node of world.nodes.values()) if (only === undefined || only === node.name) node.hanging.add(id)
}

function recoverStorage(world: World, body: JsonFields): void {
  const id = stringField(body, 'storage')
  for (const node of world.nodes.values()) {
    if (id === undefined) node.hanging.clear()
    else node.hanging.delete(id)
    world.scheduler.after(1, () => publishNodeMetrics(world, node))
  }
}

function stoppedCephDaemons({ cephCluster }: World): Set<string> {
  if (!cephCluster) throw new UsageError('This world has no Ceph.')
  return cephCluster.stopped
}

/** `data` and `metadata` are percentages, and `groupFree` is in bytes. */
function setThinPool(world: World, body: JsonFields): void {
  const node = world.nodes.get(stringField(body, 'node') ?? '')
  const pool = node && findThinPool(node, stringField(body, 'pool') ?? 'pve/data')
  if (!node || !pool) throw new UsageError('There is no such thin pool.')
  const [data, metadata, groupFree] = ['data', 'metadata', 'groupFree'].map((name) => numberField(body, name))
  if (data !== undefined) pool.used = Math.floor((pool.size * data) / 100)
  if (metadata !== undefined) pool.metadataUsed = Math.floor((pool.metadataSize * metadata) / 100)
  if (groupFree !== undefined) node.space.groupFree.set(pool.vg, groupFree)
  for (const storage of storagesInPool(world, node, pool)) storage.used.set(node.name, pool.used)
  setPoolFault(world, node, pool, (['damaged', 'failed'] as const).find((fault) => body[fault] === true) ?? null)
}

export const storageEvents: Readonly<Record<string, WorldEvent>> = {
  ...diskEvents,
  'thin-pool-set': setThinPool,
  // Writes `bytes` to the root disk, below the mount point of a storage.
  'mount-point-fill': (world, body) => {
    const node = world.nodes.get(stringField(body, 'node') ?? '')
    if (!node) throw new UsageError('There is no such node.')
    const bytes = numberField(body, 'bytes') ?? 0
    node.space.directories.set(`mnt/pve/${stringField(body, 'storage')}`, bytes)
    node.rootUsed += bytes
  },
  'storage-hang': hangStorage,
  'storage-recover': recoverStorage,
  'storage-offline': (world, body) => {
    const { offlineOn } = world.storage(stringField(body, 'storage') ?? '')
    if (body.on === false) offlineOn.clear()
    else for (const node of world.nodes.keys()) offlineOn.add(node)
  },
  'storage-unmount': (world, body) => {
    const { config, offlineOn } = world.storage(stringField(body, 'storage') ?? '')
    config['is_mountpoint'] = '1'
    offlineOn.add(stringField(body, 'node') ?? '')
    world.touch()
  },
  'storage-read-only': (world, body) => {
    const { id } = world.storage(stringField(body, 'storage') ?? '')
    if (body.on === false) world.readOnlyStorages.delete(id)
    else world.readOnlyStorages.add(id)
  },
  'storage-set': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (storage) storage.content = stringField(body, 'content') ?? storage.content
    world.touch()
  },
  'storage-fill': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    for (const key of storage?.used.keys() ?? [])
      storage?.used.set(key, Math.floor((storage.total * (numberField(body, 'percent') ?? 100)) / 100))
  },
  // One large disk image fills a shared storage to `percent`. Deleting it frees the space again.
  'storage-fill-with-file': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (!storage) return
    const size = Math.floor((storage.total * (numberField(body, 'percent') ?? 100)) / 100) - (storage.used.get('') ?? 0)
    const name = `import/${stringField(body, 'file') ?? ''}`
    if (size <= 0 || storage.volumes.some((volume) => volume.name === name)) return
    storage.volumes.push({ name, content: 'import', format: 'raw', size, ctime: world.seconds() })
    addUsedBytes(storage, '', size)
    world.touch()
  },
  // Damages all backups of a guest, so that their restore fails.
  'backups-damage': (world, body) => {
    const own = [...world.storages.values()]
      .flatMap(({ volumes }) => volumes)
      .filter(({ content, vmid }) => content === 'backup' && vmid === numberField(body, 'vmid'))
    const hit = own.toSorted((a, b) => b.ctime - a.ctime).slice(0, numberField(body, 'newest'))
    const isHit = (volume: Volume) => hit.includes(volume)
    for (const storage of world.storages.values())
      storage.volumes = storage.volumes.map((volume) => (isHit(volume) ? { ...volume, damaged: true } : volume))
  },
  // Adds the backup of a removed container that had this VMID.
  'former-backup-add': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    if (!storage) return
    const vmid = numberField(body, 'vmid') ?? 0
    const name = `backup/vzdump-lxc-${vmid}-2025_01_01-00_00_00.tar.zst`
    const ctime = Date.UTC(2025, 0) / 1000
    storage.volumes.push({
      name,
      content: 'backup',
      format: 'tar.zst',
      size: 1024,
      vmid,
      ctime,
      archived: { hostname: 'former' },
    })
  },
  'backup-jobs-schedule': startJobScheduler,
  'backup-jobs-remove': (world) => {
    world.jobs = []
  },
  // Writes a snippet as in a shell, on one node or on a shared storage.
  'snippet-write': (world, body) => {
    const storage = world.storages.get(stringField(body, 'storage') ?? '')
    const [text, node] = [stringField(body, 'text') ?? '', stringField(body, 'node')]
    storage?.volumes.push({
      name: `snippets/${stringField(body, 'file') ?? ''}`,
      content: 'snippets',
      format: 'snippet',
      size: Buffer.byteLength(text),
      text,
      ctime: world.seconds(),
      ...(node !== undefined && { node }),
    })
  },
  // Ceph with six OSDs: a `status` such as HEALTH_WARN, `check` and `message` of a failing check, and `up`, the number
  // of running OSDs.
  'ceph-daemon-stop': (world, body) => void stoppedCephDaemons(world).add(stringField(body, 'daemon') ?? ''),
  'ceph-daemon-start': (world, body) => void stoppedCephDaemons(world).delete(stringField(body, 'daemon') ?? ''),
  'ceph-set': (world, body) => {
    const check = stringField(body, 'check')
    const health =
      (['HEALTH_WARN', 'HEALTH_ERR'] as const).find((state) => state === stringField(body, 'status')) ?? 'HEALTH_OK'
    const given = {
      health,
      checks: check === undefined ? [] : [check],
      osds: 6,
      osdsUp: numberField(body, 'up') ?? 6,
    } as const
    world.cephCluster = makeCeph(given, [...world.nodes.keys()], stringField(body, 'message'))
  },
}
