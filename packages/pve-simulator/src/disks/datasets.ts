import { allocatedDrives, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import { allocatedShareOf } from '../world/space.ts'
import { addUsedBytes, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { importedPools, type Pool } from './model.ts'
import { mountPointOfPool, poolOfStorage } from './storages.ts'

type Place = { world: World; node: Node }
type Snapshot = { name: string; at: number; bytes: number; isForeign: boolean; isHeld: boolean }
type Dataset = { name: string; own: number; reservation: number; mountPoint: string; snapshots: Snapshot[] }
type Volume = Dataset & { guest: Guest; storage: Storage }

/** The snapshots of other tools that were destroyed, as `DATASET@NAME`. */
const destroyed = new WeakMap<Guest, Set<string>>()

/** The other tool ran before PVE's first snapshot, and once after each. PVE's own take no space here. */
function snapshotsOf(world: World, guest: Guest, dataset: string, storage: Storage, pool?: Pool): Snapshot[] {
  const every = storage.foreignSnapshotsEvery
  const later = guest.snapshots.flatMap(({ name, snaptime }) => {
    const at = snaptime + (every ?? Infinity)
    return world.seconds() > at ? { name: `autosnap_after_${name}`, at, bytes: 0 } : []
  })
  const foreign = every
    ? [{ name: 'autosnap_monthly', at: 0, bytes: pool?.snapshotBytes?.[dataset] ?? 0 }, ...later]
    : []
  return [
    ...guest.snapshots.map(({ name, snaptime }) => ({ name, at: snaptime, bytes: 0, isForeign: false })),
    ...foreign.flatMap((one) =>
      destroyed.get(guest)?.has(`${dataset}@${one.name}`) ? [] : { ...one, isForeign: true },
    ),
  ]
    .map((one) => ({ ...one, isHeld: pool?.held?.includes(`${dataset}@${one.name}`) ?? false }))
    .toSorted((a, b) => a.at - b.at)
}

export const zfsVolumesOf = (world: World, guest: Guest): Volume[] =>
  allocatedDrives(guest).flatMap(({ storage: id = '', volid, size }) => {
    const storage = world.storages.get(id)
    if (storage?.type !== 'zfspool') return []
    const name = `${storage.config.pool}/${volid.replace(/^.*[:/]/, '')}`
    const hardware = world.nodes.get(guest.node)?.hardware
    return {
      guest,
      storage,
      name,
      own: Math.floor(size * allocatedShareOf(guest)),
      reservation: guest.type === 'qemu' && Number(storage.config['sparse'] ?? 0) !== 1 ? size : 0,
      mountPoint: guest.type === 'qemu' ? '-' : `/${name}`,
      snapshots: snapshotsOf(world, guest, name, storage, hardware && poolOfStorage(hardware, storage)),
    }
  })

const volumesOn = ({ world, node }: Place): Volume[] =>
  world.guestsOn(node.name).flatMap((guest) => zfsVolumesOf(world, guest))

function datasetsOn(place: Place): Dataset[] {
  const tops = importedPools(place.node.hardware).map((pool) => ({
    name: pool.name,
    own: pool.files ?? 98_304,
    reservation: 0,
    mountPoint: mountPointOfPool(pool),
    snapshots: [],
  }))
  return [...tops, ...volumesOn(place)]
}

/** `zfs list -H` with `-o` and a dataset. Reservations take no space in the simulation. */
export function listDatasets(args: readonly string[], place: Place): string {
  const option = (name: string) => (args[args.indexOf(name) + 1] ?? '').split(',')
  const [columns, types] = [option('-o'), option('-t')]
  const of = args.at(-2) === '-o' ? null : args.at(-1)
  const line = (values: Record<string, string | number>) => `${columns.map((name) => values[name] ?? '-').join('\t')}\n`
  return datasetsOn(place)
    .filter(({ name }) => of === null || `${name}/`.startsWith(`${of}/`))
    .flatMap(({ name, own, reservation, mountPoint, snapshots }) => {
      const held = snapshots.reduce((sum, { bytes }) => sum + bytes, 0)
      const sizes = {
        used: own + held,
        usedbysnapshots: held,
        usedbyrefreservation: 0,
        usedbydataset: own,
        written: own,
      }
      return [
        ...(types.includes('volume')
          ? [line({ name, ...sizes, refreservation: reservation, mountpoint: mountPoint })]
          : []),
        ...(types.includes('snapshot') ? snapshots : []).map((one) =>
          line({ name: `${name}@${one.name}`, used: one.bytes, userrefs: Number(one.isHeld), creation: one.at }),
        ),
      ]
    })
    .join('')
}

/** The table of a plain `zfs list`. */
export const printDatasets = (place: Place): string =>
  [['NAME', 'USED', 'AVAIL', 'REFER', 'MOUNTPOINT'].join('  ')]
    .concat(
      datasetsOn(place).map(({ name, own, mountPoint }) => {
        const size = `${Math.round(own / 1024)}K`
        return [name, size, '-', size, mountPoint].join('  ')
      }),
    )
    .map((line) => `${line}\n`)
    .join('')

export const heldSnapshotError = (snapshot: string): string =>
  `cannot destroy snapshot ${snapshot}: it's being held. Run 'zfs holds -r ${snapshot}' to see holders.`

/** `zfs destroy DATASET@A,B`, for the snapshots of other tools. One hold keeps all of them. */
export function destroySnapshots([operand = '']: readonly string[], place: Place): string {
  const [dataset, list = ''] = operand.split('@')
  const volume = volumesOn(place).find(({ name }) => name === dataset)
  const found = volume?.snapshots.filter(({ name, isForeign }) => isForeign && list.split(',').includes(name)) ?? []
  if (!volume || found.length === 0) throw new Error('could not find any snapshots to destroy; check snapshot names.')
  const held = found.find(({ isHeld }) => isHeld)
  if (held) throw new Error(heldSnapshotError(`${dataset}@${held.name}`))
  const { guest, storage } = volume
  destroyed.set(guest, new Set([...(destroyed.get(guest) ?? []), ...found.map(({ name }) => `${dataset}@${name}`)]))
  addUsedBytes(storage, place.node.name, -found.reduce((sum, { bytes }) => sum + bytes, 0))
  place.world.touch()
  return ''
}
