import { isDeepStrictEqual } from 'node:util'
import { isGuestVersionKind, type TaskRow, type VersionKind, type VersionSettings } from '@steward/contracts'
import type { InitialSettings, VersionedObject, VersionStore } from '../../data/store/tables/versions.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import { runSubjectsFor, tasksThatMayChange, attributeChange } from './attribution.ts'
import { findHiddenEntries } from './hidden-entries.ts'
import { changesBetween, withRawLines, withoutSpuriousChanges } from './settings.ts'
import { settingsSources, type SettingsById, type SettingsReading, type SettingsSource } from './sources.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'

/** One object, or without `subject` all of a kind. */
export type VersionedObjectSelector = { kind: VersionKind; subject?: string }

export type SettingsVersionRecorder = {
  /** Stores settings that have changed since the last round. */
  round(): Promise<void>
  /** Stores all changes that have been read until now. */
  flush(): Promise<void>
  /** Reads these settings now, unless they were read within the given time, and stores what has changed. */
  refresh(cluster: Cluster, objects: readonly VersionedObjectSelector[], withinSec: number): Promise<void>
  /** Saves when the current settings were last read: later changes were made after that. */
  close(): Promise<void>
  sweep(now: number): Promise<void>
}

type Deps = {
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  log: Log
  store: VersionStore
  clusters: () => readonly Cluster[]
}

type Known = {
  /** The version of each kind's readings that was compared completely. */
  comparedVersions: Map<VersionKind, number>
  /** By kind and guest or node: the reading that was compared last. */
  compared: Map<VersionKind, Map<string, SettingsReading>>
  /** By VMID or node: the start time of its last task at the last comparison, by PVE's clock. */
  taskAt: Map<string, number>
}

/** After the initial scan, thousands of guests are compared in several rounds. */
const maxPerRound = 2000
const saveMs = 3600_000
const sweepMs = 24 * 3600_000
const keptSec = 366 * 86_400
/** A node needs seconds to list its packages. */
const packagesWithinSec = 300

export function createSettingsVersionRecorder(deps: Deps): SettingsVersionRecorder {
  const { clock, log, store, clusters } = deps
  deps.onClusterRemoved((cluster) => store.forget(cluster))
  const known = new Map<string, Known>()
  /** Readings that stay incomplete, also once the token has its permissions again. */
  const partial = new WeakSet<SettingsReading>()
  const tracking = new WeakSet<ClusterPoller>()
  let inFlight: Promise<void> | null = null
  let isClosed = false
  let savedMs = clock.monotonic()
  let sweptMs = 0

  function knownOf({ record: { id } }: Cluster): Known {
    return known.getOrInsertComputed(id, () => ({
      comparedVersions: new Map(),
      compared: new Map(),
      taskAt: new Map(),
    }))
  }

  async function compare(cluster: Cluster, poller: ClusterPoller, source: SettingsSource) {
    const { comparedVersions: parts, compared, taskAt } = knownOf(cluster)
    const { kind } = source
    const { version, read: readings } = source.readings(poller)
    if (parts.get(kind) === version) return
    const unconfirmed = cluster.identities.unconfirmed(poller)
    const done = compared.getOrInsertComputed(kind, () => new Map<string, SettingsReading>())
    const news = [...readings].filter(
      ([target, read]) => done.get(target) !== read && !partial.has(read) && !source.skips?.(read.value),
    )
    const isDecided = (target: string) => !isGuestVersionKind(kind) || !unconfirmed.has(target)
    const taken = new Map<string, SettingsReading>()
    const firsts: InitialSettings[] = []
    for (const [target, read] of news.slice(0, maxPerRound)) {
      const found = source.settings(read.value, target)
      if (found === null || !isDecided(target)) continue
      if (source.isPartial?.(poller)) {
        partial.add(read)
        continue
      }
      const last = done.get(target)
      const tasks = tasksThatMayChange(kind, target, poller.clusterState().tasks)
      // Most readings find what was there before.
      const since = isGuestVersionKind(kind) ? cluster.identities.originOf(target).since : 0
      if (!last || last.readAt <= since || !isDeepStrictEqual(source.settings(last.value, target), found)) {
        const former = last ? { readAt: last.readAt, taskAt: taskAt.get(target) ?? 0 } : null
        const seen = { cluster: cluster.record.id, kind, readAt: read.readAt, former, tasks, since }
        if (source.isList) {
          const hidden = await findHiddenEntries(cluster.reader(), kind, await findMissing(store, seen, found))
          // The next reading is compared instead.
          if (hidden === null) continue
          firsts.push(...(await storeListChanges(store, seen, found, hidden)))
        } else for (const [subject, now] of found) firsts.push(...(await storeChange(store, seen, subject, now)))
      }
      taken.set(target, read)
      if (tasks.length > 0) taskAt.set(target, Math.max(...tasks.map(({ startedAt }) => startedAt)))
    }
    await store.beginAll(firsts)
    for (const [target, read] of taken) done.set(target, read)
    for (const target of done.keys()) if (!readings.has(target)) done.delete(target)
    if (news.length <= maxPerRound) parts.set(kind, version)
  }

  async function save() {
    savedMs = clock.monotonic()
    for (const [cluster, { compared }] of known)
      for (const source of settingsSources) {
        const times = new Map<string, number>()
        for (const [target, { value, readAt }] of compared.get(source.kind) ?? [])
          for (const subject of source.settings(value, target)?.keys() ?? []) times.set(subject, readAt)
        await store.noteRead(cluster, source.kind, times)
      }
  }

  const pollerOf = (cluster: Cluster) => {
    const poller = cluster.sharedPoller()
    return poller?.status().connection.state === 'connected' ? poller : null
  }

  /** The poller skips most of an unused firewall, which would hide that one with versions has been emptied. */
  async function trackStoredFirewalls({ record }: Cluster, poller: ClusterPoller) {
    if (tracking.has(poller)) return
    for (const vmid of (await store.readTimes(record.id, 'guest-firewall')).keys())
      poller.gathered().trackedFirewalls.add(`guest/${vmid}`)
    tracking.add(poller)
  }

  async function work() {
    for (const cluster of clusters()) {
      const poller = pollerOf(cluster)
      if (!poller) continue
      await trackStoredFirewalls(cluster, poller)
      for (const source of settingsSources) await compare(cluster, poller, source)
    }
    const present = new Set(clusters().map(({ record: { id } }) => id))
    for (const id of known.keys()) if (!present.has(id)) known.delete(id)
    if (clock.monotonic() - savedMs >= saveMs) await save()
  }

  const settled = () => inFlight ?? Promise.resolve()
  const keeper: SettingsVersionRecorder = {
    round() {
      if (isClosed) return settled()
      inFlight ??= work()
        // Nothing is lost: the next round finds the same difference.
        .catch((error: unknown) => log.error({ err: error }, 'the versions of settings could not be written'))
        .finally(() => {
          inFlight = null
        })
      return inFlight
    },
    async refresh(cluster, objects, withinSec) {
      const requests = objects.flatMap(({ kind, subject }) => {
        const { round, isList } = settingsSources.find((source) => source.kind === kind) ?? {}
        const target = isList || ['options', 'corosync', 'firewall'].includes(kind) ? clusterWideKey : subject
        const within = kind === 'packages' && withinSec > 0 ? packagesWithinSec : withinSec
        return round === undefined ? [] : [{ round, target, withinMs: within * 1000 }]
      })
      // The list of users shows whether PVE hides entries from these.
      if (objects.some(({ kind }) => kind === 'acl' || kind === 'group'))
        await pollerOf(cluster)?.readNow([{ round: 'users', target: clusterWideKey, withinMs: withinSec * 1000 }])
      await pollerOf(cluster)?.readNow(requests)
      await keeper.flush()
    },
    async flush() {
      // A round that has already begun may have passed the newest readings.
      await settled()
      await keeper.round()
    },
    async close() {
      if (isClosed) return
      isClosed = true
      await settled()
      await save()
    },
    async sweep(now) {
      if (clock.monotonic() - sweptMs < sweepMs) return
      sweptMs = clock.monotonic()
      await store.removeOlderThan(now - keptSec)
    },
  }
  return keeper
}

type Seen = Omit<VersionedObject, 'subject'> & {
  readAt: number
  /** The previous reading; null if this process has just started. */
  former: { readAt: number; taskAt: number } | null
  tasks: readonly TaskRow[]
  /** Settings from before this time are those of a former guest with the same VMID. */
  since: number
}

async function findMissing(store: VersionStore, { cluster, kind }: Seen, found: SettingsById): Promise<string[]> {
  const missing: string[] = []
  for (const subject of (await store.readTimes(cluster, kind)).keys()) {
    const before = found.has(subject) ? null : await store.find({ cluster, kind, subject })
    if (before && Object.keys(before.settings).length > 0) missing.push(subject)
  }
  return missing
}

/** An object that appears in a known list was added, and one that is missing was removed: both are changes. */
async function storeListChanges(
  store: VersionStore,
  seen: Seen,
  found: SettingsById,
  hidden: readonly string[],
): Promise<InitialSettings[]> {
  const { cluster, kind, former } = seen
  const stored = await store.readTimes(cluster, kind)
  const knownAt = former?.readAt ?? (stored.size > 0 ? Math.max(...stored.values()) : null)
  const firsts: InitialSettings[] = []
  for (const subject of new Set([...found.keys(), ...stored.keys()])) {
    if (hidden.includes(subject)) continue
    if (knownAt !== null && !stored.has(subject)) await store.begin({ cluster, kind, subject }, {}, knownAt)
    firsts.push(...(await storeChange(store, seen, subject, found.get(subject) ?? {})))
  }
  return firsts
}

/** Stores a change. The first settings of an object are returned instead, to be stored with those of others. */
async function storeChange(
  store: VersionStore,
  seen: Seen,
  subject: string,
  now: VersionSettings,
): Promise<InitialSettings[]> {
  const { cluster, kind, readAt, former } = seen
  const object = { cluster, kind, subject }
  const before = await store.find(object)
  const first = [{ object, settings: now, at: readAt }]
  if (!before || before.since < seen.since) return first
  const stored = before.lacksRawLines ? withRawLines(before.settings, now) : before.settings
  if (before.lacksRawLines) await store.complete(before.id, stored)
  const changes = withoutSpuriousChanges(kind, changesBetween(stored, now))
  if (changes.length === 0) return []
  const after = Math.min(readAt, Math.max(before.readAt, former?.readAt ?? 0))
  const tasks = seen.tasks.filter(({ startedAt, endedAt }) =>
    former ? startedAt > former.taskAt : (endedAt ?? readAt) >= after && startedAt <= readAt,
  )
  const runs = await store.runsOn(cluster, runSubjectsFor(object), { after, until: readAt })
  const change = { at: readAt, after, changes }
  const last = runs.length > 0 ? ((await store.versions(before.id))[0]?.by ?? null) : null
  await store.add(before.id, now, { ...change, by: attributeChange(object, change, { tasks, runs, last }) })
  return []
}
