import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import {
  allDevices,
  byIdOf,
  devicesOf,
  findDevice,
  importedPools,
  type BlockDevice,
  type Disk,
  type Hardware,
} from './model.ts'
import { scanText, vdevTree } from './pool-status.ts'

type Row = Record<string, unknown>

export const isMounted = ({ mounts }: Hardware, { used, uuid }: BlockDevice): boolean =>
  used === 'mounted' || mounts.some((mount) => mount.uuid === uuid)

function diskRows(call: ApiCall, disk: Disk): Row[] {
  const { given, partitions } = disk
  const withPartitions = call.flag('include-partitions')
  const smart = call.flag('skipsmart') ? undefined : given
  const [whole, ...parts] = devicesOf(disk).map(({ device, path, size }) => ({
    devpath: path,
    size,
    used: device.used ?? null,
    gpt: Number(partitions.length > 0),
    osdid: -1,
    'osdid-list': null,
    ...(isMounted(call.node.hardware, device) && { mounted: 1 }),
  }))
  const row = {
    ...whole,
    used: partitions.length === 0 ? disk.used : (!withPartitions && partitions[0]?.used) || 'partitions',
    model: given.model ?? 'unknown',
    serial: given.serial ?? 'unknown',
    wwn: 'unknown',
    vendor: 'unknown',
    type: given.type ?? 'unknown',
    health: smart?.health ?? 'UNKNOWN',
    wearout: smart?.wearout ?? 'N/A',
    rpm: given.type === 'hdd' ? 5400 : given.type === undefined ? -1 : 0,
    by_id_link: byIdOf(disk),
  }
  return [row, ...(withPartitions ? parts.map((part) => ({ ...part, parent: given.devpath, type: 'partition' })) : [])]
}

const attribute = (id: number, name: string, raw: number | string, value: unknown = 100): Row => ({
  id: String(id).padStart(3),
  name,
  raw: String(raw),
  value,
  normalized: value,
  worst: value,
  threshold: 0,
  fail: '-',
  flags: '-O--CK',
})

function smartValues(call: ApiCall): Row {
  const given = findDevice(call.node.hardware, call.needed('disk'))?.disk.given
  // Paravirtual disks have no SMART data.
  if (!given || given.type === 'unknown') throw serverError('not a valid block device')
  const { health = 'UNKNOWN', wearout = 'N/A', wearoutAttribute, badSectors = 0, powerOnHours = 19_000 } = given
  if (given.type === 'nvme') {
    const values = {
      Temperature: '41 Celsius',
      'Percentage Used': `${wearout === 'N/A' ? 0 : 100 - wearout}%`,
      'Power On Hours': powerOnHours.toLocaleString('en'),
      'Media and Data Integrity Errors': badSectors,
    }
    const lines = Object.entries(values).map(([name, value]) => `${`${name}:`.padEnd(36)}${value}\n`)
    return { health, wearout, type: 'text', text: `SMART/Health Information\n${lines.join('')}` }
  }
  const attributes = [
    attribute(5, 'Reallocated_Sector_Ct', 0),
    attribute(9, 'Power_On_Hours', powerOnHours),
    attribute(194, 'Temperature_Celsius', '34 (Min/Max 19/52)', 66),
    attribute(197, 'Current_Pending_Sector', badSectors),
    ...(wearoutAttribute === undefined ? [] : [attribute(wearoutAttribute, 'Media_Wearout_Indicator', 0, wearout)]),
  ]
  return { health, type: 'ata', attributes }
}

function listPools({ node }: ApiCall): Row[] {
  if (!node.description.zfs && node.hardware.pools.length === 0) throw serverError('zfsutils-linux not installed')
  return importedPools(node.hardware).map(({ name, size, alloc, frag = 7, health }) => ({
    name,
    size,
    alloc,
    free: size - alloc,
    frag,
    dedup: 1,
    health,
  }))
}

function poolStatus(call: ApiCall): Row {
  const pool = importedPools(call.node.hardware).find(({ name }) => name === call.text('name'))
  if (!pool) throw serverError(`command '/sbin/zpool status -P ${call.needed('name')}' failed: exit code 1`)
  const { name, health, status, action, errors = 'No known data errors' } = pool
  return {
    name,
    state: health,
    status,
    action,
    errors,
    scan: scanText(pool, call.world.now()),
    leaf: 0,
    children: [vdevTree(pool)],
  }
}

const thinPools = ({ node }: ApiCall): Row[] =>
  node.space.thinPools.map((pool) => ({
    lv: pool.lv,
    vg: pool.vg,
    lv_size: pool.size,
    lv_state: pool.fault === 'damaged' ? '-' : 'a',
    used: pool.fault ? 0 : pool.used,
    metadata_size: pool.metadataSize,
    metadata_used: pool.fault ? 0 : pool.metadataUsed,
  }))

const volumeGroups = ({ node: { space, hardware } }: ApiCall): Row => ({
  leaf: 0,
  children: [...space.groupFree].map(([name, free]) => {
    const pools = space.thinPools.filter(({ vg }) => vg === name)
    const size = pools.reduce((sum, pool) => sum + pool.size + 2 * pool.metadataSize, free)
    const volumes = allDevices(hardware).filter(({ device }) => device.group === name)
    return {
      name,
      size,
      free,
      leaf: 0,
      lvcount: pools.length,
      children: volumes.map(({ path }) => ({ name: path, size, free, leaf: 1 })),
    }
  }),
})

/** pve-storage: src/PVE/API2/Disks.pm and its directory */
export const diskReadHandlers: Handlers = {
  'GET /nodes/{node}/disks/list': (call) => call.node.hardware.disks.flatMap((disk) => diskRows(call, disk)),
  'GET /nodes/{node}/disks/smart': smartValues,
  'GET /nodes/{node}/disks/zfs': listPools,
  'GET /nodes/{node}/disks/zfs/{name}': poolStatus,
  'GET /nodes/{node}/disks/lvm': volumeGroups,
  'GET /nodes/{node}/disks/lvmthin': thinPools,
  'GET /nodes/{node}/disks/directory': ({ node }) =>
    node.hardware.units.map(({ path, uuid, type }) => ({
      unitfile: `/etc/systemd/system/${path.slice(1).replaceAll('-', '\\x2d').replaceAll('/', '-')}.mount`,
      path,
      device: `/dev/disk/by-uuid/${uuid}`,
      type,
      options: 'defaults',
    })),
}
