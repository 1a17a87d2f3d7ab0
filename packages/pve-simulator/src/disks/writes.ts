import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import type { StorageDescription } from '../world/description.ts'
import { isOnNode, makeStorage } from '../world/storage.ts'
import {
  devicesOf,
  erase,
  findDevice,
  importedPools,
  makeFileSystem,
  mib,
  partitionForZfs,
  type Disk,
} from './model.ts'
import { isMounted } from './reads.ts'
import { disksOfPool, isMountPoint } from './storages.ts'

function diskAt({ node }: ApiCall, path: string): Disk {
  const found = findDevice(node.hardware, path)
  if (!found) throw serverError('not a valid block device')
  if (found.device !== found.disk) throw serverError('the simulator only changes whole disks')
  return found.disk
}

/** Like PVE, it does not look at guests. */
function unusedDisk(call: ApiCall, path: string): Disk {
  const disk = diskAt(call, path)
  if (disk.used || disk.partitions.length > 0) throw serverError(`device '${disk.given.devpath}' is already in use`)
  return disk
}

type NewStorage = Required<Pick<StorageDescription, 'type' | 'content' | 'config'>>

/** A storage of the same name on other nodes is extended to this one (API2/Storage/Config.pm, create_or_update). */
function checkStorage(call: ApiCall, id: string, { type, config }: NewStorage): void {
  call.need('/storage', 'Datastore.Allocate')
  const existing = call.world.storages.get(id)
  if (!existing) return
  if (isOnNode(existing, call.node.name))
    throw serverError(`Storage ID '${id}' already exists on node ${call.node.name}`)
  const actual: Record<string, unknown> = { type: existing.type, ...existing.config }
  for (const [key, value] of Object.entries({ type, ...config }))
    if (key !== 'is_mountpoint' && actual[key] !== value)
      throw serverError(
        `Option '${key}' (${value}) does not match existing storage configuration '${String(actual[key])}'`,
      )
}

/** `format` returns the size of the new storage. */
function startCreation(call: ApiCall, type: string, wanted: NewStorage, format: () => number): string {
  const { world, node, authid } = call
  const id = call.needed('name')
  if (call.flag('add_storage')) checkStorage(call, id, wanted)
  return world.tasks.start({ node: node.name, type, id, authid }, async (worker) => {
    await worker.sleep(3)
    const total = format()
    if (!call.flag('add_storage')) return
    if (!world.isWritable(node)) throw new Error("create storage failed: cfs-lock 'file-storage_cfg' error: no quorum!")
    const storage = world.storages.get(id) ?? makeStorage({ id, ...wanted, total, used: 0 }, world.now())
    storage.nodes = [...(storage.nodes ?? []), node.name].toSorted()
    storage.totalOn.set(node.name, total)
    storage.used.set(node.name, 0)
    world.storages.set(id, storage)
    world.touch()
  })
}

function createThinPool(call: ApiCall): string {
  const name = call.needed('name')
  const { space } = call.node
  const { given } = unusedDisk(call, call.needed('device'))
  const storage = { type: 'lvmthin', content: 'rootdir,images', config: { vgname: name, thinpool: name } } as const
  return startCreation(call, 'lvmthincreate', storage, () => {
    if (space.groupFree.has(name))
      throw new Error(`volume group with name '${name}' already exists on node '${call.node.name}'`)
    Object.assign(unusedDisk(call, given.devpath), { used: 'LVM', group: name })
    const metadataSize = Math.min(16_384 * mib, Math.max(1024 * mib, Math.floor(given.size / 100)))
    const size = given.size - 128 * mib - 2 * metadataSize
    // The volume group stays behind.
    space.groupFree.set(name, size > 0 ? 128 * mib : given.size)
    if (size <= 0) throw new Error(`command '/sbin/lvcreate --type thin-pool -n ${name} ${name}' failed: exit code 3`)
    space.thinPools.push({ vg: name, lv: name, size, used: 0, metadataSize, metadataUsed: 16 * mib, fault: null })
    return size
  })
}

function createPool(call: ApiCall): string {
  const [name, level] = [call.needed('name'), call.needed('raidlevel')]
  const { hardware } = call.node
  const unusedDisks = () => call.list('devices').map((path) => unusedDisk(call, path))
  const sizes = unusedDisks().map(({ given }) => given.size)
  if (importedPools(hardware).some((pool) => pool.name === name))
    throw serverError(`pool '${name}' already exists on node '${call.node.name}'`)
  if (level === 'single' && sizes.length > 1) throw serverError('please give only one disk for single disk mode')
  if (level === 'mirror' && sizes.length < 2) throw serverError('mirror needs at least 2 disks')
  if (level !== 'single' && level !== 'mirror') throw serverError(`the simulator does not create ${level}`)
  return startCreation(
    call,
    'zfscreate',
    { type: 'zfspool', content: 'rootdir,images', config: { pool: name } },
    () => {
      const size = Math.min(...sizes)
      // Without -f, zpool refuses a mirror of disks that differ in size.
      if (Math.max(...sizes) - size > 16 * mib || /^(?:mirror|raidz|draid|spare|log$)/.test(name))
        throw new Error(`command '/sbin/zpool create -o 'ashift=12' ${name}' failed: exit code 1`)
      const members = unusedDisks().map((disk) => ({ name: partitionForZfs(disk), state: 'ONLINE' }))
      hardware.pools.push({ name, size, alloc: mib, frag: 0, health: 'ONLINE', members, state: 'imported', scan: null })
      return Math.floor(size * 0.965)
    },
  )
}

function createDirectory(call: ApiCall): string {
  const path = `/mnt/pve/${call.needed('name')}`
  const { hardware } = call.node
  const { given } = unusedDisk(call, call.needed('device'))
  if (isMountPoint(call.node, path))
    throw serverError(`the path for '${call.needed('name')}' is already mounted: ${path}`)
  const content = 'rootdir,images,iso,backup,vztmpl,snippets'
  return startCreation(call, 'dircreate', { type: 'dir', content, config: { path, is_mountpoint: 1 } }, () => {
    const disk = unusedDisk(call, given.devpath)
    const mount = makeFileSystem(disk, path, call.text('filesystem') ?? 'ext4')
    disk.given = { ...given, mount: path }
    hardware.mounts.push(mount)
    hardware.units.push(mount)
    return Math.floor(given.size * 0.98)
  })
}

/** Like PVE, it wipes the disk of a guest or of an exported pool. */
function wipe(call: ApiCall): string {
  const { world, node, authid } = call
  const { hardware, space } = node
  const disk = diskAt(call, call.needed('disk'))
  for (const { device, path } of devicesOf(disk)) {
    if (isMounted(hardware, device)) throw serverError(`disk/partition '${path}' is mounted`)
    if (space.thinPools.some(({ vg }) => vg === device.group))
      throw serverError(`disk/partition '${path}' has a holder`)
  }
  const { devpath } = disk.given
  return world.tasks.start({ node: node.name, type: 'wipedisk', id: devpath.slice(5), authid }, async (worker) => {
    worker.log(`wiping block device ${devpath}`)
    await worker.sleep(2)
    if (importedPools(hardware).some((pool) => disksOfPool(hardware, pool).includes(disk)))
      throw new Error(
        `error wiping '${devpath}': wipefs: error: ${devpath}: probing initialization failed: Device or resource busy`,
      )
    space.groupFree.delete(disk.group ?? '')
    erase(disk)
    hardware.pools = hardware.pools.filter(
      (pool) => pool.state === 'imported' || disksOfPool(hardware, pool).length > 0,
    )
  })
}

export const diskWriteHandlers: Handlers = {
  'POST /nodes/{node}/disks/lvmthin': createThinPool,
  'POST /nodes/{node}/disks/zfs': createPool,
  'POST /nodes/{node}/disks/directory': createDirectory,
  'PUT /nodes/{node}/disks/wipedisk': wipe,
}
