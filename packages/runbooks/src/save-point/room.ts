import type { RunCheck } from '@steward/contracts'
import { isDataDisk, parseDisks, sizeText } from '@steward/pve-format'
import { block, ok, warn } from '../define-runbook.ts'
import type { GuestNow, PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'

/**
 * A snapshot keeps all data that is overwritten from then on. Below this free part a busy guest can fill the storage
 * within the days that a save point is kept, and guests on a full thin pool stop.
 */
const leastFree = 0.15

const percentOf = (part: number): number => Math.round(part * 100)

/** The most that snapshots can take on a storage: the size of their disks. `place`: its node, unless it is shared. */
export type Claim = { storage: string; place: string | null; bytes: number; free: number | null }
type Room = { checks: RunCheck[]; claims: Claim[] }

/** Checks the storages of guests; each node is asked once. */
export function createRoomChecks(pve: PveReader): (guest: GuestNow) => Promise<Room> {
  const storages = new Map<string, Promise<readonly StorageNow[]>>()
  const metadata = new Map<string, Promise<Readonly<Record<string, number>>>>()
  const once = <Value>(known: Map<string, Promise<Value>>, node: string, read: () => Promise<Value>) => {
    const value = known.get(node) ?? read()
    known.set(node, value)
    return value
  }
  return async (guest) => {
    const { node } = guest
    const disks = parseDisks((await pve.guest.config(guest)).values).filter(isDataDisk)
    const used = Map.groupBy(disks, ({ storage }) => storage)
    const own = (await once(storages, node, () => pve.storage.on(node))).filter(({ storage }) => used.has(storage))
    const thin = own.some(isThin) ? await once(metadata, node, () => pve.storage.thinMetadata(node)) : {}
    return {
      checks: own.flatMap((one) => [...dataChecks(one), ...(isThin(one) ? metadataChecks(one, thin) : [])]),
      claims: own.map(({ storage, shared, free }) => ({
        storage,
        place: shared ? null : node,
        bytes: sum((used.get(storage) ?? []).map(({ size }) => size ?? 0)),
        free,
      })),
    }
  }
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)

/** One claim for each storage. */
export const addUp = (claims: readonly Claim[]): Claim[] =>
  [...Map.groupBy(claims, ({ storage, place }) => `${place}/${storage}`).values()].flatMap(([first, ...others]) =>
    first ? [{ ...first, bytes: first.bytes + sum(others.map(({ bytes }) => bytes)) }] : [],
  )

/** Counts the snapshots against the free space. Few guests rewrite their whole disks in days, so too little only warns. */
export const claimChecks = (claims: readonly Claim[]): RunCheck[] =>
  claims.flatMap(({ storage, place, bytes, free }) => {
    if (free === null) return []
    const name = place === null ? storage : `${storage} (${place})`
    const params = { storage: name, most: sizeText(bytes), free: sizeText(free) }
    return bytes <= free
      ? [ok(`room-${name}`, say('savepoint.fits', params))]
      : [warn(`room-${name}`, say('savepoint.may-fill', params))]
  })

const isThin = ({ kind }: StorageNow): boolean => kind === 'lvmthin'

function dataChecks({ storage, filled = null }: StorageNow): RunCheck[] {
  if (filled === null) return [warn(`room-${storage}`, say('savepoint.room-unknown', { storage }))]
  return 1 - filled < leastFree
    ? [
        block(
          `room-${storage}`,
          say('savepoint.full', { storage, free: percentOf(1 - filled), least: percentOf(leastFree) }),
        ),
      ]
    : []
}

function metadataChecks({ storage }: StorageNow, metadata: Readonly<Record<string, number>>): RunCheck[] {
  const filled = metadata[storage]
  if (filled === undefined) return [warn(`metadata-${storage}`, say('savepoint.metadata-unknown', { storage }))]
  return 1 - filled < leastFree
    ? [
        block(
          `metadata-${storage}`,
          say('savepoint.metadata-full', { storage, free: percentOf(1 - filled), least: percentOf(leastFree) }),
        ),
      ]
    : []
}
