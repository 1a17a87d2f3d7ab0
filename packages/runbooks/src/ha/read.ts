import { parseNetworks, parseProperty, storableSettingsOf } from '@steward/pve-format'
import type { ReadReply } from '@steward/pve-format/api'
import { isHaDisarmed } from '@steward/verdicts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import type { FailoverFacts } from '../reader/failover.ts'
import { oncePerList } from '../resource/rows.ts'
import { say } from '../say.ts'
import { sidOf, splitPveList, type HaCluster, type HaGuest, type Obstacle, type SettingsById } from './cluster.ts'
import { mappingsIn, obstaclesOn, type SharedObjects } from './obstacles.ts'

type Reader = Pick<PveReader, 'get'>

/** null if the cluster has rules instead. A half upgraded one still has groups, so its version does not tell. */
export const readGroups = (pve: Reader): Promise<ReadReply<'/cluster/ha/groups'> | null> =>
  pve.get('/cluster/ha/groups').catch((error: unknown) => {
    if (error instanceof Error && /migrated to rules|not implemented/.test(error.message)) return null
    throw error
  })

export const readRules = async (pve: Reader): Promise<ReadReply<'/cluster/ha/rules'>> =>
  (await readGroups(pve)) ? [] : pve.get('/cluster/ha/rules')

export const ruleErrorsIn = (rules: ReadReply<'/cluster/ha/rules'>): Record<string, string> =>
  Object.fromEntries(
    rules.flatMap(({ rule, errors }) => (errors ? [[rule, Object.values(errors).flat().join('; ')]] : [])),
  )

const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]) => (a < b ? -1 : 1)

/** Sorted, because PVE's order changes with every call, and a plan must not. */
function byId(rows: readonly Readonly<Record<string, unknown>>[], idKey: string): SettingsById {
  const omitted = new RegExp(`^(${idKey}|digest|order|errors)$`)
  const settingsOf = (row: object) =>
    storableSettingsOf(Object.fromEntries(Object.entries(row).toSorted(byKey)), omitted)
  return Object.fromEntries(rows.map((row) => [String(row[idKey]), settingsOf(row)] as const).toSorted(byKey))
}

async function readVnets(pve: Reader): Promise<[string, string[]][]> {
  const [vnets, zones] = await Promise.all([pve.get('/cluster/sdn/vnets'), pve.get('/cluster/sdn/zones')])
  return zones.flatMap(({ zone, nodes }) =>
    vnets.filter((row) => row.zone === zone).map(({ vnet }): [string, string[]] => [vnet, splitPveList(nodes)]),
  )
}

/** Mappings and VNets are only read if a guest uses one. Those that cannot be read count as not checked. */
async function readSharedObjects(
  pve: Reader,
  { guests, syncedJobs, failingJobs }: FailoverFacts,
): Promise<SharedObjects> {
  const configs = guests.map(({ config }) => config ?? {})
  const mappings = [...new Set(configs.flatMap(mappingsIn).map(({ kind }) => kind))].map(async (kind) =>
    (await pve.get(`/cluster/mapping/${kind}`).catch(() => [])).map(
      ({ id, map = [] }) =>
        [`${kind}/${id}`, map.flatMap((line) => parseProperty(line).options['node'] ?? [])] as const,
    ),
  )
  const mayUseVnets = configs.flatMap(parseNetworks).some(({ bridge }) => bridge && !bridge.startsWith('vmbr'))
  const jobs = guests.length === 0 ? [] : await pve.get('/cluster/replication')
  return {
    mappings: new Map((await Promise.all(mappings)).flat()),
    vnets: new Map(mayUseVnets ? await readVnets(pve).catch(() => []) : []),
    replicas: jobs
      .filter((job) => !job.remove_job)
      .map(({ id, guest, target, disable }) => ({
        guest,
        target,
        state: disable || failingJobs.includes(id) ? 'stale' : syncedJobs.includes(id) ? 'current' : 'unconfirmed',
      })),
  }
}

/** Has the guests that HA manages, and those in `more`. */
async function readHaCluster(pve: Reader, facts: FailoverFacts, more: readonly string[]): Promise<HaCluster> {
  const [listed, status, groups] = await Promise.all([
    pve.get('/cluster/ha/resources'),
    pve.get('/cluster/ha/status/current'),
    readGroups(pve),
  ])
  const resources = byId(listed, 'sid')
  const guests = facts.guests.filter((guest) => sidOf(guest) in resources || more.includes(sidOf(guest)))
  const [rules, shared] = await Promise.all([
    groups ? [] : pve.get('/cluster/ha/rules'),
    readSharedObjects(pve, { ...facts, guests }),
  ])
  const services = new Map(status.map((row) => [row.sid, row]))
  const nodes = facts.nodes.toSorted((a, b) => (a.name < b.name ? -1 : 1))
  // Another node takes over from a master that is offline.
  const dead = status.filter(
    (row) => /old timestamp/.test(row.status ?? '') && nodes.some(({ name, online }) => online && name === row.node),
  )
  const deadManagersOf = (name: string): Obstacle[] =>
    dead
      .filter(({ type, node }) => type === 'master' || node === name)
      .map(({ node = name }) => ({ level: 'doubt', says: say('failover.no-manager', { node }) }))
  const described = guests.map(({ config, ...polled }): [string, HaGuest] => {
    const sid = sidOf(polled)
    const { node = polled.node, state = null } = services.get(sid) ?? {}
    const obstacles = nodes
      .filter(({ name }) => name !== node)
      .map(
        (other) =>
          [
            other.name,
            [...obstaclesOn(other, { ...polled, node, config }, shared), ...deadManagersOf(other.name)],
          ] as const,
      )
    return [
      sid,
      { ...polled, sid, node, state, obstacles: Object.fromEntries(obstacles.filter(([, found]) => found.length > 0)) },
    ]
  })
  return {
    nodes: nodes.map(({ storages: _storages, interfaces: _interfaces, ...node }) => node),
    guests: Object.fromEntries(described.toSorted(byKey)),
    resources,
    rules: byId(rules, 'rule'),
    groups: groups && byId(groups, 'group'),
    ruleErrors: ruleErrorsIn(rules),
    isDisarmed: isHaDisarmed(status),
  }
}

/** For a plan. The state and configuration of the guest `sid` are read again, if its node answers. */
export async function readHaForPlan(pve: PveReader, sid = ''): Promise<HaCluster> {
  const facts = await pve.safety.failover()
  const polled = facts.guests.find((guest) => sidOf(guest) === sid)
  const isReachable = polled && facts.nodes.some(({ name, online }) => online && name === polled.node)
  const found = isReachable ? await pve.guest.find(polled.vmid).catch(nullIfUnreadable) : null
  const fresh = found && {
    node: found.node,
    isRunning: found.status === 'running',
    config: await pve.safety.config(found),
  }
  const guests = facts.guests.map((guest) => (guest === polled ? { ...guest, ...fresh } : guest))
  return readHaCluster(pve, { ...facts, guests }, [sid])
}

/** The scope of the list of HA resources that has the guests without HA instead. */
export const unmanagedScope = 'unmanaged'
const maxUnmanaged = 100

export async function readUnmanaged(pve: Reader): Promise<string[]> {
  const [guests, resources] = await Promise.all([
    pve.get('/cluster/resources', { type: 'vm' }),
    pve.get('/cluster/ha/resources'),
  ])
  const managed = new Set(resources.map(({ sid }) => sid))
  return guests
    .flatMap((row) =>
      (row.type === 'qemu' || row.type === 'lxc') && !row.template
        ? sidOf({ kind: row.type, vmid: Number(row.vmid) })
        : [],
    )
    .filter((sid) => !managed.has(sid))
    .slice(0, maxUnmanaged)
}

export const readHaForList = oncePerList(async (context) =>
  readHaCluster(context, context.failover(), context.scope === unmanagedScope ? await readUnmanaged(context) : []),
)
