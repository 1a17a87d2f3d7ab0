import type { RunCheck } from '@steward/contracts'
import { formatDisplaySize } from '@steward/pve-format'
import { block, listChecks, ok, warn } from '../define-runbook.ts'
import type { StorageWithUsage } from '../pve-reader.ts'
import { say } from '../say.ts'
import { diskContentType } from '../shared/guest/disk-content.ts'
import type { SpaceUse, TakesSpace } from '../effect.ts'
import { thickGrowthChecks } from './reservations.ts'
import { overridableBlock, type SafetyContext, type EffectResult, type SafetyCheck } from './result.ts'
import { newDiskChecks } from './stored-disks.ts'

const gibibyte = 1024 ** 3
/** Every disk has at least a header. */
const leastBytes = 1024 ** 2
/** A busy guest can overwrite this share of a storage within days, and guests on a full thin pool stop. */
const reservedShare = 0.15
const criticalPart = 0.05

const dataRules = ['thin-pool-data-filling', 'storage-filling', 'zfs-pool-filling']
const metadataRules = ['thin-pool-metadata-filling']

/** Merges the effects for each storage and use, so that disks which fit one by one are also checked together. */
export const addUpSpace = (effects: readonly TakesSpace[]): TakesSpace[] =>
  [...Map.groupBy(effects, ({ node, storage, use }) => `${node}/${storage}/${use}`).values()].flatMap(
    ([first, ...others]) =>
      first
        ? [
            {
              ...first,
              bytes: others.reduce((sum, { bytes }) => (bytes === null ? sum : (sum ?? 0) + bytes), first.bytes),
            },
          ]
        : [],
  )

/**
 * Checks the free space on a storage. The cluster's metrics can be a minute old, and must not block a user who has just
 * freed space.
 */
export async function checkSpace(effect: TakesSpace, context: SafetyContext): Promise<EffectResult> {
  const { node, storage } = effect
  const { pve } = context
  const row = (await context.once('storages', node, () => pve.storage.on(node))).find(
    (entry) => entry.storage === storage,
  )
  const error = row?.active
    ? await context.once('errors', `${node}/${storage}`, () => pve.safety.storageError({ node, storage }))
    : null
  if (error) return { checks: [block(`open-${storage}`, say('safety.storage-error', { storage, node, error }))] }
  const kind = effect.diskOf?.kind ?? effect.newGuest
  // Forms only offer storages that fit, but a script can name any.
  if (row && kind && !row.content.includes(diskContentType(kind)))
    return { checks: [block(`content-${storage}`, say('migrate.no-content', { storage }))] }
  const result = await checkSpaceOn(row, effect, context)
  if (!row || result.checks.every(({ level }) => level !== 'block')) return result
  const now = (await context.once('usage', node, () => pve.safety.usage(node)))?.get(storage)
  return now ? checkSpaceOn({ ...row, ...now }, effect, context) : result
}

async function checkSpaceOn(
  row: StorageWithUsage | undefined,
  effect: TakesSpace,
  context: SafetyContext,
): Promise<EffectResult> {
  const { node, storage, use } = effect
  const { pve } = context
  const isThin = (row?.kind ?? pve.storage.kind(node, storage)) === 'lvmthin'
  const pools = isThin ? await context.once('metadata', node, () => pve.safety.thinMetadata(node)) : null
  const metadata = pools?.get(storage)
  const filled = row?.filled ?? null
  const unknown = (check: RunCheck): RunCheck => (effect.bytes === null ? { ...check, unchecked: true } : check)
  return {
    checks: listChecks(
      forecastChecks(effect, row) ??
        (await thickGrowthChecks(effect, row?.free ?? null, context)) ??
        amountChecks(effect, row),
      await newDiskChecks(effect, context),
      filled !== null && fillChecks(effect, filled, isThin),
      metadata !== undefined && metadataChecks(effect, metadata),
      use === 'unattended-snapshot' &&
        row &&
        filled === null &&
        unknown(warn(`room-${storage}`, say('savepoint.room-unknown', { storage }))),
      use === 'unattended-snapshot' &&
        isThin &&
        metadata === undefined &&
        unknown(warn(`metadata-${storage}`, say('savepoint.metadata-unknown', { storage }))),
    ),
    storages: [storage],
    replaces: [
      ...(filled === null ? (isThin ? [] : ['thin-pool-data-filling']) : dataRules),
      ...(isThin && metadata === undefined ? [] : metadataRules),
    ],
  }
}

const percentOf = (part: number): number => Math.round(part * 100)
const isSnapshot = (use: SpaceUse): boolean => use.endsWith('snapshot')
const leastFreeFor = (use: SpaceUse): number => (use === 'unattended-snapshot' ? reservedShare : criticalPart)

/** A full thin pool stops all its guests; another storage only refuses the new data. */
function fillChecks({ node, storage, use }: TakesSpace, filled: number, isThin: boolean): SafetyCheck[] {
  const id = `room-${storage}`
  const params = { node, storage, free: percentOf(1 - filled), least: percentOf(leastFreeFor(use)) }
  if (1 - filled >= leastFreeFor(use)) return []
  if (!isThin && use !== 'unattended-snapshot')
    return [{ ...warn(id, say('safety.nearly-full', params)), rules: dataRules }]
  return [overridableBlock(id, node, say(isSnapshot(use) ? 'savepoint.full' : 'safety.pool-full', params), dataRules)]
}

function metadataChecks({ node, storage, use }: TakesSpace, filled: number): SafetyCheck[] {
  const id = `metadata-${storage}`
  const params = { node, storage, free: percentOf(1 - filled), least: percentOf(leastFreeFor(use)) }
  if (1 - filled >= reservedShare) return []
  if (1 - filled >= leastFreeFor(use))
    return [{ ...warn(id, say('safety.metadata-low', params)), rules: metadataRules }]
  const says = say(isSnapshot(use) ? 'savepoint.metadata-full' : 'safety.metadata-full', params)
  return [overridableBlock(id, node, says, metadataRules)]
}

/** The warning for a guest's new disk that fits, but leaves little space; otherwise null. */
function forecastChecks(
  { storage, bytes, diskOf }: TakesSpace,
  row: StorageWithUsage | undefined,
): SafetyCheck[] | null {
  const { free = null, filled = null } = row ?? {}
  if (!diskOf || !bytes || free === null || filled === null || bytes > free) return null
  const left = (1 - filled) * (1 - bytes / free)
  return left < reservedShare ? [warn('space', say('safety.fills-up', { storage, filled: percentOf(1 - left) }))] : null
}

function amountChecks({ node, storage, use, bytes }: TakesSpace, row: StorageWithUsage | undefined): RunCheck[] {
  const free = row?.free ?? null
  if (free !== null)
    return amounts[use]({ node, storage, name: row?.shared ? storage : `${storage} (${node})`, free }, bytes)
  const unchecked = { ...warn(`room-${storage}`, say('safety.space-unchecked', { storage })), unchecked: true as const }
  if (use === 'unattended-snapshot') return row ? [] : [unchecked]
  if (bytes === null) return []
  if (use === 'copy') return [warn('room', say('clone.room-unknown', { storage, gib: Math.ceil(bytes / gibibyte) }))]
  return use === 'reserved-snapshot'
    ? [warn(`room-${storage}`, say('savepoint.room-unknown', { storage }))]
    : [unchecked]
}

/** The free space on a storage. `name` includes the node, for plans that span several nodes. */
type Room = { node: string; storage: string; name: string; free: number }
type AmountCheck = (room: Room, bytes: number | null) => RunCheck[]

const inGib = (bytes: number): number => Math.round((bytes / gibibyte) * 10) / 10

/** Few guests rewrite their whole disks while a snapshot exists, so too little space only warns. */
const growingSnapshot: AmountCheck = ({ name, free }, bytes) => {
  if (bytes === null) return []
  const params = { storage: name, most: formatDisplaySize(bytes), free: formatDisplaySize(free) }
  return [
    bytes <= free
      ? ok(`room-${name}`, say('savepoint.fits', params))
      : warn(`room-${name}`, say('savepoint.may-fill', params)),
  ]
}

/** Thin storages accept more than they have, so a disk that does not fit only warns. */
const amounts: Readonly<Record<SpaceUse, AmountCheck>> = {
  disk: ({ storage, free }, bytes) => {
    if (bytes === null) return []
    return bytes > free
      ? [warn('space', say('template.tight', { storage }))]
      : [ok('space', say('import.free', { storage, gib: Math.floor(free / gibibyte) }))]
  },
  template: ({ storage, free }, bytes) =>
    (bytes ?? 0) > free
      ? [warn('disk', say('template.tight', { storage }))]
      : [ok('disk', say('template.room', { storage, gib: (bytes ?? 0) / gibibyte }))],
  growth: ({ storage, free }, bytes) => ((bytes ?? 0) > free ? [warn('room', say('disk.tight', { storage }))] : []),
  copy: ({ node, storage, free }, bytes) => {
    if (free < leastBytes) return [block('room', say('clone.storage-full', { node, storage }))]
    if (bytes === null) return []
    const params = { storage, gib: Math.ceil(bytes / gibibyte) }
    return [bytes > free ? warn('room', say('clone.room-tight', params)) : ok('room', say('clone.room', params))]
  },
  // A linked clone writes to its own volume, and its cloud-init drive is a new file from the start.
  'linked-copy': ({ node, storage, free }) => {
    if (free < leastBytes) return [block('room', say('clone.storage-full', { node, storage }))]
    return free < gibibyte ? [warn('room', say('clone.room-tight', { storage, gib: 1 }))] : []
  },
  file: ({ node, storage, free }, bytes) =>
    (bytes ?? 0) > free ? [block('room', say('template.full', { node, storage }))] : [],
  // The size is that of the last backup, if there is one.
  backup: ({ storage, free }, last) => {
    const params = {
      storage,
      free: inGib(free),
      ...(free < gibibyte && { context: 'little', size: formatDisplaySize(free) }),
    }
    if (last === null) return free < gibibyte * 4 ? [warn('room', say('backup.full', params))] : []
    return last > free
      ? [warn('room', say('backup.tight', { ...params, last: inGib(last), lastSize: formatDisplaySize(last) }))]
      : []
  },
  memory: ({ storage, free }, bytes) =>
    (bytes ?? 0) > free ? [warn('room', say('power.state-tight', { storage }))] : [],
  snapshot: growingSnapshot,
  'unattended-snapshot': growingSnapshot,
  'reserved-snapshot': ({ name, free }, bytes) => {
    const params = { storage: name, size: formatDisplaySize(bytes ?? 0), free: formatDisplaySize(free) }
    // On ZFS this is an estimate: data that earlier snapshots hold is not reserved again.
    return (bytes ?? 0) > free
      ? [overridableBlock(`reserved-${name}`, 'snapshot', say('safety.reserved-too-much', params), [])]
      : [warn(`reserved-${name}`, say('safety.reserved', params))]
  },
}
