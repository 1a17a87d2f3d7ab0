import {
  advanceRun,
  hasRunEnded,
  PveUnreachable,
  TicketExpired,
  transition,
  type ExternalClient,
  type RunRecord,
  type Batch,
  type Runbook,
} from '@steward/runbooks'
import PQueue from 'p-queue'
import type { AuditLog } from '../../../data/store/tables/audit.ts'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredPlan, StoredRun } from '../../../data/store/tables/stored-run.ts'
import { AppError } from '../../../runtime/app-error.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'
import type { SshAccessService } from '../../../channel/service.ts'
import { executeBatch } from '../batch/batch.ts'
import type { StartedChild } from '../batch/batch-deps.ts'
import { createReadOnlyFollowers } from '../batch/followers.ts'
import { rootRunId } from '../batch/root-run.ts'
import type { Credentials, RunOwner } from '../credentials.ts'
import { createSharedGuests, type SharedGuests } from '../reader/guest/shared-guests.ts'
import type { RunSecrets } from '../secrets.ts'
import { createPorts, type PortDeps } from './ports.ts'
import type { RootTickets } from './root-tickets.ts'
import type { DirectConnections } from './target-connections.ts'
import { createTaskWatch } from './task-watch.ts'
import { createWireLog } from './wire-log.ts'

export type ExecutorDeps = Pick<PortDeps, 'sessions' | 'accessChanges'> & {
  clock: Clock
  log: Log
  store: RunStore
  audit: AuditLog
  roots: RootTickets
  secrets: RunSecrets
  directConnections: DirectConnections
  channel: Pick<SshAccessService, 'send' | 'ask' | 'provenNodes'>
  outside: ExternalClient
  saveScreenshot: PortDeps['saveScreenshot']
  dependentsOf: PortDeps['dependentsOf']
  moveRecords: PortDeps['moveRecords']
  newSecrets: PortDeps['newSecrets']
  guestUpdatesOf: PortDeps['guestUpdatesOf']
  findCluster(id: string): Cluster | null
  authOf: Credentials['authOf']
  /** Removes the sign-in that was kept for the run. */
  releaseSignIn(run: number): Promise<void>
  /** Plans and starts one child run of a batch, in the name of the user who started it. */
  startChild(parent: RunRecord, child: StartedChild, shared: SharedGuests): Promise<{ id: number }>
}

export type DrivenRun = StoredRun & {
  /** Aborted when another run has replaced this one. */
  overtaken: AbortController
}

/** Connects a run to PVE, the store and the audit log, and advances it until it ends or has to wait. */
export function createRunDriver(deps: ExecutorDeps) {
  const { clock, store } = deps
  const watch = createTaskWatch(clock)
  const wire = createWireLog(deps)
  const followerOf = createReadOnlyFollowers(clock)
  /** Shared readings, by batch and user. */
  const shared = new Map<string, SharedGuests>()
  /** By batch. */
  const childStops = new Map<number, AbortController>()
  /** By cluster. */
  const turns = new Map<string, PQueue>()
  let stopping = false

  async function advanceBatch({ record, plan, overtaken }: DrivenRun, batch: Batch) {
    await executeBatch(record, batch, {
      ...deps,
      stopping: () => stopping || overtaken.signal.aborted,
      nextChildStop() {
        const stop = new AbortController()
        childStops.set(record.id, stop)
        return stop.signal
      },
      startChild: (parent, child) =>
        deps
          .startChild(parent, child, sharedOf(parent.id, parent))
          .catch((error: unknown) => refuseOffline(parent, error)),
    })
    return hasRunEnded(record) ? auditEnd(record, plan) : undefined
  }

  async function advance(
    { record, plan, overtaken }: DrivenRun,
    book: Runbook,
    secrets: Awaited<ReturnType<RunSecrets['open']>>,
    isBusy: () => boolean,
  ) {
    const cluster = deps.findCluster(record.cluster)
    const isGone = cluster !== null && !deps.authOf(record, rootRunId(record))
    const follower = isGone ? await followerOf(record, cluster) : null
    const ports = createPorts(
      {
        ...deps,
        wire,
        watch,
        apiOf,
        sharedOf,
        inTurn: (work) => turnsOf(record.cluster).add(work),
        isStopping: () => stopping,
        isBusy,
        onEnd: (run) => auditEnd(run, plan),
      },
      { record, plan, secrets, overtaken: overtaken.signal, follower },
    )
    await advanceRun(record, book, ports)
  }

  function turnsOf(cluster: string): PQueue {
    return turns.getOrInsertComputed(cluster, () => new PQueue({ concurrency: 1 }))
  }

  /** A child run that needs an offline node is left out: the run must not wait for a node that may never return. */
  function refuseOffline({ cluster, user }: RunRecord, error: unknown): never {
    const node = error instanceof PveUnreachable ? error.node : null
    const row =
      node === null ? null : deps.findCluster(cluster)?.clusterView(user)?.poller.clusterState().nodes.get(node)
    if (row?.state === 'offline' || row?.state === 'cut-off')
      throw new AppError('run-blocked', `${row.name} is offline.`, {
        reason: { key: 'node-offline', params: { node: row.name } },
      })
    throw error
  }

  /** Pauses a run whose cluster is not connected. If the cluster returns, the run checks its state there. */
  async function rest(record: RunRecord) {
    if (record.state !== 'running') return
    transition(record, { kind: 'pause', reason: 'pve' })
    await store.save(record)
    await store.note(record.id, unixSeconds(clock), record.user, { step: null, kind: 'state', text: 'paused-pve' })
  }

  /** Readings that the child runs of a batch share, for each user with their own ticket. */
  function sharedOf(parent: number, { cluster, user, actor }: RunOwner): SharedGuests {
    const key = `${parent} ${user}`
    return shared.getOrInsertComputed(key, () =>
      createSharedGuests(() => apiOf({ cluster, user, actor }, parent), clock),
    )
  }

  function apiOf(owner: RunOwner, run: number) {
    const cluster = deps.findCluster(owner.cluster)
    if (!cluster) throw new PveUnreachable('this cluster is no longer connected')
    const auth = deps.authOf(owner, run)
    if (!auth) throw new TicketExpired(`${owner.user} is not signed in`)
    return cluster.api(auth)
  }

  /** Writes a run to the audit log and removes its secrets. */
  async function auditEnd(run: RunRecord, plan: StoredPlan) {
    await wire.end(run, plan)
    // The remainder of a batch needs them. They expire like those of a plan that was never started.
    const batch = run.parent === null ? run : (await store.find(run.cluster, run.parent))?.record
    if (batch?.state !== 'partly') await deps.secrets.sweep(run.input)
  }

  return {
    advance,
    advanceBatch,
    rest,
    auditEnd,
    noteChildStopped: (parent: number) => childStops.get(parent)?.abort(),
    /** Drops the credentials and readings that a run has shared with its child runs. */
    release(root: number) {
      deps.roots.drop(root)
      childStops.delete(root)
      deps.releaseSignIn(root).catch((error: unknown) => deps.log.error({ err: error }, 'a sign-in could not be ended'))
      for (const key of shared.keys()) if (key.startsWith(`${root} `)) shared.delete(key)
    },
    isStopping: () => stopping,
    stop() {
      stopping = true
      watch.stop()
    },
  }
}
