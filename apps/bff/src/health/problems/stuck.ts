import type { GuestRow, QuorumStatus, StuckReply } from '@steward/contracts'
import {
  agentEnabled,
  dataDisksOf,
  haHandlingOf,
  findIgnoredShutdown,
  isMissingInput,
  forecastShutdown,
  diagnoseStuckGuest,
  repairsOfStuckGuide,
  type ActiveTask,
  type GuestCurrentStatus,
  type PveHaRow,
  type LockHolder,
  type MissingInput,
  type InputReading,
  type StuckInputs,
  type StuckVerdict,
} from '@steward/diagnostics'
import { PveError, type PveApi } from '@steward/pve-client'
import { commandText } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { hasPrivilegeAt, type AccessFilter, type PermissionMap } from '../../pve/permissions/visibility.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { interpretGuestStatus } from '../../pve/readers/guest-status.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'
import type { Diagnosis } from './diagnosis.ts'

/** The subset of `ClusterView` that is needed here. */
export type StuckView = {
  poller: Pick<ClusterPoller, 'clusterState' | 'readings'>
  view: { access: Pick<AccessFilter, 'row'> }
  diagnosis: Pick<Diagnosis, 'lockSince'>
  status(): { quorum: QuorumStatus }
}
export type StuckRequest = {
  clusterView: StuckView
  api: Pick<PveApi, 'call'>
  permissions: PermissionMap
  vmid: string
  clock: Pick<Clock, 'now' | 'monotonic'>
  /** Asks the guest's node which processes hold the lock file; null if the node cannot be asked. */
  lockHolders?: (guest: GuestRow) => Promise<readonly LockHolder[] | null>
}
const callMs = 9000

/** Verdicts that may hide a process that PVE's API does not show. */
const byApiAlone = new Set<StuckVerdict>(['not-stuck', 'lock-file-held', 'cleanup-after-stop', 'cannot-tell'])

/** Reads the guest's current state with the user's own ticket, and explains why the guest is stuck. */
export async function readStuckDiagnosis({
  clusterView,
  api,
  permissions,
  vmid,
  clock,
  lockHolders,
}: StuckRequest): Promise<StuckReply> {
  const clusterState = clusterView.poller.clusterState()
  const row = clusterState.guests.get(vmid)
  const guest = row ? clusterView.view.access.row.guests(row) : null
  if (!guest) throw new AppError('not-found', `There is no guest ${vmid} that you may see.`)
  const node = clusterState.nodes.get(guest.node) ?? null
  const tasks = [...clusterState.tasks.values()].flatMap((task) => clusterView.view.access.row.tasks(task) ?? [])
  const options = { answerMs: callMs }
  const place = { node: guest.node, vmid: guest.vmid }
  const answers = isNodeReadable(node)
  const attempt = <T>(call: string, read: () => Promise<T>): Promise<InputReading<T> | MissingInput> =>
    answers ? tried(call, read, clock) : Promise.resolve(away(guest.node))
  const readActiveTasks = () =>
    attempt(`GET /nodes/${guest.node}/tasks?source=active`, async () =>
      (await api.call('nodeTasks', { node: guest.node, source: 'active', limit: 500 }, options)).data.map(toActive),
    )
  const [activeTasks, current, config] = await Promise.all([
    readActiveTasks(),
    attempt(`GET …/${guest.kind}/${vmid}/status/current`, () => readCurrent(api, guest, { options, clock })),
    attempt(`GET …/${guest.kind}/${vmid}/config`, async (): Promise<Record<string, string>> =>
      plain((await api.call(guest.kind === 'qemu' ? 'qemuConfig' : 'lxcConfig', place, options)).data),
    ),
  ])
  const wantsAgent =
    guest.kind === 'qemu' &&
    guest.state === 'running' &&
    !isMissingInput(config) &&
    agentEnabled({ values: config.value, pending: [] })
  const agent = wantsAgent
    ? await attempt(`POST …/qemu/${vmid}/agent/ping`, () => ping(api, place, options))
    : ({ reason: 'not-read-yet', message: 'not asked' } as const)
  const names = isMissingInput(config)
    ? []
    : dataDisksOf({ values: config.value, pending: [] }).flatMap((disk) => disk.storage ?? [])
  const inputs: StuckInputs = {
    now: unixSeconds(clock),
    guest,
    node,
    quorum: clusterView.status().quorum,
    ha: haOf(clusterView, guest),
    activeTasks,
    seesAllTasks: hasPrivilegeAt(permissions, `/nodes/${guest.node}`, 'Sys.Audit'),
    current,
    config,
    agent,
    storages: [...clusterState.storages.values()].filter(
      (storage) => storage.node === guest.node && names.includes(storage.storage),
    ),
    recent: tasks.filter((task) => task.subject === vmid),
    elsewhere: tasks.filter((task) => task.state === 'running' && task.node !== guest.node),
    seesElsewhere: hasPrivilegeAt(permissions, '/', 'Sys.Audit'),
    awayNodes: [...clusterState.nodes.values()]
      .filter((candidate) => !reachOf(candidate).isMember && !candidate.ghost)
      .map(({ name }) => name),
    lockSince: clusterView.diagnosis.lockSince(vmid, guest.lock),
    lockHolders: null,
  }
  const seen = diagnoseStuckGuest(inputs)
  const holders = byApiAlone.has(seen.verdict) ? ((await lockHolders?.(guest)) ?? null) : null
  if (holders)
    inputs.lockHolders = {
      value: holders,
      readAt: unixSeconds(clock),
      call: commandText({ name: 'lock-holders', kind: guest.kind, vmid: guest.vmid }),
    }
  // The holder may be a task that has started since the list was read.
  if (holders?.length) inputs.activeTasks = await readActiveTasks()
  const answer = holders ? diagnoseStuckGuest(inputs) : seen
  const ignored = findIgnoredShutdown(guest, inputs.recent)
  const forecast = forecastShutdown({
    ignoredMinutesAgo:
      ignored?.state === 'failed' ? Math.max(1, Math.round((inputs.now - ignored.startedAt) / 60)) : null,
    guest,
    config: isMissingInput(config) ? null : config.value,
    agentAnswers: isMissingInput(agent) ? null : agent.value.answers,
    ha: haHandlingOf(inputs),
    version: node?.version ?? null,
  })
  return {
    checkedAt: inputs.now,
    ...answer,
    repairs: repairsOfStuckGuide(answer.fix, guest.vmid),
    params: { ...answer.params },
    missing: [...answer.missing],
    stations: answer.stations.map((station) => ({ ...station, params: { ...station.params } })),
    forecast: { ...forecast, params: { ...forecast.params } },
  }
}

async function tried<T>(
  call: string,
  read: () => Promise<T>,
  clock: StuckRequest['clock'],
): Promise<InputReading<T> | MissingInput> {
  try {
    return { value: await read(), readAt: unixSeconds(clock), call }
  } catch (error) {
    if (error instanceof PveError && error.kind === 'unauthorized') throw error
    const message = error instanceof PveError ? error.reason : error instanceof Error ? error.message : String(error)
    return { reason: error instanceof PveError && error.kind === 'forbidden' ? 'no-right' : 'read-failed', message }
  }
}

const away = (node: string): MissingInput => ({ reason: 'read-failed', message: `${node} does not answer` })

type PveTask = { upid: string; type: string; id?: string | undefined; user: string; starttime: number }
const toActive = (task: PveTask): ActiveTask => ({
  upid: task.upid,
  type: task.type,
  id: task.id ?? '',
  user: task.user,
  startedAt: task.starttime,
  lastLine: null,
})

type RequestOptions = { options: { answerMs: number }; clock: StuckRequest['clock'] }
async function readCurrent(
  api: StuckRequest['api'],
  guest: GuestRow,
  { options, clock }: RequestOptions,
): Promise<GuestCurrentStatus> {
  const place = { node: guest.node, vmid: guest.vmid }
  if (guest.kind === 'lxc') {
    const { data } = await api.call('lxcStatus', place, options)
    return { status: data.status, qmpstatus: null, qemuAnswers: true, lock: data.lock ?? null }
  }
  const askedAt = clock.monotonic()
  const { data } = await api.call('qemuStatus', place, options)
  return { ...interpretGuestStatus(data, clock.monotonic() - askedAt), lock: data.lock ?? null }
}

async function ping(api: StuckRequest['api'], place: { node: string; vmid: number }, options: { answerMs: number }) {
  try {
    await api.call('agentPing', place, options)
    return { answers: true, message: null }
  } catch (error) {
    if (error instanceof PveError && error.kind === 'failed') return { answers: false, message: error.reason }
    throw error
  }
}

const plain = (config: Record<string, unknown>) =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, value]) => (typeof value === 'string' ? [[key, value]] : [])),
  )

function haOf(clusterView: StuckView, guest: GuestRow): StuckInputs['ha'] {
  const { ha } = clusterView.poller.readings()
  if (ha === null) return { reason: 'read-failed', message: 'the HA status could not be read' }
  const sid = `${guest.kind === 'qemu' ? 'vm' : 'ct'}:${guest.vmid}`
  const service: PveHaRow | undefined = ha.find((row) => row.type === 'service' && row.id === `service:${sid}`)
  return {
    service: service ?? null,
    manager: ha.find((row) => row.type === 'lrm' && row.id === `lrm:${service?.node ?? guest.node}`) ?? null,
  }
}
