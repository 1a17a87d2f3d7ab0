import type { SpaceReport, TranslatableMessage } from '@steward/contracts'
import type { Permission } from '../define-runbook.ts'
import type { PveReader, SpacePlace, SpaceUsage } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { permissionsOfAction } from './action-permissions.ts'
import { largestNextBackup, type NextBackup } from './backup-room.ts'
import { addUpParts, growthOf, largestOf, partsOf, restKindOf } from './breakdown.ts'
import { readDiskGrowthLines, type GrowthInside } from './disk-growth.ts'
import { readConfigurations, readInventory, type Inventory } from './inventory.ts'
import { mebibyte, sum, sumIfKnown } from './limits.ts'
import { notesOf } from './notes.ts'
import type { Proposal } from './proposal.ts'
import { proposePruning, proposeRemovedGuests } from './proposals/backups.ts'
import { proposeFiles, proposeOrphans } from './proposals/files.ts'
import { proposeSnapshots, proposeTrim, proposeUnusedDisks } from './proposals/guests.ts'
import { proposeMoves } from './proposals/moves.ts'
import { proposePoolGrowth, proposeUnreserving } from './proposals/pools.ts'
import { surveySystem } from './proposals/root-disk.ts'
import { proposeForeignSnapshots } from './proposals/zfs-snapshots.ts'
import { findRootStorages } from './root-storages.ts'

/** Among proposals without a known gain, this is also their order: the harmless first. */
const proposers = [
  proposePoolGrowth,
  proposeMoves,
  proposeTrim,
  proposeUnreserving,
  proposeFiles,
  proposePruning,
  proposeSnapshots,
  proposeForeignSnapshots,
  proposeUnusedDisks,
  proposeOrphans,
  proposeRemovedGuests,
]

const isMove = ({ actions }: Proposal): boolean => actions.some(({ kind }) => kind === 'move-disks')

/** Growing a pool's metadata, or keeping fewer backups from now on, helps without freeing anything. */
const freesSomething = ({ gain, addsCapacity, actions }: Proposal): boolean =>
  gain === null || gain >= mebibyte || addsCapacity || actions.some(({ kind }) => kind === 'set-retention')

export type Survey = {
  usage: SpaceUsage
  /** The other datasets in the ZFS pool of a root disk, which `usage` includes. */
  pooled: SpacePlace[]
  /** The storage, or all storages on the root disk. */
  inventories: Inventory[]
  nextBackup: NextBackup | null
  parts: SpaceReport['parts']
  proposals: Proposal[]
  notes: TranslatableMessage[]
}

/** What fills a storage or a root disk, and how this user can free space there; null if it is not active. */
export async function surveySpace(pve: PveReader, place: SpacePlace): Promise<Survey | null> {
  const { node, storage } = place
  const active = (await pve.storage.on(node)).filter((row) => row.active)
  // A call to a failed share would hang.
  if (storage !== undefined && !active.some((row) => row.storage === storage)) return null
  const own = await pve.space.usage(place)
  if (!own) return null
  const onRoot = (storage === undefined ? await findRootStorages(pve, node) : []).filter(({ id }) =>
    active.some((row) => row.storage === id),
  )
  const pooled = onRoot.flatMap(({ id, isDataset }) => (isDataset ? [{ node, storage: id }] : []))
  const beside = sum(await Promise.all(pooled.map(async (other) => (await pve.space.usage(other))?.used ?? null)))
  const usage = { ...own, used: own.used + beside, total: own.total + beside }
  const names = storage === undefined ? onRoot.map(({ id }) => id) : [storage]
  const system = storage === undefined ? await surveySystem(pve, node, onRoot) : null
  const inventories: Inventory[] = []
  const found: (Proposal[] | null)[] = [system?.proposals ?? []]
  const configurations = await readConfigurations(pve)
  for (const row of active.filter((other) => names.includes(other.storage))) {
    const inventory = await readInventory(pve, row, configurations)
    inventories.push(inventory)
    for (const proposer of proposers) found.push(await proposer(pve, inventory, usage).catch(nullIfUnreadable))
  }
  const all = [
    ...new Map(found.flatMap((some) => some ?? []).map((proposal) => [proposal.id, proposal])).values(),
  ].filter(freesSomething)
  const may = ({ path, privilege, or = privilege }: Permission) => pve.may(path, privilege) || pve.may(path, or)
  const allowed = all.filter(({ actions }) => actions.every((action) => permissionsOfAction(node, action).every(may)))
  const parts = [...inventories.flatMap(partsOf), ...(system?.parts ?? [])]
  // Where the listed sizes exceed the usage, deleting frees less than they say.
  const scale = Math.min(1, usage.used / (sum(parts.map(({ bytes }) => bytes)) || 1))
  const rank = ({ gain, isPreselected }: Proposal) => (isPreselected && gain === 0 ? Number.MAX_VALUE : (gain ?? -1))
  // A move loses nothing, so no deletion stands before it.
  const comesFirst = (proposal: Proposal) => Number(all.some(isMove) && (isMove(proposal) || proposal.addsCapacity))
  return {
    usage,
    pooled,
    inventories,
    nextBackup: inventories.map(largestNextBackup).find((next) => next !== null) ?? null,
    parts: addUpParts(parts, usage.used, !system && inventories[0] ? restKindOf(inventories[0]) : 'system'),
    proposals: allowed
      .map((proposal) =>
        proposal.gain && !proposal.addsCapacity ? { ...proposal, gain: Math.floor(proposal.gain * scale) } : proposal,
      )
      .toSorted((a, b) => comesFirst(b) - comesFirst(a) || rank(b) - rank(a)),
    notes: [
      ...(system ? [] : inventories.flatMap((inventory) => notesOf(inventory, usage))),
      ...(system && inventories.length > 0
        ? [say('space.note-on-root', { names: inventories.map((inventory) => inventory.storage).join(', ') })]
        : []),
      ...(pooled.length > 0 ? [say('space.note-root-pool')] : []),
      ...(inventories.every((inventory) => pve.may(`/storage/${inventory.storage}`, 'Datastore.Allocate'))
        ? []
        : [say('space.note-hidden')]),
      ...(system?.isMeasured === false ? [say('space.note-unmeasured')] : []),
      ...(allowed.length < all.length
        ? [say('space.note-forbidden')]
        : found.includes(null)
          ? [say('space.note-incomplete')]
          : []),
    ],
  }
}

/** The survey as a page shows it. */
export async function reportSpace(
  pve: PveReader,
  place: SpacePlace,
  growthInside: GrowthInside,
): Promise<SpaceReport | null> {
  const survey = await surveySpace(pve, place)
  if (!survey) return null
  const { usage, pooled, inventories, parts, proposals, notes } = survey
  const usedYesterday = sumIfKnown(
    await Promise.all([place, ...pooled].map((storage) => pve.space.usedYesterday(storage).catch(nullIfUnreadable))),
  )
  const grownDisks = await readDiskGrowthLines(pve, inventories, growthInside)
  const affected = inventories
    .flatMap(({ residents }) => residents)
    .filter(({ disks, state }) => disks.length > 0 && (state === 'running' || state === 'io-error'))
  return {
    used: usage.used,
    free: usage.free,
    usedYesterday,
    nextBackup: survey.nextBackup,
    parts,
    notes,
    proposals: proposals.map(({ actions: _actions, onlyCopyWarning: _warning, ...shown }) => shown),
    growth: growthOf(
      inventories,
      grownDisks,
      pve.now() - 86_400,
      usedYesterday === null ? null : usage.used - usedYesterday,
    ),
    largest: inventories.flatMap(largestOf),
    runningGuests: [...new Set(affected.map(({ name }) => name))],
  }
}
