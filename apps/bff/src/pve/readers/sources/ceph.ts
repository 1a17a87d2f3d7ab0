import type { CephFailure, CephStatus } from '@steward/diagnostics'
import { PveError, type CallReply } from '@steward/pve-client'
import { clusterWideKey } from '../reading-store.ts'
import type { RoundContext, PollTarget } from '../scheduler/round.ts'
import { readableNodes } from './pvestatd.ts'

/** PVE reports an error if Ceph was never installed or never set up. Neither is a problem. */
const isAbsent = (error: unknown) =>
  error instanceof PveError && /binary not installed|configuration not initialized/.test(error.reason)

/** PVE gives up on Ceph after five seconds (librados2-perl: PVE/RADOS.pm). */
const isUnanswered = (error: unknown): error is PveError =>
  error instanceof PveError && error.status === 500 && /got timeout|rados_connect failed/.test(error.reason)

const absentForSec = 600
const retryAfterSec = 15
/** Checks that can end within seconds, unlike most. */
const passing = /^(OSD_DOWN|MON_DOWN|PG_AVAILABILITY|SLOW_OPS)$/

/** Where there was no Ceph a moment ago, it is looked for less often. One in trouble is asked more often. */
export function cephPollTargets({ gathered, nowSec }: Pick<RoundContext, 'gathered' | 'nowSec'>): PollTarget[] {
  const known = gathered.inputs.ceph.read.get(clusterWideKey)
  if (known?.value && ('error' in known.value || known.value.checks.some(({ name }) => passing.test(name))))
    return [{ id: clusterWideKey, due: String(Math.floor(nowSec() / retryAfterSec)) }]
  return known?.value === null && nowSec() - known.readAt < absentForSec ? [] : [{ id: clusterWideKey }]
}

export async function readCeph(_: string, context: RoundContext): Promise<CephStatus | CephFailure | null> {
  const status = await askUntilFound(context)
  if (!status || 'error' in status) return status
  const { health, osdmap } = status
  return {
    health: health.status,
    checks: Object.entries(health.checks ?? {}).flatMap(([name, { severity, summary, muted }]) =>
      muted ? [] : [{ name, severity, message: summary?.message ?? '' }],
    ),
    osds: osdmap?.num_osds ?? null,
    osdsUp: osdmap?.num_up_osds ?? null,
  }
}

/** The cluster's call runs on the node that answers, which may be one without Ceph (pve-manager: PVE/Ceph/Tools.pm). */
async function askUntilFound(context: RoundContext): Promise<CallReply<'cephStatus'> | CephFailure | null> {
  const { api, signal, clusterState } = context
  const isUsed = [...clusterState.storages.values()].some(({ kind }) => kind === 'rbd' || kind === 'cephfs')
  const calls = [
    () => api.call('clusterCephStatus', {}, { signal }),
    ...(isUsed ? readableNodes(context) : []).map((node) => () => api.call('cephStatus', { node }, { signal })),
  ]
  for (const call of calls) {
    try {
      return (await call()).data
    } catch (error) {
      if (isUnanswered(error)) return { error: error.reason }
      if (!isAbsent(error)) throw error
    }
  }
  return null
}
