import type { PausedFor } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { parseUpid } from '@steward/pve-format'
import {
  hasRunEnded,
  PveUnreachable,
  ReadRefused,
  callTargetOf,
  TicketExpired,
  toWireRequest,
  type Act,
  type GuestNow,
  type ExternalClient,
  type EnginePorts,
  type PveAct,
  type RunRecord,
  type WriteResult,
  type ShellAct,
  type CallTarget,
  isEmergency,
} from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredPlan } from '../../../data/store/tables/stored-run.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { SshAccessService } from '../../../channel/service.ts'
import type { GuestUpdateSourcesOf } from '../../../updates/guests/sources.ts'
import { mayUseSshOn } from '../../../users/access/actor.ts'
import type { DependentsOf } from '../access-dependents.ts'
import { recountBatchResult } from '../batch/batch-end.ts'
import { rootRunId } from '../batch/root-run.ts'
import type { Credentials, RunOwner } from '../credentials.ts'
import type { NewSecrets } from '../new-secrets.ts'
import type { SharedGuests } from '../reader/guest/shared-guests.ts'
import { createReadCache } from '../reader/read-cache.ts'
import { createPveReader } from '../reader/pve-reader.ts'
import { shellReads } from '../reader/shell-reads.ts'
import type { OpenSecrets } from '../secrets.ts'
import { refreshDuringRun } from './refresh-during.ts'
import type { RootTickets } from './root-tickets.ts'
import { sendCall } from './send.ts'
import { createTargetConnector, userConnection, type DirectConnections } from './target-connections.ts'
import type { createTaskWatch } from './task-watch.ts'
import { refusalByScope } from './token-scopes.ts'
import { clockSlackSec, findTaskOfIntent } from './wait-task.ts'
import { responseText, callText, shellText, type WireLog } from './wire-log.ts'
import type { AccessChanges } from '../../../users/access/access-changes.ts'
import type { Sessions } from '../../../users/sessions/sessions.ts'
import { hasLostSecret } from '../../../data/store/sealed-json.ts'
import { createVerifiedConfig } from './verified-config.ts'
import { writtenGuests } from './written-guests.ts'

export type PortDeps = {
  clock: Clock
  store: RunStore
  wire: WireLog
  roots: RootTickets
  directConnections: DirectConnections
  channel: Pick<SshAccessService, 'send' | 'ask' | 'provenNodes'>
  outside: ExternalClient
  saveScreenshot: (cluster: string, mark: string, png: Buffer) => Promise<void>
  guestUpdatesOf: GuestUpdateSourcesOf
  dependentsOf: DependentsOf
  /** Returns false if it has to be called again. A second call after a success changes nothing. */
  moveRecords(cluster: Cluster, from: number, to: number): Promise<boolean>
  newSecrets: NewSecrets
  sessions: Pick<Sessions, 'ofUser'>
  accessChanges: () => AccessChanges
  watch: ReturnType<typeof createTaskWatch>
  findCluster(id: string): Cluster | null
  authOf: Credentials['authOf']
  /** PVE's API for a run's actor. `run` may have a sign-in that was kept for it. */
  apiOf(owner: RunOwner, run: number): PveApi
  sharedOf(parent: number, owner: RunOwner): SharedGuests
  inTurn: EnginePorts['inTurn']
  isStopping(): boolean
  /** Whether another run is using the same subject. */
  isBusy(): boolean
  onEnd(record: RunRecord): Promise<void>
}

type Taken = {
  record: RunRecord
  plan: StoredPlan
  secrets: OpenSecrets
  /** Aborted when another run replaces this one. */
  overtaken: AbortSignal
  /** The connection that reads while the user is not signed in, also to find the state after a failed step. */
  follower: PveApi | null
}

/** Gives the engine its functions for one run: reading, writing, waiting and logging. */
export function createPorts(deps: PortDeps, taken: Taken): EnginePorts {
  const { clock, store } = deps
  const { record, secrets, overtaken } = taken
  const cluster = deps.findCluster(record.cluster)
  if (!cluster) throw new PveUnreachable('this cluster is not connected any more')
  const ways = waysOf(deps, cluster, taken)
  const { proof, pve, seen, verified, endPhase } = readersOf(deps, cluster, { taken, ways })
  function forget() {
    endPhase()
    verified.forget()
  }
  const publishRun = () => deps.findCluster(record.cluster)?.publishRun(record)
  return {
    now: () => unixSeconds(clock),
    monotonic: () => clock.monotonic() / 1000,
    async sleep(ms) {
      forget()
      if (deps.isStopping()) throw new PveUnreachable('Steward is stopping; the run is taken up at its next start')
      await unlessOvertaken(overtaken, clock.sleep(ms, overtaken))
    },
    proof,
    pve,
    ...writtenGuests(cluster, proof),
    forgetReads: endPhase,
    async save(run) {
      endPhase()
      overtaken.throwIfAborted()
      await store.save(run)
      publishRun()
    },
    async note(run, line) {
      await store.note(run.id, unixSeconds(clock), run.user, line)
      // Earlier readings show an intermediate state. Child runs do not trigger a new one, or a large batch would cause
      // one every second.
      if (record.parent === null && (line.text === 'step-done' || line.text === 'step-undone'))
        for (const { vmid, status, qmp } of seen.values())
          cluster.noteGuest({ vmid, status: status === 'running' ? (qmp ?? status) : status })
      if (line.kind === 'state' && line.step !== null) await refreshDuringRun(run, cluster)
      if (line.kind === 'state' && hasRunEnded(run) && line.text === run.state) {
        verified.handOver(run)
        await deps.onEnd(run)
        await recountBatchResult(run, deps)
      }
      publishRun()
    },
    inTurn: (work) => deps.inTurn(() => (endPhase(), work())),
    gate: (run, act) => gateOf(deps, cluster, run, act) ?? (deps.isBusy() ? 'busy' : null),
    send: (run, act) => send(deps, cluster, { run, act, taken, ways }).finally(forget),
    async findTask(intent, known) {
      const api = ways.ofRootTask(intent.act) ?? (await ways.apiAt(callTargetOf(intent.act)))
      // The run before this one may have made the same call a moment earlier. Each clock adds a second of rounding.
      const ofOthers = await store.tasksSince(intent.at - clockSlackSec - 2)
      return findTaskOfIntent(api(), intent, unixSeconds(clock), [...known, ...ofOthers])
    },
    async waitTask(upid, cancelled, at) {
      const asRoot = ways.ofRootTask(actOf(record, upid))
      const api = asRoot ?? (await ways.apiAt(at))
      const place = asRoot ? `root ${record.id}` : at === null ? '' : JSON.stringify(at)
      const wait = deps.watch.wait(`${record.cluster} ${record.user} ${place}`, upid, {
        api,
        cancelled: () => cancelled() || overtaken.aborted,
        offline: () => (at === null ? offlineOf(cluster, record, upid) : null),
      })
      const end = await unlessOvertaken(overtaken, wait).finally(forget)
      const about = parseUpid(upid)?.id
      if (about) cluster.noteWritten(about)
      return end === 'cancelled' ? end : { ...end, words: secrets.hide(end.words) }
    },
  }
}

/** The call that has started this task. */
function actOf({ steps }: RunRecord, upid: string): Act | undefined {
  const step = steps.find((candidate) => candidate.upid === upid || candidate.back?.upid === upid)
  return (step?.back?.intent ?? step?.intent)?.act
}

/** The node of a task if it is offline. A task that sends a guest to another node also needs their connection. */
function offlineOf(cluster: Cluster, record: RunRecord, upid: string): string | null {
  const act = actOf(record, upid)
  const target = act?.kind === 'pve' ? act.parameters['target'] : undefined
  const nodes = cluster.clusterView(record.user)?.poller.clusterState().nodes
  const needed = [parseUpid(upid)?.node, target].filter((name) => typeof name === 'string')
  const lost = new Set(new Set(needed).size > 1 ? ['offline', 'cut-off'] : ['offline'])
  return needed.find((name) => lost.has(nodes?.get(name)?.state ?? '')) ?? null
}

/** Stops waiting for a call once another run has replaced this one, because its result no longer matters. */
async function unlessOvertaken<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  const result = await work
  signal.throwIfAborted()
  return result
}

type Ways = ReturnType<typeof waysOf>

/** The connections and accounts with which PVE is read and changed. */
function waysOf(deps: PortDeps, cluster: Cluster, { record, secrets, follower }: Taken) {
  const tree = rootRunId(record)
  const userApi = () => deps.apiOf(record, tree)
  const isSignedIn = () => deps.authOf(record, tree) !== null
  const own = userConnection(cluster, record.user, () => (follower && !isSignedIn() ? follower : userApi()))
  const reach = createTargetConnector({
    own: userConnection(cluster, record.user, userApi),
    secrets,
    directConnections: deps.directConnections,
    address: record.address,
    into(id) {
      const [there, user] = [deps.findCluster(id), record.elsewhere[id]]
      if (!there || user === undefined) throw new ReadRefused('a cluster that the run uses is no longer connected')
      return userConnection(there, user, () => deps.apiOf({ cluster: id, user, actor: record.actor }, tree))
    },
  })
  const apiAt = async (at: CallTarget | null) => (at ? await reach(at) : own).api
  return {
    own,
    reach,
    apiAt,
    /** PVE shows a task of root@pam only to users who may audit its node, so it is followed with root's ticket. */
    ofRootTask(act: Act | undefined): (() => PveApi) | null {
      const root = act?.kind === 'pve' && act.asRoot && !callTargetOf(act) ? deps.roots.of(tree, record.user) : null
      // A long task outlasts the ticket, which is renewed meanwhile.
      return root && (() => cluster.api(deps.roots.of(tree, record.user) ?? root))
    },
    async forWriting(act: PveAct): Promise<PveApi> {
      const at = callTargetOf(act)
      if (at) return (await apiAt(at))()
      if (!act.asRoot || record.user === 'root@pam') return userApi()
      const root = deps.roots.of(tree, record.user)
      if (!root) throw new TicketExpired('the ticket of root@pam has ended')
      return cluster.api(root)
    },
  }
}

function readersOf(deps: PortDeps, cluster: Cluster, { taken, ways }: { taken: Taken; ways: Ways }) {
  const { record, secrets } = taken
  const { own, reach } = ways
  const { clock, channel, outside, store } = deps
  /** The last reading of each guest. */
  const seen = new Map<number, GuestNow>()
  const cache = createReadCache(clock)
  const verified = createVerifiedConfig(clock, cluster)
  const reader = {
    ...own,
    cache,
    clock,
    reach,
    outside,
    requestAddress: record.address,
    shell: shellReads({ channel, cluster: record.cluster, user: record.user, actor: record.actor }),
    saveScreenshot: (mark: string, png: Buffer) => deps.saveScreenshot(record.cluster, mark, png),
    guestUpdates: deps.guestUpdatesOf(cluster, record),
    dependents: (vmid?: number) => deps.dependentsOf(cluster, record.user, vmid),
    sessions: {
      count: async (user: string) => deps.sessions.ofUser(record.cluster, user).length,
      end: (user: string) => deps.accessChanges().signOut(cluster, user),
    },
    moveRecords: (from: number, to: number) => deps.moveRecords(cluster, from, to),
    promised: () => store.heldGuests(record.cluster),
    hide: secrets.hide,
    onConfig: verified.note,
    onGuest: (guest: GuestNow) => void seen.set(guest.vmid, guest),
  }
  const proof = createPveReader(reader)
  const { parent } = record
  // A guard reads its guest itself: the list that a batch shares can lag ten seconds behind a task.
  const shared = parent === null ? null : { ...deps.sharedOf(parent, record), guest: null }
  return {
    seen,
    verified,
    proof,
    pve: shared ? createPveReader({ ...reader, shared }) : proof,
    endPhase: () => cache.clear(),
  }
}

type Sending = { run: RunRecord; act: Act; taken: Taken; ways: Ways }

async function send(deps: PortDeps, cluster: Cluster, { run, act, taken, ways }: Sending): Promise<WriteResult> {
  const { wire } = deps
  taken.overtaken.throwIfAborted()
  const refusal = refusalByScope(run.actor, act)
  if (refusal !== null) return { kind: 'refused', words: refusal }
  if (hasLostSecret(act))
    return { kind: 'refused', words: 'A secret of this change is no longer stored. Plan it again.' }
  if (act.kind === 'shell') return sendShell(deps, run, act)
  if (act.kind === 'person') return { kind: 'by-hand' }
  const api = await ways.forWriting(act)
  await wire.call(run, callText(act))
  const { status, ...sent } = await sendCall(api, act, taken.secrets, (text) => deps.newSecrets.keep(run, text))
  const guest = /^\S+ \S*?\/nodes\/[^/]+\/(?:qemu|lxc)\/(\d+)/.exec(callText(act))?.[1]
  if (guest !== undefined) cluster.noteWritten(guest)
  const at = callTargetOf(act)
  if (sent.kind !== 'refused' && (!at || 'node' in at))
    await deps
      .accessChanges()
      .afterWrite(cluster, { by: run.user, method: act.method, ...toWireRequest(act, () => '') })
  await wire.answer(run, status, responseText(sent))
  return sent
}

/**
 * Runs a shell command over SSH if the plan said so. If certainly nothing was sent, the user can still run the command
 * by hand.
 */
async function sendShell({ channel, wire }: PortDeps, run: RunRecord, act: ShellAct): Promise<WriteResult> {
  // The plan of an update names a container, which may have been migrated since.
  if (['guest-updates-start', 'guest-applications-start'].includes(act.command.name) && run.viaSsh.length > 0)
    run.viaSsh = [...new Set([...run.viaSsh, act.node])]
  // Another user may have taken over the run since it was planned.
  if (!run.viaSsh.includes(act.node) || !mayUseSshOn(run, act.node)) return { kind: 'by-hand' }
  await wire.call(run, shellText(act))
  const { status, ...sent } = await channel.send(run.cluster, act.node, act.command)
  const message = sent.kind === 'by-hand' ? 'not sent: the channel cannot be used now' : responseText(sent)
  await wire.answer(run, status, message)
  return sent
}

/** The reason why a run must wait before it writes; null if there is none. */
function gateOf(deps: PortDeps, cluster: Cluster, run: RunRecord, act: Act): PausedFor | null {
  const at = callTargetOf(act)
  const there = at && 'cluster' in at ? at.cluster : null
  // The outage comes whether or not changes are paused.
  if ((cluster.freeze && !isEmergency(run)) || (there !== null && deps.findCluster(there)?.freeze)) return 'freeze'
  if (!deps.authOf(run, rootRunId(run))) return 'sign-in'
  if (there !== null && !deps.authOf({ ...run, cluster: there, user: run.elsewhere[there] ?? '' }, rootRunId(run)))
    return 'sign-in'
  if (at && !('node' in at)) return null
  const needsRoot = act.kind === 'pve' && act.asRoot && run.user !== 'root@pam'
  return needsRoot && !deps.roots.of(rootRunId(run), run.user) ? 'root-sign-in' : null
}
