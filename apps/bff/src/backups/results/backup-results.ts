import type { ClusterState } from '@steward/cluster-state'
import type { BackupFailure, RuleInputs } from '@steward/diagnostics'
import { parseVolume } from '@steward/pve-format'
import { knownSince } from './task-records.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import type { RoundResults } from '../../pve/readers/round-results.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'
import { observeJob } from './due-times.ts'
import { judgeBackups, type BackupFacts, type BackupResult, type JudgedBackups } from './judge.ts'
import { collectTaskResults, type TaskResults } from './task-results.ts'

/** The verdicts on a cluster's backup jobs and manual backups. Rules, guest rows, pages and boards all show these. */
export type BackupResults = Pick<JudgedBackups, 'jobs'> & {
  /** By VMID. */
  failures: ReadonlyMap<string, readonly BackupFailure[]>
  tasks: TaskResults
  ruleInput: RuleInputs['backupResults']
}

type State = Pick<ClusterState, 'guests' | 'nodes'>
type Cached = State & {
  version: number
  origins: readonly { id: string; since: number; ownSince: number | null }[]
  results: BackupResults
}

const cache = new WeakMap<RoundResults, Cached>()

/** Returns the same object until a reading or a guest's place has changed, and updates `gathered.observedJobs` then. */
export function backupResultsOf(gathered: RoundResults, { guests, nodes }: State): BackupResults {
  const { backupRuns, backupDefaults, backups, inputs } = gathered
  const version =
    backupRuns.version +
    backupDefaults.version +
    backups.version() +
    inputs.backupJobs.version +
    inputs.newestBackups.version
  const last = cache.get(gathered)
  if (last?.version === version && last.guests === guests && last.nodes === nodes) return last.results
  const isUnchanged = last?.version === version && isSamePlacement(last, { guests, nodes }, gathered)
  const results = isUnchanged ? last.results : judge(gathered, { guests, nodes }, last?.results)
  const origins = isUnchanged
    ? last.origins
    : [...guests.values()].map(({ id, vmid }) => ({
        id,
        since: gathered.guestSince(id),
        // It only decides which results count, and is costly to look up.
        ownSince:
          results.tasks.byGuest.has(id) || backups.decidingArchives(vmid).length > 0 ? backups.ownSince(vmid) : null,
      }))
  cache.set(gathered, { guests, nodes, version, origins, results })
  return results
}

/** Runs at every poll, so it compares in place instead of building a key. */
function isSamePlacement(last: Cached, { guests, nodes }: State, { guestSince, backups }: RoundResults): boolean {
  if (last.guests.size !== guests.size || readableNodes(last.nodes) !== readableNodes(nodes)) return false
  return last.origins.every(({ id, since, ownSince }) => {
    const guest = guests.get(id)
    const before = last.guests.get(id)
    if (!guest || guest.node !== before?.node || guest.pool !== before.pool) return false
    return guestSince(id) === since && (ownSince === null || backups.ownSince(guest.vmid) === ownSince)
  })
}

const readableNodes = (nodes: State['nodes']): string =>
  [...nodes.values()]
    .filter(isNodeReadable)
    .map(({ id }) => id)
    .toSorted()
    .join()

function judge(gathered: RoundResults, state: State, before: BackupResults | undefined): BackupResults {
  const guests = [...state.guests.values()]
  const jobReading = gathered.inputs.backupJobs.read.get(clusterWideKey)
  const isFirstReading = gathered.observedJobs.length === 0
  const jobs = (jobReading?.value ?? []).map((job) => {
    const last = gathered.observedJobs.find(({ id }) => id === job.id)
    const isMissing = (vmid: string) => before?.jobs.get(job.id)?.targets.get(vmid)?.state === 'missing'
    return { job, observed: observeJob(job, last, { guests, now: gathered.nowSec(), isMissing, isFirstReading }) }
  })
  if (jobReading && guests.length > 0) gathered.observedJobs = jobs.map(({ observed }) => observed)
  const tasks = collectTaskResults(gathered)
  const known = knownPeriods(gathered)
  const judged = judgeBackups({
    guests,
    jobs,
    resultsOf: withArchives(tasks, gathered),
    aborted: tasks.aborted,
    defaultStorage: (node) => gathered.backupDefaults.read.get(node)?.value.storage ?? null,
    knownOn: (node) => known.get(node) ?? null,
    guestSince: gathered.guestSince,
  })
  const aborted = judged.unassigned.flatMap(({ task, at, storage }) => {
    const isRepeated = (later: BackupResult) =>
      later.at > at && later.task?.node === task?.node && (storage === null || later.storage === storage)
    return task && !tasks.completed.some(isRepeated) ? [{ ...task, at }] : []
  })
  const backedUp = [...tasks.byGuest].flatMap(([vmid, results]) =>
    results.some(({ isOk, startedAt }) => isOk && startedAt >= gathered.backups.ownSince(Number(vmid))) ? vmid : [],
  )
  const defaultStorages = new Map([...gathered.backupDefaults.read].map(([node, { value }]) => [node, value.storage]))
  return {
    jobs: judged.jobs,
    failures: Map.groupBy(judged.failures, ({ vmid }) => vmid),
    tasks,
    ruleInput: whyUnread(gathered, state) ?? {
      value: { failures: judged.failures, aborted, defaultStorages, backedUp: new Set(backedUp) },
      readAt: Math.max(0, ...[...gathered.backupRuns.read.values()].map(({ readAt }) => readAt)),
      call: 'GET /nodes/{node}/tasks, /cluster/backup',
    },
  }
}

const knownPeriods = ({ backupRuns, backupRecords, backupRunningSince }: RoundResults) =>
  new Map(
    [...backupRuns.read].map(([node, { value, readAt }]) => [
      node,
      {
        from: knownSince(value, (upid) => backupRecords.has(upid)),
        until: Math.min(readAt, backupRunningSince.get(node) ?? Infinity),
      },
    ]),
  )

/** A damaged archive takes back the success of its task, and a good one proves a success whose task is not known. */
function withArchives({ byGuest }: TaskResults, { backups }: RoundResults): BackupFacts['resultsOf'] {
  return (vmid) => {
    const archives = backups.decidingArchives(Number(vmid)).map(({ volid, takenAt, isGood }): BackupResult => ({
      at: takenAt,
      startedAt: takenAt,
      isOk: isGood,
      storage: parseVolume(volid)?.storage ?? null,
      task: null,
      ...(!isGood && { cause: 'damaged' }),
    }))
    const isTakenBack = (task: BackupResult) =>
      task.isOk &&
      archives.some(
        ({ isOk, at, storage }) =>
          !isOk && at >= task.startedAt && at <= task.at && (task.storage ?? storage) === storage,
      )
    const since = backups.ownSince(Number(vmid))
    return [...(byGuest.get(vmid) ?? []).filter((task) => !isTakenBack(task)), ...archives].filter(
      ({ at }) => at >= since,
    )
  }
}

function whyUnread({ backupRuns, inputs: { backupJobs } }: RoundResults, { nodes }: State) {
  const unread = [...nodes.values()].filter((node) => isNodeReadable(node) && !backupRuns.read.has(node.id))
  if (nodes.size === 0 || backupJobs.version === 0 || unread.some(({ id }) => !backupRuns.missing.has(id)))
    return { reason: 'not-read-yet', message: 'the backup tasks have not been read yet' } as const
  // One node that does not respond must not hide the failures on the others.
  return backupRuns.read.size === 0 ? backupRuns.missing.values().next().value : undefined
}
