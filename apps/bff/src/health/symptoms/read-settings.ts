import type { SettingsVersion } from '@steward/contracts'
import { listOf, nodeSettingsOf, readingOf, type SymptomFacts } from '@steward/diagnostics'
import { findTemplateOf, groupRawLxcSettings, parseZfsScan, type ConfigValues } from '@steward/pve-format'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'
import { callOptions, ignoreFailure, tryCall, visibleTopology, type DiagnosisRequest } from './context.ts'

/** What Steward has already read about the guest's node. */
function knownNodeFacts({ inputs, permissions }: DiagnosisRequest, node: string): Partial<SymptomFacts> {
  const may = (privilege: string, path = `/nodes/${node}`) => hasPrivilegeAt(permissions, path, privilege)
  if (!may('Sys.Audit')) return {}
  const cpu = readingOf(inputs.nodeStatus, node)?.cpuinfo
  const events = may('Sys.Syslog') ? readingOf(inputs.nodeJournals, node)?.events : []
  const jobs = may('Sys.Audit', '/') ? listOf(inputs.backupJobs) : []
  return {
    seesNode: true,
    nodeCpu: cpu && { threads: cpu.cpus ?? 0, flags: cpu.flags?.split(' ') ?? [] },
    overheatedAt: events?.flatMap(({ cause, times }) => (cause === 'overheating' ? times : [])),
    backupJobs: jobs.filter((job) => job.enabled !== 0 && (job.node ?? node) === node).map(({ id }) => id),
    scanningPools: readingOf(inputs.nodeZfs, node)?.flatMap(({ name, scan }) => {
      const parsed = parseZfsScan(scan)
      return parsed !== 'never' && parsed?.state === 'running' ? name : []
    }),
  }
}

function templateOf(
  { clusterView: { poller, view }, inputs }: DiagnosisRequest,
  config: ConfigValues,
): SymptomFacts['template'] {
  const templates = [...poller.clusterState().guests.values()]
    .filter((row) => row.template && view.access.row.guests(row))
    .map(({ id, vmid, name }) => ({ vmid, name: name ?? id, values: readingOf(inputs.guestConfigs, id)?.values ?? {} }))
  const template = findTemplateOf(config, templates)
  return template && { name: template.name, config: template.values }
}

/**
 * Takes back the changes since a time. `versions` has the newest first. A change outside Steward is only known to lie
 * between two readings, so there are two results: without such a change, and with it.
 */
export const configsAt = (
  time: number,
  config: ConfigValues,
  versions: readonly Pick<SettingsVersion, 'at' | 'after' | 'changes'>[],
): ConfigValues[] =>
  (['at', 'after'] as const).map((bound) => {
    const lines = new Map(Object.entries(config))
    for (const { key, from } of versions.filter((version) => version[bound] > time).flatMap(({ changes }) => changes))
      if (from === null) lines.delete(key)
      else lines.set(key, from)
    return Object.fromEntries(lines)
  })

/** The facts for the first answer: three quick calls at once, and what Steward knows already. */
export async function readSettings(request: DiagnosisRequest): Promise<SymptomFacts> {
  const { clusterView, inputs, api, permissions, clock, at } = request
  const { guests, nodes } = clusterView.poller.clusterState()
  const unfiltered = guests.get(request.vmid)
  const row = unfiltered && clusterView.view.access.row.guests(unfiltered)
  if (!row) throw new AppError('not-found', `There is no guest ${request.vmid} that you may see.`)
  const { node, vmid, kind } = row
  const answers = isNodeReadable(nodes.get(node))
  const seesNode = answers && hasPrivilegeAt(permissions, `/nodes/${node}`, 'Sys.Audit')
  const [reply, network, dns] = await Promise.all([
    answers ? tryCall(api, `${kind}Config`, { node, vmid, current: true }) : undefined,
    seesNode ? api.call('nodeNetwork', { node }, callOptions).catch(ignoreFailure) : undefined,
    seesNode ? tryCall(api, 'nodeDns', { node }) : undefined,
  ])
  const known = visibleTopology(inputs, clusterView)
  const listed = known.guests.find((other) => other.vmid === vmid)
  // PVE's list of guests lags behind a start, and on a busy node it has no states at all.
  const isInDoubt = answers && (listed?.state === 'unknown' || listed?.isStopped)
  const status = isInDoubt ? await tryCall(api, `${kind}Status`, { node, vmid }) : undefined
  const isRunning = status?.status === 'running'
  const isTooBusy = answers && !reply && !status
  const { lxc = [], ...values } = reply ?? {}
  const config = reply ? { ...values, ...groupRawLxcSettings(lxc) } : (listed?.config ?? {})
  const settings = nodeSettingsOf(network && { interfaces: network.data, changes: network.changes ?? null }, dns)
  return {
    now: unixSeconds(clock),
    at,
    row,
    guest: {
      vmid,
      kind,
      node,
      config,
      name: row.name ?? row.id,
      isHidden: false,
      // Settings that could not be read again may have been repaired since.
      state: reply && listed ? (isRunning ? 'ok' : listed.state) : 'unknown',
      isStopped: !isRunning && !isTooBusy && listed?.isStopped === true,
      addresses: row.addresses.map(({ text }) => text),
    },
    topology: { ...known, nodes: new Map(known.nodes).set(node, { state: answers ? 'ok' : 'unknown', ...settings }) },
    resolvers: listOf(inputs.resolvers),
    problems: request.problems?.filter(({ params }) => params['node'] === node),
    formerConfigs: at === undefined ? undefined : configsAt(at, config, (await request.versions?.()) ?? []),
    template: templateOf(request, config),
    ...knownNodeFacts(request, node),
  }
}
