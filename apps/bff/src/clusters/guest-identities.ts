import { isGuestVersionKind } from '@steward/contracts'
import type { GuestRow, TaskRow } from '@steward/contracts'
import { configuredGuestName, type ConfigValues } from '@steward/pve-format'
import type { ClusterState } from '@steward/cluster-state'
import {
  serializeGuestIdentity,
  type GuestIdentity,
  type GuestIdentityStore,
} from '../data/store/tables/guest-identities.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import { isNodeReadable } from '../pve/readers/sources/node-views.ts'
import { isAnotherGuest, type Cause, type Compared } from '../pve/readers/compare-guests.ts'

/** Data from before `since` (Unix seconds), and runs up to `lastRun`, belong to former guests with the same VMID. */
export type GuestOrigin = { since: number; lastRun: number }

/** Whether data stored since the given time belongs to the object that has this id now, rather than to a former one. */
export const belongsToCurrentObject = (
  view: { originOf: (vmid: string) => GuestOrigin },
  { kind, subject, since }: { kind: string; subject: string; since: number },
): boolean => !isGuestVersionKind(kind) || since >= view.originOf(subject).since

type Poller = Pick<ClusterPoller, 'clusterState' | 'readings' | 'gathered'>

/**
 * PVE gives the VMID of a removed guest to the next new one, and Steward stores everything by VMID. This decides when
 * a VMID has passed to another guest, for all stored data.
 */
export type GuestIdentities<Source extends Poller = ClusterPoller> = {
  /**
   * Compares the poller's readings with the known guests, and returns the VMIDs that may belong to a new guest. Their
   * configuration will decide.
   */
  unconfirmed(poller: Source): Pick<ReadonlySet<string>, 'has'>
  /**
   * Whether PVE's lists suggest that the guest is new. Unlike with `unconfirmed`, a restart of Steward alone does not
   * count.
   */
  isSuspect(poller: Source, vmid: string): boolean
  /** Code that returns stored data by VMID must ask this; `reused-vmid.slow.attack.test.ts` checks all routes. */
  originOf(vmid: string): GuestOrigin
  /**
   * Whether the VMID has passed to another guest since it was seen. Without `now`, its present identity, a guest that
   * is still in doubt after a removal counts as another one.
   */
  isReplaced(poller: Source, vmid: string, guests: { seen: Compared & { at: number }; now?: Compared }): boolean
  /** The VMIDs that have passed to another guest, with the time. The same object until that happens again. */
  reused(): ReadonlyMap<string, number>
  save(): Promise<void>
}

type Config = { value: { values: ConfigValues }; readAt: number }
/** `stale`: the configuration that was known when the doubt arose. */
type Doubt = { at: number; cause: Cause; removedAt: number; stale: Config | undefined; isSuspect?: true }
type Watch = {
  guests: ClusterState['guests'] | null
  basis: readonly unknown[]
  doubts: Map<string, Doubt>
  compared: WeakSet<Config>
}

type Deps<Source> = {
  cluster: string
  clock: Clock
  log: Log
  store: Pick<GuestIdentityStore, 'list' | 'save'>
  /** Drops what is kept in memory about the former guest. */
  onReused(vmid: string, foundBy: Source): void
}

/** Several times the longest interval at which the tasks are read. */
const taskListLagMs = 120_000

export async function createGuestIdentities<Source extends Poller>(
  deps: Deps<Source>,
): Promise<GuestIdentities<Source>> {
  const { cluster, clock, log, store } = deps
  const known = new Map((await store.list(cluster)).map((guest) => [guest.vmid, guest]))
  const unsaved = new Set<GuestIdentity>()
  /** Identities before their latest edit. PVE's task list may show only afterwards that the edit was a replacement. */
  const beforeEdit = new Map<string, { identity: GuestIdentity; atMs: number }>()
  const watches = new WeakMap<Source, Watch>()
  let reused = new Map([...known.values()].flatMap(({ vmid, since }) => (since > 0 ? [[vmid, since] as const] : [])))
  let saving: Promise<void> | null = null

  function keep(guest: GuestIdentity) {
    const before = known.get(guest.vmid)
    if (before) unsaved.delete(before)
    known.set(guest.vmid, guest)
    unsaved.add(guest)
  }

  async function write() {
    while (unsaved.size > 0) {
      const guests = [...unsaved]
      const newest = await store.save(cluster, guests)
      for (const guest of guests) {
        guest.lastRun ??= newest
        unsaved.delete(guest)
      }
    }
  }
  const save = () =>
    (saving ??= write()
      // Saving is retried with the next reading.
      .catch((error: unknown) => log.error({ err: error, cluster }, 'the identities of guests could not be saved'))
      .finally(() => (saving = null)))

  /** Schedules a read of the guest's configuration if PVE's lists suggest that it is a different guest. */
  function suspect(poller: Source, watch: Watch, row: GuestRow, removedAt: number) {
    const { id, kind, name, pool } = row
    const last = known.get(id)
    // A guest gets its name and pool at the end of its creation, which would look like a replacement.
    if (!last && (row.lock === 'create' || row.lock === 'clone')) return
    if (!last) return keep({ vmid: id, kind, name, pool, config: null, removedAt, since: 0, lastRun: 0 })
    const open = watch.doubts.get(id)
    const isChanged = last.kind !== kind || (name !== null && last.name !== name) || last.pool !== pool
    const isBack = watch.guests !== null && !watch.guests.has(id)
    const isRemoved = removedAt > (open?.removedAt ?? last.removedAt)
    const { inputs: readings, outdatedAt, reportedAddresses } = poller.gathered()
    if (!isRemoved && !isBack && (open || !isChanged)) {
      // After a start, all configurations are read anyway. Those on a node that is off cannot be.
      if (watch.guests === null && isNodeReadable(poller.clusterState().nodes.get(row.node)))
        watch.doubts.set(id, {
          at: unixSeconds(clock),
          cause: 'unobserved',
          removedAt: last.removedAt,
          stale: undefined,
        })
      return
    }
    const isUnobserved = isBack || watch.guests === null || last.pool !== pool
    watch.doubts.set(id, {
      at: open?.at ?? unixSeconds(clock),
      cause: isRemoved || open?.cause === 'removed' ? 'removed' : isUnobserved ? 'unobserved' : 'changed',
      removedAt: Math.max(removedAt, last.removedAt),
      stale: readings.guestConfigs.read.get(id),
      isSuspect: true,
    })
    outdatedAt.set(id, Math.max(unixSeconds(clock), (outdatedAt.get(id) ?? 0) + 1))
    reportedAddresses.delete(id)
  }

  function confirm(poller: Source, watch: Watch, row: GuestRow) {
    const { id, kind, name, pool } = row
    const last = known.get(id)
    const doubt = watch.doubts.get(id)
    const read = poller.gathered().inputs.guestConfigs.read.get(id)
    const isNewer = read && read !== doubt?.stale && !watch.compared.has(read)
    // PVE empties the configuration of a guest that it is removing, and fills that of a restored one only at the end.
    const config = isNewer && !['destroyed', 'create'].includes(read.value.values['lock'] ?? '') ? read : null
    if (!last || !config) return
    // PVE's list keeps the removed guest's name for some seconds, and findings made meanwhile would show it.
    const hasFormerName = last.config !== null && name === configuredGuestName(JSON.parse(last.config))
    if (doubt?.cause === 'removed' && hasFormerName && name !== configuredGuestName(config.value.values)) return
    watch.compared.add(config)
    const text = serializeGuestIdentity(config.value.values)
    if (!doubt && text === last.config) return
    watch.doubts.delete(id)
    const edited = beforeEdit.get(id)
    const recent = edited && clock.monotonic() - edited.atMs < taskListLagMs ? edited.identity : null
    const former = doubt?.cause === 'removed' ? (recent ?? last) : last
    const isNew = isAnotherGuest(former, { kind, name, config: text }, doubt?.cause ?? 'changed')
    if (isNew || doubt?.cause === 'removed') beforeEdit.delete(id)
    else if (!recent && (last.config === null ? last.name !== name : text !== last.config))
      beforeEdit.set(id, { identity: last, atMs: clock.monotonic() })
    const since = isNew ? Math.min(doubt?.at ?? Infinity, config.readAt) : last.since
    const next = {
      ...last,
      kind,
      name: name ?? last.name,
      pool,
      config: text ?? (isNew ? null : last.config),
      removedAt: doubt?.removedAt ?? last.removedAt,
      since,
      lastRun: isNew ? null : last.lastRun,
    }
    if (JSON.stringify(next) !== JSON.stringify(last)) keep(next)
    if (!isNew) return
    reused = new Map(reused).set(id, since)
    deps.onReused(id, poller)
  }

  return {
    unconfirmed(poller) {
      const watch: Watch = watches.getOrInsertComputed(poller, () => ({
        guests: null,
        basis: [],
        doubts: new Map(),
        compared: new WeakSet(),
      }))
      const { guests, tasks } = poller.clusterState()
      const basis = [guests, tasks, poller.gathered().inputs.guestConfigs.version]
      // The stored cluster state from before a restart is not a reading.
      if (poller.readings().resources === null || basis.every((value, index) => value === watch.basis[index]))
        return watch.doubts
      watch.basis = basis
      const removals = removalsIn(tasks)
      for (const row of guests.values()) {
        suspect(poller, watch, row, removals.get(row.id) ?? 0)
        confirm(poller, watch, row)
      }
      watch.guests = guests
      for (const id of watch.doubts.keys()) if (!guests.has(id)) watch.doubts.delete(id)
      if (unsaved.size > 0) void save()
      return watch.doubts
    },
    isSuspect: (poller, vmid) => watches.get(poller)?.doubts.get(vmid)?.isSuspect ?? false,
    originOf(vmid) {
      const { since = 0, lastRun = 0 } = known.get(vmid) ?? {}
      return { since, lastRun: lastRun ?? Infinity }
    },
    isReplaced: (poller, vmid, guests) =>
      isReplaced(guests, {
        last: known.get(vmid),
        isInDoubt: watches.get(poller)?.doubts.has(vmid) ?? false,
        removedAt: removalsIn(poller.clusterState().tasks).get(vmid) ?? 0,
      }),
    reused: () => reused,
    save,
  }
}

function isReplaced(
  { seen, now }: Parameters<GuestIdentities['isReplaced']>[2],
  { last, isInDoubt, removedAt }: { last: GuestIdentity | undefined; isInDoubt: boolean; removedAt: number },
): boolean {
  if (Math.max(last?.since ?? 0, last?.removedAt ?? 0, removedAt) >= seen.at) {
    const present = now ?? (isInDoubt ? undefined : last)
    return !present || isAnotherGuest(seen, present, 'removed')
  }
  const wasFollowed = !isInDoubt && last?.config === now?.config
  return now !== undefined && isAnotherGuest(seen, now, wasFollowed ? 'changed' : 'unobserved')
}

const removalsByTasks = new WeakMap<object, ReadonlyMap<string, number>>()

/** When a task last removed the guest with each VMID, by PVE's clock. */
function removalsIn(tasks: ClusterState['tasks']): ReadonlyMap<string, number> {
  const found = removalsByTasks.get(tasks)
  if (found) return found
  const removals = new Map<string, number>()
  removalsByTasks.set(tasks, removals)
  for (const { type, subject, state, endedAt } of tasks.values())
    if (/^(qm|vz)destroy$/.test(type) && endedAt !== null && state !== 'failed')
      removals.set(subject, Math.max(endedAt, removals.get(subject) ?? 0))
  return removals
}

/** Removes the tasks of former guests, which PVE keeps listing under the reused VMID. */
export function withoutFormerGuestTasks(
  tasks: ClusterState['tasks'],
  reused: ReadonlyMap<string, number>,
): ClusterState['tasks'] {
  const removals = removalsIn(tasks)
  const isFormer = ({ subject, startedAt }: TaskRow) =>
    reused.has(subject) && startedAt < (removals.get(subject) ?? reused.get(subject) ?? 0)
  return new Map([...tasks].filter(([, task]) => !isFormer(task)))
}
