import type { RecentEvents, HistoryEvent, HistoryProblem } from '@steward/contracts'
import { historyKeyOf, type StoredHistorySubject, type StateChange } from '../../data/store/tables/history.ts'
import { daySec, unixSeconds } from '../../runtime/clock.ts'
import { belongsToCurrentObject } from '../../clusters/guest-identities.ts'
import { timeSeriesFromBlocks } from '../../data/store/tables/history-blocks.ts'
import type { HistoryDeps } from './read-history.ts'
import { storageHistoryId } from './track-objects.ts'
import { withoutPastSecrets } from '../../pve/permissions/visibility.ts'

const maxChanges = 200
const maxStorages = 5
/** Objects of a new cluster that appear within this time existed before. */
const arrivingSec = 600

/** Changes of guests, nodes and storages in the last days, as far as this user may see them. */
export async function listEvents(
  { clock, store, cluster, clusterView }: HistoryDeps,
  days: number,
  isItemized = false,
): Promise<RecentEvents> {
  const now = unixSeconds(clock)
  const first = (await store.watched(cluster, 0))[0]?.at ?? now
  const since = Math.max(first, now - days * daySec)
  const sees = sightOf(clusterView)
  const moved = Map.groupBy(await store.stateChanges(cluster, since), ({ subject }) => subject)
  const comeAndGone = await store.comeAndGone(cluster, since)
  const subjects = new Map(
    [...(await store.subjects(cluster, [...moved.keys()])), ...comeAndGone].map((subject) => [subject.id, subject]),
  )
  const arrived = first + arrivingSec
  const toEvents = isItemized ? itemizeStateChanges : summarizeStateChanges
  const { guests } = clusterView.poller.clusterState()
  // Earlier releases recorded the conversion to a template as a removal.
  const isTemplate = (stored: StoredHistorySubject) =>
    stored.kind === 'guest' && guests.get(stored.subject)?.template && belongsToCurrentObject(clusterView, stored)
  const changes = [...subjects.values()]
    .filter(sees)
    .map((subject) => (isTemplate(subject) ? { ...subject, goneAt: null } : subject))
    .flatMap((subject) => toEvents(subject, moved.get(subject.id) ?? [], { since, arrived }))
    .toSorted((a, b) => b.at - a.at)
  const isNews = ({ at, endedAt }: HistoryProblem) => isItemized || at < since || at >= arrived || endedAt !== null
  return {
    since,
    changes: changes.slice(0, maxChanges),
    more: Math.max(0, changes.length - maxChanges),
    problems: clusterView.view.access.seesAll
      ? withoutPastSecrets(clusterView.view.access, await store.problems(cluster, since)).filter(isNews)
      : null,
    storages: await growthOf({ store, cluster, sees, since, now }),
  }
}

type Sees = (subject: Pick<StoredHistorySubject, 'kind' | 'subject' | 'since' | 'goneAt'>) => boolean

function sightOf(clusterView: HistoryDeps['clusterView']): Sees {
  const { view, poller } = clusterView
  if (view.access.seesAll) return () => true
  const { nodes } = poller.clusterState()
  const seen = new Set([
    ...view.rows('guests').map(({ id }) => historyKeyOf('guest', id)),
    ...view.rows('storages').map((row) => historyKeyOf('storage', storageHistoryId(row))),
    ...[...nodes.values()]
      .filter((row) => view.access.row.nodes(row) === row)
      .map(({ name }) => historyKeyOf('node', name)),
  ])
  return (event) =>
    event.goneAt === null &&
    seen.has(historyKeyOf(event.kind, event.subject)) &&
    belongsToCurrentObject(clusterView, event)
}

type Times = { since: number; arrived: number }

export function summarizeStateChanges(
  subject: Pick<StoredHistorySubject, 'kind' | 'subject' | 'name' | 'since' | 'goneAt'>,
  states: readonly StateChange[],
  { since, arrived }: Times,
): HistoryEvent[] {
  const { kind, subject: id, name, goneAt } = subject
  const about = { kind, id, name, times: 1 }
  if (goneAt !== null && goneAt >= since) return [{ ...about, what: 'gone', at: goneAt, from: null, to: null }]
  if (subject.since >= Math.max(since, arrived))
    return [{ ...about, what: 'new', at: subject.since, from: null, to: states.at(-1)?.state ?? null }]
  const begun = withoutGaps(states.filter(({ before }) => before !== null))
  const [first] = begun
  const last = begun.at(-1)
  if (!first || !last) return []
  const found: HistoryEvent[] = []
  const move = begun.findLast((event) => event.beforeNode !== event.node)
  if (move && first.beforeNode !== last.node)
    found.push({ ...about, what: 'moved', at: move.at, from: first.beforeNode, to: last.node })
  if (sameState(first.before, last.state)) {
    const restarts = begun.filter(({ state }) => state === 'restarted' || (state === 'stopped' && isUp(last.state)))
    const restart = begun.findLast(({ state, before }) => state === 'restarted' || before === 'stopped') ?? last
    if (restarts.length > 0)
      found.push({ ...about, what: 'restarted', at: restart.at, from: null, to: last.state, times: restarts.length })
    else
      for (const [from, times] of Map.groupBy(outagesOf(begun, last.state), ({ state }) => state))
        found.push({
          ...about,
          what: 'away',
          at: times.at(-1)?.at ?? last.at,
          from,
          to: last.state,
          times: times.length,
        })
  } else found.push({ ...about, what: 'state', at: last.at, from: first.before, to: last.state })
  return found
}

/** States that follow each other within this time are one event, such as the stop and start of a reboot. */
const episodeSec = 600

/** Each event at its own time, where `summarizeStateChanges` compares the beginning of the period with its end. */
export const itemizeStateChanges: typeof summarizeStateChanges = (subject, states, times) => {
  const { kind, subject: id, name } = subject
  const created = summarizeStateChanges({ ...subject, goneAt: null }, [], times)
  const removed = summarizeStateChanges({ ...subject, since: 0 }, [], times)
  const events = episodesOf(states).flatMap((episode): HistoryEvent[] => {
    const moves = episode.filter(({ before, beforeNode, node }) => before !== null && beforeNode !== node)
    if (moves.length > 0)
      return moves.map(({ at, beforeNode: from, node: to }) => ({
        kind,
        id,
        name,
        what: 'moved',
        at,
        from,
        to,
        times: 1,
      }))
    // The first start is part of the creation.
    if (created.length > 0 && episode[0]?.before === null) return []
    return summarizeStateChanges({ ...subject, since: 0, goneAt: null }, episode, times)
  })
  return [...created, ...events, ...removed]
}

function episodesOf(states: readonly StateChange[]): StateChange[][] {
  const episodes: StateChange[][] = []
  for (const state of states) {
    const last = episodes.at(-1)?.at(-1)
    if (last && (passing.has(last.state) || state.at - last.at < episodeSec)) episodes.at(-1)?.push(state)
    else episodes.push([state])
  }
  return episodes
}

/** Removes times without readings after which the state was the same. */
function withoutGaps(states: readonly StateChange[]): StateChange[] {
  const kept: StateChange[] = []
  for (const state of states) {
    const gap = kept.at(-1)
    if (!gap || !unseen.has(gap.state)) kept.push(state)
    else if (unseen.has(state.state)) kept.splice(-1, 1, { ...state, before: gap.before, beforeNode: gap.beforeNode })
    else if (state.node === gap.beforeNode && state.state !== 'restarted' && sameState(state.state, gap.before))
      kept.pop()
    else kept.push(state)
  }
  return kept
}

/** Every period in a state other than the current one, with that state and its end time. */
function outagesOf(states: readonly StateChange[], now: string): { state: string; at: number }[] {
  const outages: { state: string; at: number }[] = []
  let during: string[] = []
  for (const [index, { state, at }] of states.entries()) {
    if (sameState(state, now)) {
      // A node that merely dropped out of the cluster appears offline at first.
      const word = during.find((other) => wasOn.has(other)) ?? during.at(-1)
      if (word !== undefined) outages.push({ state: word, at })
      during = []
    } else if (!passing.has(state) && (states[index + 1]?.at ?? Infinity) - at >= briefSec) during.push(state)
  }
  return outages
}
const wasOn = new Set(['cut-off', 'silent'])

/** The nodes of a cluster need some seconds to agree on who is online. */
const briefSec = 10

/** States in which no readings were possible. */
const unseen = new Set(['unknown', 'node-offline'])
/** States that do not show a stop: unknown or in transition. */
const passing = new Set([...unseen, 'migrating', 'prelaunch'])
const sameState = (first: string | null, other: string | null) => plain(first) === plain(other)
const isUp = (state: string | null) => plain(state) === 'running'
const plain = (state: string | null) => (['restarted', 'online'].includes(state ?? '') ? 'running' : state)

type Growing = Pick<HistoryDeps, 'store' | 'cluster'> & { sees: Sees; since: number; now: number }

/** The storages whose use has changed by at least a hundredth, the largest change first. */
async function growthOf({ store, cluster, sees, since, now }: Growing): Promise<RecentEvents['storages']> {
  const storages = (await store.ofKind(cluster, 'storage')).filter(sees)
  const grown = await Promise.all(
    storages.map(async ({ id, subject, name }) => {
      const [used] = await store.series(id, since)
      if (!used) return []
      const values = timeSeriesFromBlocks(used.blocks, used.step, {
        from: since,
        to: now,
        maxPoints: Number.POSITIVE_INFINITY,
      }).values
      const read = values.filter((value) => value !== null)
      const [before] = read
      const last = read.at(-1)
      return before === undefined || last === undefined ? [] : [{ id: subject, name, before, now: last, max: used.max }]
    }),
  )
  const by = (event: RecentEvents['storages'][number]) => Math.abs(event.now - event.before)
  return grown
    .flat()
    .filter((growth) => by(growth) >= (growth.max ?? growth.now) / 100)
    .toSorted((a, b) => by(b) - by(a))
    .slice(0, maxStorages)
}
