import type { RebuildSummary, TranslatableMessage } from '@steward/contracts'
import { addressesInHostsFile, parseVolume, type SavedSettings } from '@steward/pve-format'
import { rootUser } from '../access/model/config.ts'
import { joiningNodeTarget } from '../cluster/join-input.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { savedReader } from '../shared/node/saved-reader.ts'
import { nullIfRefused, type Context, type StoredCheck } from './context.ts'
import { readHaPlans, readNewerReplicas, type HaPlan, type Replica } from './guests/cluster.ts'
import { readHaHolds, type HaHold } from './guests/ha-holds.ts'
import { spaceChecks } from './guests/placement.ts'
import { readGuestPlans, unusedArchives, type GuestPlan } from './guests/read.ts'
import type { RebuildInput } from './input.ts'
import { compareFiles, readLeftovers, type FileDifference } from './leftovers.ts'
import { interfacesAfter, readNetworkPlan, type NetworkPlan } from './network/read.ts'
import { joinInputOf, readRejoin, withAddresses, type Rejoin } from './rejoin.ts'
import { readAccessPlan, type AccessPlan } from './settings/access.ts'
import { readFirewallPlan, type FirewallPlan } from './settings/firewall.ts'
import { readJobPlan, type JobPlan } from './settings/jobs.ts'
import { readSystemPlan, type SystemPlan } from './settings/system.ts'
import { planMounts, readSharedPools, type MountPlan } from './storages/mounts.ts'
import { readStoragePlans, type StoragePlan, type SurveyedStorage } from './storages/read.ts'
import { presenceOf } from './storages/sources.ts'

/** The difference between the saved settings and the node, so a second rebuild does what the first has left. */
export type Work = {
  network: NetworkPlan
  system: SystemPlan
  mounts: MountPlan[]
  storages: StoragePlan[]
  guests: GuestPlan[]
  replicas: Replica[]
  ha: HaPlan[]
  haHolds: HaHold[]
  access: AccessPlan
  jobs: JobPlan
  firewall: FirewallPlan
  todo: TranslatableMessage[]
  files: FileDifference[]
}

export type Readings = {
  saved: Pick<SavedSettings, 'installation' | 'savedAt'> | null
  /** The former address of a member that has yet to join. */
  joinAt: RebuildSummary['joinAt']
  rejoin: Rejoin | null
  checks: StoredCheck[]
  work: Work | null
}

/** An open storage that lacks a volume can be declared lost too: it may be a new disk under the old name. */
function toStoragePlan(
  { volumes: _volumes, seen, ...storage }: SurveyedStorage,
  guests: readonly GuestPlan[],
): StoragePlan {
  const lacksVolumes = guests.some(
    ({ way, volumes }) =>
      way === 'waiting' && volumes.missing.some((volid) => parseVolume(volid)?.storage === storage.id),
  )
  return seen && ['ready', 'found'].includes(storage.state) && lacksVolumes
    ? { ...storage, state: 'incomplete' }
    : storage
}

async function readWork(context: Context): Promise<{ work: Work; checks: StoredCheck[] }> {
  const { saved, report, former } = context
  const network = await readNetworkPlan(context)
  const storages = await readStoragePlans(context)
  const directories = (await former.get('/cluster/mapping/dir').catch(nullIfRefused)) ?? []
  const vnets = context.isMember ? [] : (saved.files['/etc/pve/sdn/vnets.cfg']?.match(/(?<=^vnet: )\S+/gm) ?? [])
  const missingVnets = vnets.filter((name) => !report.files['/etc/pve/sdn/vnets.cfg']?.includes(`vnet: ${name}\n`))
  const missingBridges = [...network.plan.missingBridges, ...missingVnets]
  const around = { storages: storages.plan, missingBridges, directories }
  const found = await readGuestPlans(context, around)
  const firewall = await readFirewallPlan(context, found, network.plan.cards)
  const guests = found.map((guest) =>
    firewall.plan.unprotected.includes(guest.vmid)
      ? { ...guest, obstacles: [...guest.obstacles, say('rebuild.hold-firewall')] }
      : guest,
  )
  const system = await readSystemPlan(context)
  const access = await readAccessPlan(context, guests, storages.plan)
  const jobs = await readJobPlan(context, guests, storages.plan)
  const ha = await readHaPlans(context, guests)
  const holds = await readHaHolds(context, around)
  const sources = planMounts(
    context,
    storages.plan,
    [...guests, ...holds.plan].flatMap((needs) => needs.sources),
  )
  const mounts = await readSharedPools(
    context,
    sources.filter((source) => presenceOf(source, report) === 'attached'),
  )
  const parts = [storages, mounts, network, firewall, access, jobs, holds]
  const ignored = listNames(ha.flatMap(({ name, resume }) => (resume ? [] : name)))
  const todo = [
    ...parts.flatMap((part) => part.todo ?? []),
    ignored !== '' && say('rebuild.todo-ha', { names: ignored }),
    ...(await readLeftovers(context)),
  ]
  const work: Work = {
    network: network.plan,
    system: system.plan,
    mounts: mounts.plan,
    storages: storages.plan.map((storage) => toStoragePlan(storage, guests)),
    guests,
    replicas: await readNewerReplicas(context, guests),
    ha,
    haHolds: holds.plan,
    access: access.plan,
    jobs: jobs.plan,
    firewall: firewall.plan,
    todo: todo.filter((says) => says !== false),
    files: compareFiles(saved, report, sources),
  }
  return { work, checks: parts.flatMap((part) => part.checks ?? []) }
}

async function generalChecks(
  { node, saved, installation, input }: Context,
  { guests, storages }: Work,
): Promise<StoredCheck[]> {
  const version = (await installation.node.version(node)) ?? saved.version
  const days = Math.floor((installation.now() - saved.savedAt) / 86_400)
  const releaseOf = (text: string) => text.split('.').slice(0, 2).join('.')
  const lost = guests.flatMap(({ way, name }) => (way === 'lost' ? name : []))
  const besideBackups = guests.flatMap(({ name, restore, volumes }) => {
    const storage = restore?.storages.find((id) => restore.backup.volid.startsWith(`${id}:`))
    const isNew =
      storage &&
      !Object.values(volumes)
        .flat()
        .some((volid) => volid.startsWith(`${storage}:`))
    return isNew ? name : []
  })
  return listChecks(
    unusedArchives(input.archives, guests).map((volid) =>
      block(`archive-${volid}`, say('rebuild.no-archive', { volid })),
    ),
    releaseOf(version) !== releaseOf(saved.version) &&
      warn('release', say('rebuild.release', { version, former: saved.version })),
    spaceChecks(
      guests.flatMap(({ restore }) => restore ?? []),
      storages,
    ),
    besideBackups.length > 0 &&
      warn('beside-backups', say('rebuild.beside-backups', { names: listNames(besideBackups) })),
    days > 2 && warn('age', say('rebuild.old', { count: days })),
    saved.unread.length > 0 && warn('unread', say('rebuild.unread', { names: listNames(saved.unread) })),
    saved.withoutReport &&
      warn('report', say(saved.withoutReport.lastAt === null ? 'rebuild.no-report' : 'rebuild.old-report')),
    lost.length > 0 && warn('lost', say('rebuild.lost', { names: listNames(lost) })),
  )
}

async function countFormerMembers(saved: SavedSettings): Promise<number> {
  if (!saved.withoutReport) return saved.files['/etc/pve/corosync.conf']?.match(/^\s*node\s*\{/gm)?.length ?? 0
  const status = await savedReader(saved).get('/cluster/status').catch(nullIfRefused)
  return status?.filter(({ type }) => type === 'node').length ?? (saved.clusterName === null ? 0 : Infinity)
}

export async function readRebuild(input: RebuildInput, pve: PveReader): Promise<Readings> {
  const { node } = input
  const readings: Readings = { saved: null, joinAt: null, rejoin: null, checks: [], work: null }
  const refused = (check: StoredCheck): Readings => ({ ...readings, checks: [check] })
  if (pve.user !== rootUser) return refused(block('root', say('rebuild.needs-root')))
  const saved = await pve.node.savedSettings(node)
  if (!saved) return refused(block('saved', say('rebuild.not-saved', { node })))
  readings.saved = { installation: saved.installation, savedAt: saved.savedAt }
  const cluster = await pve.cluster.membership()
  const isJoining = cluster !== null && !cluster.members.some(({ name, online }) => name === node && online)
  if (!cluster) {
    const name = await pve.cluster.ownName()
    if (name !== node) return refused(block('name', say('rebuild.other-name', { node, name: name ?? '?' })))
    // Its guests may be running on the other nodes, from the same shared disks.
    if ((await countFormerMembers(saved)) > 1)
      return refused(block('cluster', say('rebuild.was-member', { node, cluster: saved.clusterName ?? '?' })))
  } else if (!isJoining && !cluster.quorate) return refused(block('quorum', say('check.quorum-lost')))
  let installation = pve
  if (isJoining) {
    readings.joinAt = { address: addressesInHostsFile(saved.files['/etc/hosts'] ?? '', node)[0] ?? '', port: 8006 }
    if (!input.join) return refused(block('join', say('rebuild.needs-join', { node })))
    readings.rejoin = await readRejoin(node, joinInputOf(input.join), pve)
    const { joining, quorate } = readings.rejoin.join
    if (joining?.name !== node || joining.member !== null || !quorate) return readings
    installation = await pve.at({ stranger: joiningNodeTarget(joinInputOf(input.join)) })
  }
  const report = await installation.node.report(node, 'or-earlier')
  const context = {
    input,
    node,
    saved,
    former: savedReader(saved),
    pve,
    installation,
    report,
    isMember: cluster !== null,
    isJoining,
  }
  const { work, checks } = await readWork(context)
  return {
    ...readings,
    rejoin: readings.rejoin && withAddresses(readings.rejoin, interfacesAfter(work.network)),
    checks: listChecks(
      report.isEarlier && warn('earlier', say('rebuild.earlier-report', { node })),
      await generalChecks(context, work),
      checks,
    ),
    work,
  }
}
