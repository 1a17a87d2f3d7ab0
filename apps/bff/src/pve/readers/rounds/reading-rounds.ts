import { isDeepStrictEqual } from 'node:util'
import { disksOf, stoppedServiceSeverity, type GuestConfig } from '@steward/diagnostics'
import { pveCalls, PveError, type CallName } from '@steward/pve-client'
import type { ClusterState } from '@steward/cluster-state'
import { journalTargets, readNodeJournal } from '../../journal/reading.ts'
import { interpretGuestStatus } from '../guest-status.ts'
import {
  readingNames,
  readingDefinitions,
  intervalsOf,
  type ReadingOptions,
  type ReadingName,
  type ReadingScope,
  type ReadingValues,
} from '../reading-definitions.ts'
import { recordMissingReading, recordReading, clusterWideKey, RetrySoonError } from '../reading-store.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import { toPollTargets, type PollingRound, type RoundContext, type PollTarget } from '../scheduler/round.ts'
import { readAgent, reasonToAskAgain } from '../sources/agent.ts'
import { attachmentTargets, readLosses } from '../sources/attachments.ts'
import { readCeph, cephPollTargets } from '../sources/ceph.ts'
import { diskLayoutTargets, readDiskLayout } from '../sources/disk-layout.ts'
import { smartPollTargets, readDisks } from '../sources/disks.ts'
import { readClusterOptions, readNodeNetwork } from '../sources/filtered-settings.ts'
import {
  datacenterFirewallTargets,
  guestFirewallTargets,
  readFirewall,
  readGuestFirewall,
} from '../sources/firewall.ts'
import { readNodeTime } from '../sources/node-time.ts'
import { isNodeReadable } from '../sources/node-views.ts'
import {
  readableNodes,
  readPvestatd,
  pvestatdCalls,
  pvestatdSilenceSec,
  stalledPvestatdTargets,
  pvestatdLastWroteAt,
} from '../sources/pvestatd.ts'
import { qemuVersionTargets, readReplacedQemu } from '../sources/qemu-version.ts'
import { readZfs } from '../sources/zfs.ts'
import { storageConfigTargets, thinPoolTargets, zfsPoolTargets } from '../storages/evidence.ts'
import { readBrokenBackups, backupServerTargets } from '../../../backups/readers/broken-backups.ts'
import { readNewestBackups, backupStorageTargets } from '../../../backups/readers/newest-backups.ts'
import { readRemovedStorages, unlistedStorageTargets } from './removed-storages.ts'

type Reading<Name extends ReadingName> = Pick<PollingRound, 'explainsFaults'> & {
  /** Defaults to every node, guest or storage in the reading's scope. */
  targets?: (context: RoundContext) => readonly PollTarget[]
  read?: (id: string, context: RoundContext) => Promise<ReadingValues[Name]>
  /** The calls as they are shown to users; by default the call in the table. */
  source?: (id: string) => string
}
type FromCall = {
  [Name in ReadingName]: (typeof readingDefinitions)[Name] extends { call: CallName } ? Name : never
}[ReadingName]
/** Readings without a call in the table must say how they are read. */
type Readings = { [Name in FromCall]?: Reading<Name> } & {
  [Name in Exclude<ReadingName, FromCall | 'guestConfigs'>]: Required<Pick<Reading<Name>, 'read' | 'source'>> &
    Reading<Name>
}

const readings: Readings = {
  storageConfig: { targets: storageConfigTargets },
  goneStorages: {
    targets: unlistedStorageTargets,
    source: () => 'GET /nodes/…/storage/…/content',
    read: readRemovedStorages,
  },
  ceph: { targets: cephPollTargets, source: () => 'GET /cluster/ceph/status', read: readCeph },
  runningGhosts: {
    targets: whileRemoved,
    source: () => 'GET /cluster/status (removed nodes)',
    read: readRemovedNodes,
  },
  vnets: { source: () => 'GET /cluster/sdn/vnets', read: readVnets },
  nodeTime: { source: ofNode('time'), read: readNodeTime },
  nodeServices: { targets: nodesForServices, explainsFaults: true },
  nodeReplication: { targets: nodesWithQuorum },
  pvestatd: {
    targets: stalledPvestatdTargets,
    source: () => pvestatdCalls,
    read: readPvestatd,
  },
  nodeJournals: { targets: journalTargets, explainsFaults: true, source: ofNode('journal'), read: readNodeJournal },
  nodeQemu: { targets: qemuVersionTargets, source: ofNode('qemu/…/status/current'), read: readReplacedQemu },
  nodeAttachments: { targets: attachmentTargets, source: (node) => `SSH ${node}: attachments`, read: readLosses },
  nodeThinPools: { targets: thinPoolTargets },
  nodeZfs: { targets: zfsPoolTargets, source: ofNode('disks/zfs'), read: readZfs },
  nodeNetwork: { targets: nodesForNetwork, source: ofNode('network'), read: readNodeNetwork },
  users: { read: async (_, { api, signal }) => (await api.call('users', { full: true }, { signal })).data },
  clusterOptions: { read: (_, context) => readClusterOptions(context) },
  nodeDisks: { targets: smartPollTargets, source: ofNode('disks/list'), read: readDisks },
  nodeLayout: { targets: diskLayoutTargets, source: ofNode('disks/list'), read: readDiskLayout },
  snapshots: { source: (id) => `GET /nodes/…/${id}/snapshot`, read: readSnapshots },
  firewall: {
    targets: datacenterFirewallTargets,
    explainsFaults: true,
    source: () => 'GET /cluster/firewall',
    read: (_, context) => readFirewall('datacenter', context),
  },
  nodeFirewalls: { source: ofNode('firewall'), read: (node, context) => readFirewall(`node/${node}`, context) },
  guestFirewalls: {
    targets: guestFirewallTargets,
    explainsFaults: true,
    source: (id) => `GET /nodes/…/${id}/firewall`,
    read: readGuestFirewall,
  },
  qemuAnswers: {
    targets: ({ clusterState }) => toPollTargets(possiblyFrozenVms(clusterState)),
    source: (id) => `GET /nodes/…/qemu/${id}/status/current`,
    read: readQemuAnswers,
  },
  cloudInit: {
    targets: (context) =>
      toPollTargets(machinesWith(context, (config) => disksOf(config).some(({ role }) => role === 'cloudinit'))),
    source: (id) => `GET /nodes/…/qemu/${id}/cloudinit`,
    async read(id, { api, signal, clusterState }) {
      const guest = clusterState.guests.get(id)
      if (!guest) return []
      return (await api.call('qemuCloudinit', { node: guest.node, vmid: guest.vmid }, { signal })).data
    },
  },
  brokenBackups: {
    targets: backupServerTargets,
    source: (storage) => `GET /nodes/…/storage/${storage}/content`,
    read: readBrokenBackups,
  },
  newestBackups: {
    targets: backupStorageTargets,
    source: (id) => `GET /nodes/…/storage/${id.split('/').at(-1)}/content`,
    read: readNewestBackups,
  },
  agents: { targets: agentsToAsk, source: (id) => `POST /nodes/…/qemu/${id}/agent/ping`, read: readAgent },
}

const followed = new Set<ReadingName | undefined>(
  Object.values<ReadingOptions>(readingDefinitions).map(({ follows }) => follows),
)

function readingRound<Name extends ReadingName>(name: Name, reading: Reading<Name>): PollingRound {
  const definition: ReadingOptions & { call?: CallName } = readingDefinitions[name]
  const {
    targets = targetsPer(definition.per),
    read = readCall<Name>(definition),
    source = sourceOf(definition),
  } = reading
  return {
    id: name,
    section: 'diagnosis',
    everySec: intervalsOf(definition),
    refusedRetryMs: forbiddenRetryMs * 15,
    ...(definition.slow && { slow: definition.slow }),
    ...(definition.urgent && { urgent: definition.urgent }),
    ...(definition.last && { last: definition.last }),
    ...(definition.early && { early: definition.early }),
    ...(reading.explainsFaults && { explainsFaults: true }),
    targets: (context) =>
      targets(context).map((target) => {
        const changes = definition.follows && context.gathered.readingChanges.get(`${definition.follows}/${target.id}`)
        return changes ? { ...target, due: `${target.due ?? ''} after change ${changes}` } : target
      }),
    async read({ id }, context) {
      const readingSet = context.gathered.inputs[name]
      try {
        const value = await read(id, context)
        const before = followed.has(name) ? readingSet.read.get(id) : undefined
        const { readingChanges } = context.gathered
        if (before && !isDeepStrictEqual(before.value, value))
          readingChanges.set(`${name}/${id}`, (readingChanges.get(`${name}/${id}`) ?? 0) + 1)
        recordReading(readingSet, id, { value, readAt: context.nowSec(), call: source(id) })
      } catch (error) {
        recordMissingReading(readingSet, id, error)
        throw error
      }
    },
  }
}

const targetsPer =
  (per: ReadingScope) =>
  (context: RoundContext): PollTarget[] =>
    toPollTargets(
      per === 'cluster'
        ? [clusterWideKey]
        : per === 'node'
          ? readableNodes(context)
          : guestsOn(context).map(({ id }) => id),
    )

type Called = { call?: CallName }

const readCall =
  <Name extends ReadingName>({ call }: Called) =>
  async (id: string, { api, signal }: RoundContext): Promise<ReadingValues[Name]> => {
    if (call === undefined) throw new Error('this reading has no call of its own')
    const { data } = await api.call(call, id === clusterWideKey ? {} : { node: id }, { signal })
    // Safe cast: the table's type checks that the call's reply matches the reading's value.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return data as ReadingValues[Name]
  }

const sourceOf =
  ({ call }: Called) =>
  (id: string) =>
    call === undefined ? '' : `GET ${pveCalls[call].path.replace('{node}', id)}`

function ofNode(path: string) {
  return (node: string) => `GET /nodes/${node}/${path}`
}

/** pvestatd writes every 10 s, so after two missed updates it may have stopped. */
const doubtAfterSec = 20

/**
 * A dead service is checked every 20 s until it runs. A node that has fallen silent or lost the others is checked once
 * more at once.
 */
function nodesForServices(context: RoundContext): PollTarget[] {
  const members = [...context.clusterState.nodes.values()].filter(({ ghost }) => !ghost).length
  return readableNodes(context).map((node) => {
    const services = context.gathered.inputs.nodeServices.read.get(node)?.value
    const row = context.clusterState.nodes.get(node)
    const stopped = services?.flatMap((service) => stoppedServiceSeverity(service, members) ?? []) ?? []
    const fault = (row?.state === 'cut-off' || stopped.includes('critical')) && ({ hasFault: true } as const)
    if (stopped.length > 0) return { id: node, due: `down ${Math.floor(context.nowSec() / 20)}`, ...fault }
    if (row?.state === 'cut-off') return { id: node, due: `cut off ${row.downSince}`, ...fault }
    const isSilent = pvestatdLastWroteAt(node, context) > 0 && pvestatdSilenceSec(node, context) >= doubtAfterSec
    return isSilent ? { id: node, due: 'silent' } : { id: node }
  })
}

/** Without quorum, PVE waits ten seconds for a lock before it refuses to list them, which looks like a node that hangs. */
function nodesWithQuorum(context: RoundContext): PollTarget[] {
  const { state, views } = context.clusterState.quorum
  const isCutOff = (node: string) => views.some((view) => view.node === node && view.quorate === false)
  return state === 'lost' ? [] : toPollTargets(readableNodes(context).filter((node) => !isCutOff(node)))
}

/** Read at once after the network was reloaded: then its changes are no longer pending. */
function nodesForNetwork(context: RoundContext): PollTarget[] {
  const reloads = [...context.clusterState.tasks.values()].filter(
    ({ type, subject }) => type === 'srvreload' && subject === 'networking',
  )
  return readableNodes(context).map((node) => {
    // A node that has rolled its network back, or has booted, did so without a task.
    const returnedAt = context.clusterState.memory.presence.get(node)?.since ?? 0
    const last = Math.max(returnedAt, ...reloads.flatMap((task) => (task.node === node ? (task.endedAt ?? 0) : [])))
    return last === 0 ? { id: node } : { id: node, due: `reloaded ${last}` }
  })
}

/** A removed node that is switched on may start guests that run elsewhere, so every 5 s Steward checks whether it is on. */
function whileRemoved({ removed, nowSec }: RoundContext): PollTarget[] {
  return removed.length === 0
    ? [{ id: clusterWideKey }]
    : [{ id: clusterWideKey, due: String(Math.floor(nowSec() / 5)) }]
}

function agentsToAsk(context: RoundContext): PollTarget[] {
  const { gathered, nowSec } = context
  return guestsOn(context)
    .filter(({ id, kind, state, startedAt, frozen, unknown }) => {
      const uptime = nowSec() - (startedAt ?? nowSec())
      const isRunning = state === 'running' && !frozen && unknown === null
      return kind === 'qemu' && isRunning && gathered.agentEnabled.has(id) && uptime > 300
    })
    .map(({ id, startedAt }) => {
      const last = gathered.inputs.agents.read.get(id)
      const due =
        last && last.readAt < (startedAt ?? 0) ? `started ${startedAt}` : reasonToAskAgain(last?.value, nowSec())
      return due === null ? { id } : { id, due }
    })
}

const guestsOn = ({ clusterState }: Pick<RoundContext, 'clusterState'>) =>
  [...clusterState.guests.values()].filter((guest) => isNodeReadable(clusterState.nodes.get(guest.node)))

async function readSnapshots(id: string, { api, signal, clusterState }: RoundContext) {
  const guest = clusterState.guests.get(id)
  if (!guest) return []
  const call = guest.kind === 'qemu' ? 'qemuSnapshots' : 'lxcSnapshots'
  const { data } = await api.call(call, { node: guest.node, vmid: guest.vmid }, { signal })
  return data.filter((snapshot) => snapshot.name !== 'current')
}

const loadedNodeMs = 1_500

async function readQemuAnswers(id: string, { api, signal, clusterState }: RoundContext) {
  const guest = clusterState.guests.get(id)
  if (!guest) return true
  const { data, ms } = await api.call('qemuStatus', { node: guest.node, vmid: guest.vmid }, { signal })
  if (interpretGuestStatus(data, ms).qemuAnswers) return true
  // On a loaded node, every call is late, and a healthy QEMU misses PVE's time limit too.
  const control = await api.call('nodeVersion', { node: guest.node }, { signal })
  if (control.ms >= loadedNodeMs) throw new RetrySoonError(`${guest.node} is too slow to tell whether QEMU answers`)
  return false
}

/**
 * A QEMU that does not respond reports no disk metrics, and pvestatd then reports that it has never read or written
 * (qemu-server: src/PVE/QemuServer.pm vmstatus). A frozen QEMU is asked until it answers.
 */
export const possiblyFrozenVms = (clusterState: ClusterState) =>
  guestsOn({ clusterState })
    .filter(({ id, kind, state, unknown }) => {
      if (kind !== 'qemu' || state !== 'running' || unknown !== null) return false
      const motion = clusterState.memory.guests.get(id)
      return motion !== undefined && motion.uptime > 60 && motion.counters.diskRead + motion.counters.diskWrite === 0
    })
    .map(({ id }) => id)

/** Running VMs whose configuration was read and fits. */
const machinesWith = (context: RoundContext, fits: (config: GuestConfig) => boolean) =>
  guestsOn(context)
    .filter((guest) => guest.kind === 'qemu' && guest.state === 'running')
    .map((guest) => guest.id)
    .filter((id) => {
      const config = configOf(context, id)
      return config !== null && fits(config)
    })

const configOf = ({ gathered }: RoundContext, id: string): GuestConfig | null =>
  gathered.inputs.guestConfigs.read.get(id)?.value ?? null
/** Removed nodes that are on and still count members of this cluster as theirs. */
async function readRemovedNodes(_: string, context: RoundContext): Promise<string[]> {
  const { api, signal, clusterState, removed, reaches } = context
  const pending = removed.map(async (node) => {
    if (!(await reaches(node, 'connects'))) return []
    const reply = await api.call('clusterStatus', {}, { signal, via: node, evenIfPaused: true }).catch(() => null)
    const claims = reply?.data.some((row) => row.type === 'node' && clusterState.nodes.get(row.name)?.ghost === false)
    return claims ? [node] : []
  })
  return (await Promise.all(pending)).flat()
}

/** PVE 8.0 and older have this call only with an additional package. */
async function readVnets(_: string, { api, signal }: RoundContext) {
  try {
    return (await api.call('sdnVnets', {}, { signal })).data
  } catch (error) {
    if (error instanceof PveError && error.kind === 'not-in-this-version') return []
    throw error
  }
}

/** One poller round per reading. Together they are reported as the section "diagnosis". */
export const readingRounds: readonly PollingRound[] = readingNames.flatMap((name) =>
  // These also serve the lists of guests and nodes, and have their own rounds.
  name === 'guestConfigs' || name === 'nodeStatus' ? [] : readingRound(name, readings[name] ?? {}),
)
