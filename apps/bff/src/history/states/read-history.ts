import type { HistoryKind, ObjectHistory, HistorySeries } from '@steward/contracts'
import { forecastDaysUntilFull } from '@steward/diagnostics'
import type { HistoryStore, StoredSeries, PollingPeriod } from '../../data/store/tables/history.ts'
import { AppError } from '../../runtime/app-error.ts'
import { daySec, unixSeconds, type Clock } from '../../runtime/clock.ts'
import { belongsToCurrentObject } from '../../clusters/guest-identities.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { availabilityOf, maxReadingGapSec } from './availability.ts'
import { timeSeriesFromBlocks } from '../../data/store/tables/history-blocks.ts'
import { storageHistoryId } from './track-objects.ts'
import { withoutPastSecrets } from '../../pve/permissions/visibility.ts'

/** The cluster data that a user may see in the history. */
export type VisibleHistory = {
  view: Pick<ClusterView['view'], 'access' | 'rows'>
  poller: Pick<ClusterView['poller'], 'clusterState'>
  originOf: ClusterView['originOf']
}
export type HistoryDeps = { clock: Clock; store: HistoryStore; cluster: string; clusterView: VisibleHistory }
type Question = { kind: HistoryKind; id: string; days: number }

/** The most points per series: a chart has no room for more. */
const maxPoints = 400
const maxStates = 100
/** The period that a forecast is based on. Older values say little about the future. */
const trendSec = 30 * daySec

export async function readHistory({ clock, store, cluster, clusterView }: HistoryDeps, { kind, id, days }: Question) {
  const own = visibleId(clusterView, kind, id)
  const subject = own === null ? null : await store.subject(cluster, kind, own)
  if (own === null) throw new AppError('not-found', 'There is no such object, or you may not see it.')
  // A removed object is known only by its id, and other users may have been allowed to see it. Its successor is listed
  // a few seconds before it has a history.
  if (subject?.goneAt && !clusterView.view.access.seesAll) return null
  if (!subject || (subject.goneAt === null && !belongsToCurrentObject(clusterView, subject))) return null
  const now = unixSeconds(clock)
  // An empty period has no state, so a history that began in this second includes it.
  const to = subject.goneAt ?? Math.max(now, subject.since + 1)
  const from = Math.max(subject.since, now - days * daySec)
  const [states, watched, series] = await Promise.all([
    store.states(subject.id, from),
    store.watched(cluster, from),
    store.series(subject.id, Math.min(from, to - trendSec)),
  ])
  const problems = clusterView.view.access.seesAll ? await store.problems(cluster, from, { kind, subject: own }) : null
  return {
    name: subject.name,
    since: subject.since,
    goneAt: subject.goneAt,
    availability: availabilityOf({ states, watched: upTo(watched, to), from, to }),
    states: states
      .filter(({ at }) => at >= from)
      .toReversed()
      .slice(0, maxStates),
    series: series.flatMap((metric) => seriesOf(metric, { from, to, isGone: subject.goneAt !== null })),
    problems: problems && withoutPastSecrets(clusterView.view.access, problems),
  } satisfies ObjectHistory
}

/** Extends the last polling period to `to`, because its end is saved only once a minute. */
const upTo = (watched: readonly PollingPeriod[], to: number): PollingPeriod[] =>
  watched.map((watch, index) =>
    index === watched.length - 1 && to - watch.until < maxReadingGapSec ? { ...watch, until: to } : watch,
  )

/** The id under which an object's history is stored; null if the user may not see it. */
function visibleId({ view, poller }: VisibleHistory, kind: HistoryKind, id: string): string | null {
  const all = view.access.seesAll
  if (kind === 'guest') return all || view.rows('guests').some((row) => row.id === id) ? id : null
  if (kind === 'node') {
    // The filter returns the same row object if its metrics may be seen.
    const node = poller.clusterState().nodes.get(id)
    return all || (node && view.access.row.nodes(node) === node) ? id : null
  }
  const row = view.rows('storages').find((other) => other.id === id)
  return row ? storageHistoryId(row) : all ? id : null
}

function seriesOf(
  { unit, name, step, max, blocks }: StoredSeries,
  { from, to, isGone }: { from: number; to: number; isGone: boolean },
): HistorySeries[] {
  const run = timeSeriesFromBlocks(blocks, step, { from, to, maxPoints })
  if (run.values.every((value) => value === null)) return []
  const canFill = unit === 'used' && max !== null && !isGone
  return [{ unit, name, max, ...run, full: canFill ? trendOf({ step, blocks }, max, to) : null }]
}

function trendOf({ step, blocks }: Pick<StoredSeries, 'step' | 'blocks'>, max: number, to: number) {
  const { from, values } = timeSeriesFromBlocks(blocks, step, {
    from: to - trendSec,
    to,
    maxPoints: Number.POSITIVE_INFINITY,
  })
  return forecastDaysUntilFull(
    values.flatMap((used, index) => (used === null ? [] : [{ at: from + index * step, used }])),
    max,
  )
}
