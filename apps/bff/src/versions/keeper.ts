import { isDeepStrictEqual } from 'node:util'
import type { SettingsVersion, TaskRow, VersionKind, VersionSettings } from '@steward/contracts'
import type { Read } from '@steward/diagnostics'
import { seconds, type Clock } from '../clock.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { Log } from '../log.ts'
import type { ClusterPoller } from '../readers/cluster-poller.ts'
import { changesConfig } from '../readers/config-round.ts'
import type { FactName } from '../readers/facts.ts'
import type { FirstSettings, VersionStore } from '../store/versions.ts'
import { changesBetween, isAnotherGuest, sources } from './settings.ts'

export type VersionKeeper = {
  /** Stores settings that have changed since the last round. */
  round(): Promise<void>
  /** Saves when the present settings were last read: later changes were made after that. */
  close(): Promise<void>
  sweep(): Promise<void>
}

type Deps = { clock: Clock; log: Log; store: VersionStore; clusters: () => readonly Cluster[] }

type Known = {
  /** The version of each fact's part whose readings were all compared. */
  parts: Map<FactName, number>
  /** By fact and guest or node: the reading that was compared last. */
  compared: Map<FactName, Map<string, Read<unknown>>>
  /** By VMID or node: when the last task on it had started then, by PVE's clock. */
  taskAt: Map<string, number>
}

/** After the first look, thousands of guests are compared in several rounds. */
const mostPerRound = 2000
const saveMs = 3600_000
const sweepMs = 24 * 3600_000
const keptSec = 366 * 86_400

export function createVersionKeeper({ clock, log, store, clusters }: Deps): VersionKeeper {
  const known = new Map<string, Known>()
  let atWork: Promise<void> | null = null
  let isClosed = false
  let savedMs = clock.now()
  let sweptMs = 0

  function knownOf({ record: { id } }: Cluster): Known {
    const held = known.get(id) ?? { parts: new Map(), compared: new Map(), taskAt: new Map() }
    known.set(id, held)
    return held
  }

  async function compare(cluster: Cluster, poller: ClusterPoller) {
    const { parts, compared, taskAt } = knownOf(cluster)
    const { facts } = poller.gathered()
    let left = mostPerRound
    for (const { kind, fact, settings } of sources) {
      const part = facts[fact]
      const { version } = part
      if (parts.get(fact) === version) continue
      const done = compared.get(fact) ?? new Map<string, Read<unknown>>()
      compared.set(fact, done)
      const firsts: FirstSettings[] = []
      const taken: [string, Read<unknown>][] = []
      for (const [target, read] of part.read) {
        const last = done.get(target)
        if (last === read) continue
        if (left <= 0) break
        const found = settings(read.value, target)
        if (found === null) continue
        const tasks = tasksOn(kind, target, poller)
        // Most readings find what was there before.
        if (!last || !isDeepStrictEqual(settings(last.value, target), found)) {
          left -= found.length
          const former = last ? { readAt: last.readAt, taskAt: taskAt.get(target) ?? 0 } : null
          for (const [subject, now] of found)
            await keep(cluster, { kind, subject, now, readAt: read.readAt, former, tasks }, firsts)
        }
        taken.push([target, read])
        if (tasks.length > 0) taskAt.set(target, Math.max(...tasks.map(({ startedAt }) => startedAt)))
      }
      await store.beginAll(firsts)
      for (const [target, read] of taken) done.set(target, read)
      if (left <= 0) return
      for (const target of done.keys()) if (!part.read.has(target)) done.delete(target)
      parts.set(fact, version)
    }
  }

  type Reading = {
    kind: VersionKind
    subject: string
    now: VersionSettings
    readAt: number
    /** The reading before it, unless this process has just started. */
    former: { readAt: number; taskAt: number } | null
    tasks: readonly TaskRow[]
  }

  /** Stores a change. An object that is new is added to `firsts`, which are stored together. */
  async function keep(cluster: Cluster, reading: Reading, firsts: FirstSettings[]) {
    const { kind, subject, now, readAt, former, tasks } = reading
    const object = { cluster: cluster.record.id, kind, subject }
    const before = await store.find(object)
    if (!before || (kind === 'guest' && isAnotherGuest(before.settings, now))) {
      firsts.push({ object, settings: now, at: readAt })
      return
    }
    const changes = changesBetween(before.settings, now)
    if (changes.length === 0) return
    const after = Math.min(readAt, Math.max(before.readAt, former?.readAt ?? 0))
    const news = tasks.filter(({ startedAt, endedAt }) =>
      former ? startedAt > former.taskAt : (endedAt ?? readAt) >= after && startedAt <= readAt,
    )
    const about = kind === 'guest' ? `guest/${subject}` : kind === 'network' ? `node/${subject}` : null
    const runs = about === null ? [] : await store.runsOn(object.cluster, about, { after, until: readAt })
    await store.add(before.id, now, { at: readAt, after, by: whoIn(news, runs), changes })
  }

  async function save() {
    savedMs = clock.now()
    for (const [cluster, { compared }] of known)
      for (const { kind, fact, settings } of sources) {
        const times = new Map<string, number>()
        for (const [target, { value, readAt }] of compared.get(fact) ?? [])
          for (const [subject] of settings(value, target) ?? []) times.set(subject, readAt)
        await store.noteRead(cluster, kind, times)
      }
  }

  async function work() {
    for (const cluster of clusters()) {
      const poller = cluster.sharedPoller()
      if (poller && cluster.connection().state.state === 'connected') await compare(cluster, poller)
    }
    const present = new Set(clusters().map(({ record: { id } }) => id))
    for (const id of known.keys()) if (!present.has(id)) known.delete(id)
    if (clock.now() - savedMs >= saveMs) await save()
  }

  const settled = () => atWork ?? Promise.resolve()
  return {
    round() {
      atWork ??= work()
        // Nothing is lost: the next round finds the same difference.
        .catch((error: unknown) => log.error({ err: error }, 'the versions of settings could not be written'))
        .finally(() => {
          atWork = null
        })
      return atWork
    },
    async close() {
      if (isClosed) return
      isClosed = true
      await settled()
      await save()
    },
    async sweep() {
      if (clock.now() - sweptMs < sweepMs) return
      sweptMs = clock.now()
      await store.removeOlderThan(seconds(clock) - keptSec)
    },
  }
}

/** The tasks that may have changed its settings. */
function tasksOn(kind: VersionKind, id: string, poller: ClusterPoller): TaskRow[] {
  if (kind !== 'guest' && kind !== 'network') return []
  return [...poller.picture().tasks.values()].filter(({ type, node, subject }) =>
    kind === 'guest'
      ? subject === id && changesConfig.test(type)
      : node === id && type === 'srvreload' && subject === 'networking',
  )
}

type By = SettingsVersion['by']

/** null unless a single person was active. */
function whoIn(tasks: readonly TaskRow[], runs: readonly NonNullable<By>[]): By {
  const others = tasks
    .toSorted((a, b) => b.startedAt - a.startedAt)
    .map(({ user, startedAt, endedAt }) => ({ user, at: endedAt ?? startedAt, run: null }))
  const [first] = [...runs, ...others]
  return first && [...runs, ...others].every(({ user }) => user === first.user) ? first : null
}
