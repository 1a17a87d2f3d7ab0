import {
  type ClusterListEntry,
  type ClusterSummary,
  type JobSummary,
  tallyBackups,
  type UpdatesSummary,
} from '@steward/contracts'
import { jobCoversGuest, storageId } from '@steward/diagnostics'
import { usageRatio } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import type { ClusterView } from '../views.ts'
import { type HistoryDeps, readHistory } from '../../history/states/read-history.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'

/** As in PVE, jobs are only shown to users who may see the cluster itself. */
export function backupJobSummariesOf(clusterView: ClusterView): JobSummary[] | null {
  const { poller, view } = clusterView
  const jobs = poller.gathered().inputs.backupJobs.read.get(clusterWideKey)?.value
  if (!jobs || clusterView.status().quorum.unknown === 'no-right') return null
  return jobs
    .filter(({ enabled }) => enabled !== 0)
    .map((job) => ({
      id: job.id,
      comment: job.comment ?? null,
      nextRun: job['next-run'] ?? null,
      guests: view.rows('guests').flatMap((guest) => (jobCoversGuest(job, guest) ? [guest.id] : [])),
    }))
}

/** PVE lists disks only to users with Sys.Audit. */
export function diskCountsOf(clusterView: ClusterView): ClusterSummary['disks'] {
  if (clusterView.status().quorum.unknown === 'no-right') return {}
  const { read } = clusterView.poller.gathered().inputs.nodeDisks
  const counts = clusterView.view.rows('nodes').flatMap(({ name, unknown }) => {
    const disks = unknown === null ? read.get(name)?.value : undefined
    if (!disks) return []
    return [
      [
        name,
        { total: disks.length, passed: disks.filter(({ health }) => /^(PASSED|OK)$/i.test(health ?? '')).length },
      ] as const,
    ]
  })
  return Object.fromEntries(counts)
}

/** Each forecast reads a month of history, and a large cluster has a hundred storages. */
const maxForecasts = 8

export async function storageForecastsOf(deps: HistoryDeps): Promise<ClusterSummary['forecasts']> {
  const known = deps.clusterView.view.rows('storages').filter((row) => row.unknown === null && usageRatio(row) !== null)
  const fullest = [...new Map(known.map((row) => [storageId(row), row])).values()]
    .toSorted((a, b) => (usageRatio(b) ?? 0) - (usageRatio(a) ?? 0))
    .slice(0, maxForecasts)
  return forecastsOf(deps, 'storage', fullest)
}

export async function guestForecastOf(
  deps: HistoryDeps & { clusterView: ClusterView },
): Promise<ClusterSummary['guestFillsFirst']> {
  const { view, poller } = deps.clusterView
  const agents = poller.gathered().inputs.agents.read
  const fullest = view
    .rows('guests')
    .filter(({ state }) => state === 'running')
    .map(({ id, diskUsed, diskMax }) => {
      const inside = agents.get(id)?.value.fileSystems ?? []
      return {
        id,
        ratio: Math.max(diskUsed && diskMax ? diskUsed / diskMax : 0, ...inside.map(({ used, max }) => used / max)),
      }
    })
    .filter(({ ratio }) => ratio > 0)
    .toSorted((a, b) => b.ratio - a.ratio)
    .slice(0, maxForecasts)
  return (await forecastsOf(deps, 'guest', fullest))[0] ?? null
}

async function forecastsOf(deps: HistoryDeps, kind: 'storage' | 'guest', fullest: readonly { id: string }[]) {
  const forecasts = await Promise.all(
    fullest.map(async ({ id }) => {
      const past = await readHistory(deps, { kind, id, days: 1 })
      return (past?.series ?? []).flatMap(({ full }) => (full ? [{ id, days: full.days }] : []))
    }),
  )
  return forecasts.flat().toSorted((a, b) => a.days - b.days)
}

export function summaryStateOf(
  clusterView: ClusterView,
  updates: UpdatesSummary,
  now: number,
): ClusterListEntry['state'] {
  const { view, poller } = clusterView
  const nodes = view.rows('nodes').filter(({ ghost }) => !ghost)
  const guests = view.rows('guests').filter(({ template }) => !template)
  return {
    facts: clusterView.status(),
    readAt: poller.readAt(),
    findings: view
      .rows('findings')
      .filter(({ severity, state }) => severity !== 'notice' && state !== 'resolved')
      .map((row) => ({ ...row, evidence: [] })),
    nodes: { online: nodes.filter((row) => reachOf(row).isMember).length, all: nodes.length },
    guests: {
      running: guests.filter(({ state, unknown }) => state === 'running' && unknown === null).length,
      unknown: guests.filter(({ unknown }) => unknown !== null).length,
    },
    backups: tallyBackups(guests, backupJobSummariesOf(clusterView), now),
    updates,
  }
}
