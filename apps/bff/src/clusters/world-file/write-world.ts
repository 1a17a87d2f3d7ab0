import type { NodeRow, WorldFile } from '@steward/contracts'
import type { PveHaRow } from '@steward/diagnostics'
import { parseDisks } from '@steward/pve-format'
import { emptyObservations } from '../../health/problems/observations.ts'
import { ruleInputsOf, newInputCache } from '../../health/problems/rule-inputs.ts'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import { createAnonymizer, type Anonymizer } from './anonymizer.ts'
import { backupLogOf } from './backup-logs.ts'
import { withoutEmptyValues, anonymizeGuest, type WorldEntry } from './guests.ts'
import { keepIfKnown, anonymizeNode } from './nodes.ts'
import { listOmittedData } from './omitted-data.ts'
import { formatRetention, anonymizeStorages } from './storages.ts'
import { anonymizeTask } from './tasks.ts'

/**
 * Writes the cluster, as far as it was read for the overview and the rules, to a file that the demo can load
 * (docs/world-file.md). Only words that are known to be PVE's own are kept; names, addresses and everything that users
 * have written are replaced.
 *
 * @param now Unix seconds.
 */
export function exportAnonymizedWorld(
  source: ReadingsSource,
  now: number,
): { file: WorldFile; names: ReadonlyMap<string, string> } {
  const clusterState = source.clusterState()
  const readings = source.readings()
  const { inputs: store } = source.gathered()
  const names = createAnonymizer(allTextIn(source))
  const nodes = [...clusterState.nodes.values()].toSorted(byName)
  const guests = [...clusterState.guests.values()].toSorted((a, b) => a.vmid - b.vmid)
  const tasks = [...clusterState.tasks.values()].toSorted((a, b) => a.startedAt - b.startedAt)
  const storages = [...clusterState.storages.values()]
  const sections: WorldEntry = {
    cluster: clusterOf(source, names),
    nodes: nodes.map((row) => anonymizeNode(row, { source, readings: store, names, now, guests, storages })),
    storages: anonymizeStorages({ source, names, now }),
    guests: guests.map((row) => anonymizeGuest(row, { readings: store, names, now, tasks, storages })),
    access: {
      pools: [...Map.groupBy(guests, ({ pool }) => pool)].flatMap(([pool, members]) =>
        pool === null ? [] : [{ poolid: names.name('pool', pool), guests: members.map(({ vmid }) => vmid) }],
      ),
      users: (store.users.read.get('*')?.value ?? [])
        .filter(({ userid }) => userid !== 'root@pam')
        .map(({ userid, enable, expire }) => ({
          userid: names.name('user', userid),
          ...(enable === 0 && { enable: false }),
          ...(expire !== undefined && expire > 0 && { expire }),
        })),
    },
    ha: haOf(source, now),
    ceph: cephOf(source),
    jobs: (store.backupJobs.read.get('*')?.value ?? []).map((job) => ({
      id: names.name('job', job.id),
      schedule: scheduleOf(job.schedule),
      storage: names.name('storage', job.storage ?? 'local'),
      enabled: job.enabled !== 0,
      ...(job.all === 1 && { all: true }),
      ...withoutEmptyValues({ vmid: vmidsIn(job.vmid), exclude: vmidsIn(job.exclude) }),
      ...(job.mode !== undefined && /^(snapshot|suspend|stop)$/.test(job.mode) && { mode: job.mode }),
      more: withoutEmptyValues({
        node: job.node === undefined ? null : names.name('node', job.node),
        pool: job.pool === undefined ? null : names.name('pool', job.pool),
        'prune-backups': formatRetention(job['prune-backups']),
        script: job.script === undefined ? null : '/usr/local/bin/backup-hook',
      }),
    })),
    replications: [...store.nodeReplication.read].flatMap(([node, { value }]) =>
      value.flatMap(({ id, guest, target, schedule, disable, last_sync, last_try, fail_count, error }) =>
        guest === undefined || target === undefined
          ? []
          : [
              withoutEmptyValues({
                id: /^\d{3,9}-\d{1,3}$/.test(id) ? id : names.name('job', id),
                guest,
                source: names.name('node', node),
                target: names.name('node', target),
                schedule: schedule !== undefined && /^\*\/\d{1,2}$/.test(schedule) ? schedule : null,
                ...(disable === 1 && { disable: true }),
                fail_count,
                error: error === undefined ? null : 'failed',
                // PVE uses 0 for "never".
                lastSyncAge: last_sync === undefined ? null : now - last_sync,
                lastTryAge: last_try === undefined ? null : now - last_try,
              }),
            ],
      ),
    ),
    tasks: tasks.map((task) => ({
      ...anonymizeTask(task, { names, now }),
      ...backupLogOf(task, source.gathered(), names),
    })),
    cut: cutOf(source, names),
  }
  const world = withoutEmptyValues(sections)
  const release = nodes.find(({ version }) => version !== null)?.version ?? '9.2'
  const all = ruleInputsOf(source, emptyObservations, newInputCache())
  return {
    file: {
      format: 'steward-world',
      version: '1.0',
      pve: /^\d+\.\d+/.exec(release)?.[0] ?? '9.2',
      leftOut: listOmittedData(all),
      world: { ...world, ...goneFrom(source, names, readings.ha ?? []) },
    },
    names: names.table(),
  }
}

const byName = (a: NodeRow, b: NodeRow) => (a.name < b.name ? -1 : 1)

/** Large readings that contain no user-chosen names. */
const nameless = new Set(['nodePackages', 'nodeCertificates', 'nodeServices', 'nodeStatus'])

/** All text that was read, without structure, to compare new names with. */
function allTextIn(source: ReadingsSource): string {
  const gathered = Object.entries(source.gathered().inputs).flatMap(([name, { read }]) =>
    nameless.has(name) ? [] : [...read.values()].map(({ value }) => value),
  )
  const { resources, status, tasks, ha, configNodes, qdevice } = source.readings()
  return JSON.stringify([resources, status, tasks, ha, configNodes, qdevice, gathered])
}

function clusterOf(source: ReadingsSource, names: Anonymizer): WorldEntry | null {
  const row = source.readings().status?.find(({ type }) => type === 'cluster')
  if (!row) return null
  const { quorum } = source.clusterState()
  const host = quorum.qdevice?.host?.replace(/:\d+$/, '')
  return withoutEmptyValues({
    name: names.name('cluster', row.name),
    version: row.version,
    qdevice: quorum.qdevice && {
      host: `${(host && names.address(host)) ?? '192.0.2.9'}:5403`,
      connected: quorum.qdevice.state === 'Connected',
    },
    expected: quorum.expectedLowered ? quorum.present : null,
  })
}

/** Groups of nodes that are on but cannot reach each other, according to their own views. */
function cutOf(source: ReadingsSource, names: Anonymizer): string[][] | null {
  const groups = new Map<string, string[]>()
  for (const { online } of source.clusterState().quorum.views)
    if (online !== null) groups.set(online.toSorted().join(' '), online)
  return groups.size < 2 ? null : [...groups.values()].map((group) => group.map((node) => names.name('node', node)))
}

function haOf(source: ReadingsSource, now: number): WorldEntry | null {
  const rows = source.readings().ha ?? []
  const resources = source.gathered().inputs.haResources.read.get('*')?.value ?? []
  const services = rows.filter(({ type, sid }) => type === 'service' && sid !== undefined)
  const known = new Map(services.map((row) => [row.sid ?? '', row]))
  const sids = new Set(
    [...known.keys(), ...resources.map(({ sid }) => sid)].filter((sid) => /^(vm|ct):\d{3,9}$/.test(sid)),
  )
  if (sids.size === 0) return null
  const master = rows.find(({ type }) => type === 'master')
  const silentFor = master?.timestamp === undefined ? 0 : now - master.timestamp
  return {
    ...(rows.some((row) => row['armed-state'] === 'disarmed') && { disarmed: true }),
    ...(silentFor > 60 && { masterGoneFor: silentFor }),
    resources: [...sids].map((sid) => {
      const resource = resources.find((candidate) => candidate.sid === sid)
      return withoutEmptyValues({
        sid,
        state: word(resource?.state ?? known.get(sid)?.request_state),
        crm: word(known.get(sid)?.crm_state),
        max_restart: resource?.max_restart,
        max_relocate: resource?.max_relocate,
      })
    }),
  }
}
function cephOf(source: ReadingsSource): WorldEntry | null {
  const held = source.gathered().inputs.ceph.read.get('*')?.value
  if (!held || 'error' in held) return null
  const health = keepIfKnown(held.health, ['HEALTH_OK', 'HEALTH_WARN', 'HEALTH_ERR'])
  if (health === null) return null
  const { checks, osds, osdsUp } = held
  return withoutEmptyValues({
    health,
    checks: checks.map(({ name }) => name).filter((name) => /^[A-Z_]{3,40}$/.test(name)),
    osds,
    osdsUp,
  })
}

const word = (text: string | undefined) => (/^[a-z_]{3,20}$/.test(text ?? '') ? text : null)

/** References to missing objects: the simulator refuses such a file unless they are listed. */
function goneFrom(source: ReadingsSource, names: Anonymizer, ha: readonly PveHaRow[]): WorldEntry {
  const { guests, nodes, storages } = source.clusterState()
  const { inputs: readings } = source.gathered()
  const configs = readings.storageConfig.read.get('*')?.value ?? []
  const jobs = readings.backupJobs.read.get('*')?.value ?? []
  const replications = [...readings.nodeReplication.read.values()].flatMap(({ value }) => value)
  const storagesHere = new Set([...configs, ...storages.values()].map(({ storage }) => storage))
  const namedStorages = [
    ...jobs.map(({ storage }) => storage ?? 'local'),
    ...[...readings.guestConfigs.read.values()].flatMap(({ value }) =>
      parseDisks(value.values).flatMap(({ storage }) => storage ?? []),
    ),
  ]
  const namedNodes = [
    ...replications.flatMap(({ target }) => target ?? []),
    ...configs.flatMap((config) => config.nodes?.split(',') ?? []),
  ]
  const namedGuests = [
    ...replications.flatMap(({ guest }) => guest ?? []),
    ...[...ha, ...(readings.haResources.read.get('*')?.value ?? [])].flatMap(({ sid }) =>
      /^(vm|ct):\d+$/.test(sid ?? '') ? [Number(sid?.slice(3))] : [],
    ),
  ]
  const without = <One>(named: readonly One[], isHere: (item: One) => boolean) => [
    ...new Set(named.filter((item) => !isHere(item))),
  ]
  const gone = {
    nodes: without(namedNodes, (node) => nodes.has(node)).map((node) => names.name('node', node)),
    storages: without(namedStorages, (storage) => storagesHere.has(storage)).map((name) => names.name('storage', name)),
    guests: without(namedGuests, (vmid) => guests.has(String(vmid))),
  }
  return Object.values(gone).some((list) => list.length > 0) ? { gone } : {}
}

const vmidsIn = (text: string | undefined) => (text !== undefined && /^[\d,]+$/.test(text) ? text : null)

const calendar = /^([\d\s*:,./-]|mon|tue|wed|thu|fri|sat|sun|minutely|hourly|daily|weekly|monthly|quarterly|yearly)+$/i
const scheduleOf = (text: string | undefined) => (text !== undefined && calendar.test(text) ? text : '02:00')
