import type { StuckReply } from '@steward/contracts'
import { readStuckDiagnosis, type StuckView } from '../../../apps/bff/src/health/problems/stuck.ts'
import { fullAccess } from '../../../apps/bff/src/pve/permissions/visibility.ts'
import type { CallName, PveApi } from '@steward/pve-client'
import { pveCalls, PveError } from '@steward/pve-client'
import type { ClusterObservation } from './world.ts'
import type { Recording } from '@steward/pve-recordings'
import { dataOf, pathParamsOf, recordingOf, errorStatusOf } from './recordings.ts'

export type StuckQuery = {
  vmid: string
  /** The names of the recordings that answer the calls. Other calls fail. */
  answers: readonly string[]
  /** Answers that were not recorded at this moment. The test explains why PVE would have given them. */
  inferred?: Partial<Record<CallName, unknown>>
  /** The HA status if the story has none. It is empty on a node without HA. */
  ha?: StuckHa
  /** The user's permissions in the format of `/access/permissions`; by default all. */
  rights?: Record<string, Record<string, number>>
  /** The current time in Unix seconds; by default the time of the observation. */
  now?: number
}

type StuckHa = NonNullable<ClusterObservation['readings']['ha']>

export const auditPermissions = { '/': { 'Sys.Audit': 1, 'VM.Audit': 1 } }

/** The server's answer to "Why is it stuck?", with its calls answered from recordings. */
export async function diagnoseStuckFromRecordings(look: ClusterObservation, query: StuckQuery): Promise<StuckReply> {
  const clock = replayClock(look, query)
  return readStuckDiagnosis({
    clusterView: clusterViewOf(look, query),
    api: replayApi(look, query, clock),
    permissions: query.rights ?? auditPermissions,
    vmid: query.vmid,
    clock,
  })
}

/** A clock that advances by the time that each recorded answer took. */
export function replayClock(look: ClusterObservation, query: StuckQuery) {
  let nowMs = (query.now ?? look.now) * 1000
  return {
    now: () => nowMs,
    monotonic: () => nowMs,
    sleep: (ms: number) => Promise.resolve(void (nowMs += ms)),
  }
}

/** Answers calls from recordings. Other calls fail. */
export function replayApi(
  look: ClusterObservation,
  query: StuckQuery,
  clock: ReturnType<typeof replayClock>,
): Pick<PveApi, 'call'> {
  const recordings = query.answers.map(recordingOf)
  return {
    // The schemas of the calls check each answer.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    call: (async (name: CallName, args: Record<string, string | number> = {}) => {
      const inferred = query.inferred?.[name]
      if (inferred !== undefined) return { data: pveCalls[name].reply.parse(inferred), via: '', ms: 0 }
      const recording = recordings.find((candidate) => isAnswer(name, args, candidate))
      if (!recording) throw unread(name)
      await clock.sleep(recording.elapsed)
      const refusal = errorStatusOf(recording)
      if (refusal !== null) throw refused(name, recording)
      return {
        data: dataOf(name, recording),
        ms: recording.elapsed,
        via: look.clusterState.guests.get(query.vmid)?.node ?? '',
      }
    }) as unknown as PveApi['call'],
  }
}

export function clusterViewOf(look: ClusterObservation, query: StuckQuery): StuckView {
  const guest = look.clusterState.guests.get(query.vmid)
  return {
    poller: {
      clusterState: () => look.clusterState,
      readings: () => ({ ...look.readings, ha: query.ha ?? look.readings.ha }),
    },
    view: { access: fullAccess },
    status: () => look.cluster,
    diagnosis: {
      lockSince: (_, lock) =>
        guest === undefined || lock === null ? null : (look.observed.lockSince.get(`${guest.id}:${lock}`) ?? null),
    },
  }
}

function isAnswer(name: CallName, args: Record<string, string | number>, recording: Recording): boolean {
  const place = pathParamsOf(name, recording)
  if (place === null || (name === 'agentPing') !== (recording.method === 'POST')) return false
  return place.every((part) => Object.values(args).some((value) => String(value) === part))
}

const unread = (call: CallName) =>
  new PveError({ kind: 'node-unreachable', status: 595, reason: 'not recorded', call, path: '' })

const refused = (call: CallName, { status, reason, path }: Recording) =>
  new PveError({
    kind: status === 403 ? 'forbidden' : status !== undefined && status >= 595 ? 'node-unreachable' : 'failed',
    status: status ?? null,
    reason,
    call,
    path,
  })
