import { PveError, type CallReply, type PveApi } from '@steward/pve-client'
import type { CephDaemon, CephNow, SafetyReader } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import { nullIfCallFails, type ReaderContext } from './reader-context.ts'

/** Whether the error means that Ceph was never installed on the node, or never set up. */
const isAbsent = (error: unknown): boolean =>
  error instanceof PveError && /binary not installed|configuration not (?:initialized|enabled)/.test(error.reason)

export function cephReads({
  api,
  clusterView,
  clusterState,
}: ReaderContext): Pick<SafetyReader, 'ceph' | 'cephDaemons' | 'cephMayStop'> {
  // The user may lack the permission to ask.
  const wasAbsentAtLastPoll = () => clusterView().poller.gathered().inputs.ceph.read.get(clusterWideKey)?.value === null
  return {
    async ceph(node) {
      const now = await readCeph(api(), node, [...clusterState().nodes.keys()]).catch(nullIfCallFails)
      return now ?? (wasAbsentAtLastPoll() ? 'none' : null)
    },
    async cephDaemons() {
      const { nodes } = clusterState()
      const online = [...nodes.values()].filter((row) => reachOf(row).isMember)
      let absent = 0
      // Only a node that has Ceph installed can answer.
      for (const { name } of online) {
        const daemons = await readDaemons(api(), name, [...nodes.keys()]).catch((error: unknown) =>
          isAbsent(error) ? ('none' as const) : nullIfCallFails(error),
        )
        if (daemons === 'none') absent += 1
        else if (daemons) return daemons
      }
      return (absent > 0 && absent === online.length) || wasAbsentAtLastPoll() ? [] : null
    },
    async cephMayStop(node, { osds, monitors, metadataServers = [] }) {
      const daemons = [
        ...monitors.map((id) => ({ service: 'mon' as const, id })),
        ...metadataServers.map((id) => ({ service: 'mds' as const, id })),
        // Last, because only these need a manager.
        ...osds.map((id) => ({ service: 'osd' as const, id: String(id) })),
      ]
      for (const daemon of daemons) {
        const reply = await api()
          .call('cephSafety', { node, ...daemon, action: 'stop' })
          .catch(nullIfCallFails)
        if (!reply) return null
        const { safe, status = '' } = reply.data
        if (!safe) return { reason: `${daemon.service}.${daemon.id}: ${status}`.trim() }
      }
      return { reason: null }
    },
  }
}

async function readDaemons(api: PveApi, node: string, nodes: readonly string[]): Promise<CephDaemon[]> {
  const named = (
    kind: CephDaemon['kind'],
    rows: readonly { name: string; host?: string | undefined }[],
  ): CephDaemon[] => rows.map(({ name, host = name }) => ({ kind, id: name, node: host }))
  const { osds } = await readOsds(api, node, (await api.call('cephStatus', { node })).data)
  return [
    ...osds.map(({ id, host }): CephDaemon => ({
      kind: 'osd',
      id: String(id),
      node: nodeOfBucket(host ?? '', nodes) ?? null,
    })),
    ...named('mds', (await api.call('cephMetadataServers', { node })).data),
    ...named('mgr', (await api.call('cephManagers', { node })).data),
    ...named('mon', (await api.call('cephMonitors', { node })).data),
  ]
}

/**
 * PVE's list of OSDs needs a manager, and a cluster has only one by default. Without it, the monitors still know the
 * flags and where the OSDs are, but not which ones are up, so all count as up.
 */
async function readOsds(api: PveApi, node: string, status: CallReply<'cephStatus'>): Promise<CallReply<'cephOsds'>> {
  if (status.mgrmap?.available !== 0) return (await api.call('cephOsds', { node })).data
  const { osds } = (await api.call('cephCrushMap', { node })).data
  return {
    osds: osds.map((osd) => ({ ...osd, isUp: true, isIn: true })),
    flags: status.health.checks?.['OSDMAP_FLAGS']?.summary?.message.split(' ')[0]?.split(',') ?? [],
  }
}

async function readCeph(api: PveApi, node: string, nodes: readonly string[]): Promise<CephNow | 'none' | null> {
  const status = await api.call('cephStatus', { node }).catch((error: unknown) => {
    if (isAbsent(error)) return null
    throw error
  })
  if (status === null) return 'none'
  const { osds, flags } = await readOsds(api, node, status.data)
  const up = osds.flatMap(({ id, host, isUp }) => (isUp ? [{ id, host: nodeOfBucket(host ?? '', nodes) }] : []))
  // An OSD that belongs to no known node may be on this one.
  if (up.some(({ host }) => host === undefined)) return null
  const monitors = (await api.call('cephMonitors', { node })).data.filter(({ quorum }) => quorum === 1)
  const servers = (await api.call('cephMetadataServers', { node })).data.filter(({ state }) => state?.startsWith('up:'))
  return {
    osds: up.flatMap(({ id, host }) => (host === node ? [id] : [])),
    monitors: monitors.flatMap(({ name, host = name }) => (host === node ? [name] : [])),
    metadataServers: servers.flatMap(({ name, host = name }) => (host === node ? [name] : [])),
    hosts: [...new Set([...up, ...monitors].flatMap(({ host }) => host ?? []))].toSorted(),
    degraded: countDegraded(status.data),
    noout: flags.includes('noout'),
    errors: errorsIn(status.data.health),
  }
}

/** The states of placement groups come from the manager, and lag some seconds behind an OSD that has gone down. */
function countDegraded({ mgrmap, osdmap, pgmap }: CallReply<'cephStatus'>): number {
  const groups = (pgmap?.pgs_by_state ?? []).filter(
    ({ state_name }) => mgrmap?.available === 0 || isDegraded(state_name),
  )
  const lacksOsd = (osdmap?.num_up_osds ?? 0) < (osdmap?.num_in_osds ?? 0)
  return Math.max(
    Number(lacksOsd),
    groups.reduce((sum, { count }) => sum + count, 0),
  )
}

/** Ceph stops all writes to a full pool or OSD, although it may only call that a warning. */
function errorsIn({ status, checks = {} }: CallReply<'cephStatus'>['health']): string | null {
  const grave = Object.entries(checks).filter(
    ([name, { severity, muted }]) => !muted && (severity === 'HEALTH_ERR' || /^(?:POOL|OSD)_FULL$/.test(name)),
  )
  if (grave.length > 0) return grave.map(([name, { summary }]) => summary?.message || name).join('; ')
  return status === 'HEALTH_ERR' ? status : null
}

/** PVE reports the name of an OSD's CRUSH bucket, such as `pve1` or `pve1-ssd`. */
const nodeOfBucket = (bucket: string, nodes: readonly string[]): string | undefined =>
  nodes.toSorted((a, b) => b.length - a.length).find((name) => bucket === name || bucket.startsWith(`${name}-`))

/**
 * Whether a placement group's state is degraded. Scrubbing, and moving data that has all its replicas, do not count.
 */
function isDegraded(state: string): boolean {
  const flags = state.split('+')
  return !flags.includes('active') || flags.includes('degraded') || flags.includes('undersized')
}
