import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import type { Ceph } from '../world/ceph.ts'
import { hasMonitorMajority, cephViewOf, type CephView } from '../world/ceph-view.ts'

type Row = Record<string, unknown>

const placementGroups = 129

/**
 * Every Ceph call runs on the node that receives it, including those under /cluster (pve-manager: PVE/Ceph/Tools.pm).
 */
function connect({ world, node }: ApiCall): [Ceph, CephView] {
  const ceph = world.cephCluster
  if (!ceph?.installedOn.includes(node.name)) throw serverError('binary not installed: /usr/bin/ceph-mon')
  const view = cephViewOf(world, ceph, node)
  if (!hasMonitorMajority(ceph, view.quorum.length)) throw serverError('got timeout')
  return [ceph, view]
}

/** A command that the manager serves waits in vain without one. */
function askManager({ managers: running }: CephView, command: string): void {
  if (running.length === 0) throw serverError(`error with '${command}': got timeout`)
}

function checksOf(
  ceph: Ceph,
  { down, quorum, degradedHosts, managers: running }: CephView,
): Map<string, [string, string]> {
  const checks = new Map<string, [severity: string, message: string]>()
  const warn = (name: string, message: string) => checks.set(name, ['HEALTH_WARN', message])
  const missing = ceph.monitors.length - quorum.length
  if (missing > 0) warn('MON_DOWN', `${missing}/${ceph.monitors.length} mons down, quorum ${quorum.join(',')}`)
  if (running.length === 0) warn('MGR_DOWN', 'no active mgr')
  if (down.length > 0) warn('OSD_DOWN', `${down.length} osds down`)
  const hostsDown = [...Map.groupBy(ceph.osds, ({ node }) => node).values()].filter((osds) =>
    osds.every((osd) => down.includes(osd)),
  )
  if (hostsDown.length > 0) warn('OSD_HOST_DOWN', `${hostsDown.length} host (${hostsDown.flat().length} osds) down`)
  if (degradedHosts.size > 0) warn('PG_DEGRADED', `Degraded data redundancy: ${placementGroups} pgs degraded`)
  if (isInactive(down)) warn('PG_AVAILABILITY', `Reduced data availability: ${placementGroups} pgs inactive`)
  if (ceph.flags.size > 0) warn('OSDMAP_FLAGS', `${[...ceph.flags].join(',')} flag(s) set`)
  for (const [name, message] of ceph.checks)
    checks.set(name, [
      ceph.health === 'HEALTH_OK' ? 'HEALTH_WARN' : ceph.health,
      message === '' ? (checks.get(name)?.[1] ?? '') : message,
    ])
  return checks
}

const isInactive = (down: CephView['down']): boolean => new Set(down.map(({ node }) => node)).size > 1

function stateOfGroups({ down, degradedHosts }: CephView): string {
  if (isInactive(down)) return 'undersized+degraded+peered'
  if (down.length > 0) return 'active+undersized+degraded'
  return degradedHosts.size > 0 ? 'active+recovering+degraded' : 'active+clean'
}

/** The part of `ceph status` that clients read. */
function status(call: ApiCall): Row {
  const [ceph, view] = connect(call)
  const checks = [...checksOf(ceph, view)]
  const fails = checks.some(([name]) => !ceph.muted.has(name))
  const osds = ceph.osds.length
  return {
    health: {
      status: ceph.health === 'HEALTH_OK' && fails ? 'HEALTH_WARN' : ceph.health,
      checks: Object.fromEntries(
        checks.map(([name, [severity, message]]) => [
          name,
          { severity, summary: { message, count: 1 }, muted: ceph.muted.has(name) },
        ]),
      ),
      mutes: [...ceph.muted].map((code) => ({ code, sticky: false })),
    },
    mgrmap: { available: view.managers.length > 0 },
    quorum_names: view.quorum,
    monmap: { mons: ceph.monitors.map((name, rank) => ({ name, rank })) },
    osdmap: { num_osds: osds, num_up_osds: osds - view.down.length, num_in_osds: osds },
    pgmap: { num_pgs: placementGroups, pgs_by_state: [{ state_name: stateOfGroups(view), count: placementGroups }] },
  }
}

/** The CRUSH tree. A bucket has a negative id (pve-manager: PVE/API2/Ceph/OSD.pm, index). */
function osdTree(call: ApiCall): Row {
  const [ceph, view] = connect(call)
  askManager(view, 'osd df')
  const hosts = [...Map.groupBy(ceph.osds, ({ node }) => node)].map(([host, osds], index) => ({
    id: String(-3 - 2 * index),
    name: host,
    type: 'host',
    leaf: 0,
    children: osds.map((osd) => ({
      id: String(osd.id),
      name: `osd.${osd.id}`,
      type: 'osd',
      host,
      status: view.down.includes(osd) ? 'down' : 'up',
      in: 1,
      leaf: 1,
    })),
  }))
  return {
    root: { leaf: 0, children: [{ id: '-1', name: 'default', type: 'root', leaf: 0, children: hosts }] },
    flags: [...ceph.flags, 'sortbitwise', 'recovery_deletes', 'purged_snapdirs', 'pglog_hardlimit'].join(','),
  }
}

function monitors(call: ApiCall): Row[] {
  const [ceph, { quorum }] = connect(call)
  return ceph.monitors.map((name, rank) => ({
    name,
    host: name,
    rank,
    addr: `${call.world.nodes.get(name)?.ip ?? ''}:6789/0`,
    service: true,
    direxists: true,
    ...(quorum.includes(name) ? { quorum: 1, state: 'running' } : { state: 'stopped' }),
  }))
}

/** Lists Ceph's metadata servers. The first running one serves the file system. */
function metadataServers(call: ApiCall): Row[] {
  const [ceph] = connect(call)
  const running = ceph.metadataServers.filter((name) => call.world.nodes.get(name)?.power === 'on')
  const stateOf = (name: string) =>
    name === running[0] ? 'up:active' : running.includes(name) ? 'up:standby' : 'stopped'
  return ceph.metadataServers.map((name) => ({ name, host: name, state: stateOf(name) }))
}

function managers(call: ApiCall): Row[] {
  const [ceph, { managers: running }] = connect(call)
  const stateOf = (name: string) => (name === running[0] ? 'active' : running.includes(name) ? 'standby' : 'stopped')
  return ceph.managers.map((name) => ({ name, host: name, state: stateOf(name) }))
}

/** The buckets and the rule of the CRUSH map, as `crushtool` prints them. */
function crushMap(call: ApiCall): string {
  const [ceph] = connect(call)
  const block = (head: string, lines: readonly string[]) =>
    `${head} {\n${lines.map((line) => `\t${line}\n`).join('')}}\n`
  const hosts = [...Map.groupBy(ceph.osds, ({ node }) => node)]
  const choice = ceph.failureDomain === 'host' ? 'chooseleaf firstn 0 type host' : 'choose firstn 0 type osd'
  return [
    ...hosts.map(([host, osds]) =>
      block(
        `host ${host}`,
        osds.map(({ id }) => `item osd.${id} weight 1.00000`),
      ),
    ),
    block(
      'root default',
      hosts.map(([host, osds]) => `item ${host} weight ${osds.length}.00000`),
    ),
    block('rule replicated_rule', ['id 0', 'type replicated', 'step take default', `step ${choice}`, 'step emit']),
  ].join('')
}

function pools(call: ApiCall): Row[] {
  connect(call)
  return [
    {
      pool: 1,
      pool_name: 'vm',
      type: 'replicated',
      size: 3,
      min_size: 2,
      crush_rule: 0,
      crush_rule_name: 'replicated_rule',
    },
  ]
}

/** `pveceph init` keeps the host bits of a network. */
function configFile(call: ApiCall): string {
  connect(call)
  return `[global]\n\tcluster_network = ${call.node.ip}/24\n\tpublic_network = ${call.node.ip}/24\n`
}

/** Ceph's `ok-to-stop`, for one daemon at a time (pve-manager: PVE/API2/Ceph.pm, cmd_safety). */
function safety(call: ApiCall): Row {
  const [ceph, view] = connect(call)
  const { quorum, degradedHosts } = view
  const [service, id] = [call.needed('service'), call.needed('id')]
  if (service === 'mds' && call.text('action') === 'destroy')
    throw serverError('Service does not support this action: mds: destroy')
  if (service === 'mds')
    return metadataServers(call).some(({ name, state }) => name !== id && state !== 'stopped')
      ? { safe: true }
      : { safe: false, status: 'no standby could take over' }
  if (service === 'mon')
    return hasMonitorMajority(ceph, quorum.filter((name) => name !== id).length)
      ? { safe: true, status: 'quorum should be preserved' }
      : { safe: false, status: `not enough monitors would be available after stopping mons [${id}]` }
  askManager(view, call.text('action') === 'destroy' ? 'osd safe-to-destroy' : 'osd ok-to-stop')
  const osd = ceph.osds.find((candidate) => [String(candidate.id), `osd.${candidate.id}`].includes(id))
  if (!osd) return { safe: true }
  if (call.text('action') === 'destroy')
    return { safe: false, status: `OSD(s) ${osd.id} have ${placementGroups} pgs currently mapped to them.` }
  return [...degradedHosts].every((host) => host === osd.node)
    ? { safe: true }
    : {
        safe: false,
        status: `unsafe to stop osd(s) at this time (${placementGroups} PGs are or would become offline)`,
      }
}

function setFlag(call: ApiCall): null {
  const [{ flags }] = connect(call)
  if (call.flag('value')) flags.add(call.needed('flag'))
  else flags.delete(call.needed('flag'))
  return null
}

export const cephHandlers: Handlers = {
  'GET /cluster/ceph/status': status,
  'GET /cluster/ceph/flags/{flag}': (call) => (connect(call)[0].flags.has(call.needed('flag')) ? 1 : 0),
  'PUT /cluster/ceph/flags/{flag}': setFlag,
  'GET /nodes/{node}/ceph/status': status,
  'GET /nodes/{node}/ceph/osd': osdTree,
  'GET /nodes/{node}/ceph/crush': crushMap,
  'GET /nodes/{node}/ceph/pool': pools,
  'GET /nodes/{node}/ceph/mon': monitors,
  'GET /nodes/{node}/ceph/mgr': managers,
  'GET /nodes/{node}/ceph/cfg/raw': configFile,
  'GET /nodes/{node}/ceph/mds': metadataServers,
  'GET /nodes/{node}/ceph/cmd-safety': safety,
}
