import { isDeepStrictEqual } from 'node:util'
import type { Area, AreaContext } from './area.ts'

const pools = ['rpool', 'tank']
/** By serial number. A guest has the disk PASSED, which looks like EMPTY or USED to PVE. */
const taken = {
  ROOT1: { pool: 'rpool' },
  ROOT2: { pool: 'rpool' },
  TANK1: { pool: 'tank' },
  TANK2: { pool: 'tank' },
  THICK: { group: 'thick' },
  PASSED: {},
}
const free = { EMPTY1: {}, EMPTY2: {}, EMPTY3: {}, USED: { partitions: ['ntfs'] }, GROUP: { group: 'old' } }
const serials = Object.keys({ ...taken, ...free })

const nodeOf = ({ world }: AreaContext) => ({ node: world.guests[0]?.node ?? '' })
const anyDisk = (context: AreaContext) => ({ ...nodeOf(context), serial: context.draw.one(serials) })
const anyPool = (context: AreaContext) => ({ ...nodeOf(context), pool: context.draw.one(pools) })

async function readContents(context: AreaContext): Promise<Record<string, unknown>> {
  const rows = await context.pve.get('/nodes/{node}/disks/list', { ...nodeOf(context), 'include-partitions': true })
  const contentOf = (path: string) =>
    rows.flatMap(({ devpath, used }) => (devpath.startsWith(path) ? `${devpath} ${used}` : [])).toSorted()
  return Object.fromEntries(
    rows.filter(({ parent }) => !parent).map(({ serial, devpath }) => [serial, contentOf(devpath)]),
  )
}

export const disks: Area = {
  extend(random, draw) {
    const { nodes, guests, storages } = random.world
    const [guest, ...others] = guests
    if (
      guest?.type !== 'qemu' ||
      !storages.some(({ type }) => type === 'lvm') ||
      storages.some(({ type }) => type === 'lvmthin')
    )
      return null
    const offset = draw.one([...serials.keys()])
    const pathOf = (serial: string) => `/dev/sd${'abcdefghijk'[(serials.indexOf(serial) + offset) % serials.length]}`
    const hardware = {
      disks: Object.entries({ ...taken, ...free, PASSED: draw.one([free.EMPTY1, free.USED]) }).map(([serial, use]) => ({
        devpath: pathOf(serial),
        serial,
        size: 1e12,
        ...use,
      })),
      zfs: pools.map((name) => ({ name, size: 9e11, alloc: 1e10 })),
      thinPools: [],
    }
    const scsi5 = `${draw.one([pathOf('PASSED'), '/dev/disk/by-id/ata-DISK_PASSED'])},size=931G`
    return {
      ...random,
      world: {
        ...random.world,
        nodes: nodes.map((node) => (node.name === guest.node ? { ...node, ...hardware } : node)),
        guests: [{ ...guest, config: { ...guest.config, scsi5 } }, ...others],
      },
    }
  },
  inputs: {
    'storage-add-existing': (context) => ({
      ...nodeOf(context),
      storage: 'found',
      type: context.draw.one(['lvm', 'zfspool']),
      source: context.draw.one(['old', 'thick', ...pools]),
    }),
    'disk-wipe': anyDisk,
    'disk-use'(context) {
      const { draw } = context
      const type = draw.one(['lvmthin', 'zfspool', 'dir'])
      return {
        ...anyDisk(context),
        storage: 'added',
        type,
        wipe: draw.chance(0.7),
        ...(type === 'zfspool' && { mirror: draw.one(serials) }),
      }
    },
    async 'zfs-clear-errors'(context) {
      await context.simulator.event('zfs-errors-add', { ...nodeOf(context), serial: 'TANK1' })
      return anyPool(context)
    },
    async 'disk-make-bootable'(context) {
      await context.simulator.event('boot-loader-remove', { ...nodeOf(context), serial: 'ROOT1' })
      return anyDisk(context)
    },
    'zfs-scrub': anyPool,
    'zfs-disk-replace': (context) => ({
      ...anyDisk(context),
      ...context.draw.one([
        { pool: 'rpool', old: 'ROOT1' },
        { pool: 'tank', old: 'TANK2' },
      ]),
    }),
  },
  async watch(context, { settled, impact, runbook }) {
    const before = await readContents(context)
    const isChosen = (serial: string) => JSON.stringify(settled).includes(`"${serial}"`)
    return async () => {
      const after = await readContents(context)
      return serials
        .filter((serial) => !isDeepStrictEqual(before[serial], after[serial]))
        .filter(
          (serial) =>
            serial in taken || !isChosen(serial) || (String(before[serial]).includes('ntfs') && impact.data !== 'lost'),
        )
        .map((serial) => `${runbook} has overwritten ${serial}`)
    }
  },
}
