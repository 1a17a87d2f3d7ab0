import {
  isLoopback,
  isDataDisk,
  isSettingEnabled,
  normalizeAddress,
  parseDisks,
  parseStartup,
  type ConfigValues,
} from '@steward/pve-format'
import type { GuestService } from '@steward/verdicts/dependencies'
import { canOverrule, isOwnTask, isWaitingTask } from '../../guest/power/waiting-tasks.ts'
import type { LiveTask, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable, PveUnreachable } from '../../reader/errors.ts'
import { readShutdownPolicy } from '../../shared/node/shutdown-policy.ts'
import { listGuests, nullIfFailed, type ListedGuest } from './observe.ts'
import type { GuestRef, OnlineNode, Readings, RunningGuest } from './readings.ts'

/** PVE's own default (pve-manager: PVE/API2/Nodes.pm, stopall). */
export const defaultTimeoutSec = 180
/** Reading hundreds of configurations would take minutes. */
const maxFreshConfigs = 50

type Configs = ReadonlyMap<number, ConfigValues>

export async function readBeforeShutdown(pve: PveReader, { skipsSilentNodes = false } = {}): Promise<Readings> {
  const all = await pve.cluster.nodes({ fresh: true })
  const members = all.flatMap(({ name, isMember }) => (isMember ? name : [])).toSorted()
  const answers = await Promise.all(members.map(async (name) => !skipsSilentNodes || (await isAnswering(name, pve))))
  const names = members.filter((_, at) => answers[at])
  if (names.length === 0) throw new PveUnreachable('no node answers')
  const [status, quorate, { ha, managed }, { ceph, monitors }, storages] = await Promise.all([
    pve.get('/cluster/status'),
    pve.cluster.quorate(),
    readHa(pve),
    readCeph(names, pve),
    pve.get('/storage'),
  ])
  const entry = status.find(({ local }) => local)?.name
  const nodes = await Promise.all(
    names.map(async (name) => ({
      ...(await readNode(name, name === entry, pve)),
      hasMonitor: monitors.includes(name),
    })),
  )
  const listed = (await Promise.all(names.map((name) => listGuests(name, pve)))).flat()
  const guests = listed.toSorted((a, b) => a.vmid - b.vmid)
  const shared = storages.filter(({ shared: isShared }) => isShared).map(({ storage }) => storage)
  const configs = await readConfigs(guests, pve)
  const running = await readRunning(guests, { managed, shared, configs, pve })
  const hasNasGuest = running.some(({ serves }) => serves.some(({ service }) => service === 'nas'))
  return {
    name: status.find(({ type }) => type === 'cluster')?.name ?? names[0] ?? '',
    quorate,
    nodes,
    offline: all.flatMap(({ name }) => (names.includes(name) ? [] : name)).toSorted(),
    running,
    // Armed HA starts nothing at boot that is requested to be stopped, and may move it before the flag is set again.
    held: await readHeld(
      ha?.state === 'fixed' ? guests.filter(({ vmid }) => !managed.has(vmid)) : guests,
      configs,
      pve,
    ),
    restoresHeld: true,
    resumed: readResumed(guests, configs),
    ha,
    ceph,
    self: { ...pve.self, needs: await readOwnNeeds(names, pve) },
    outsideStorages: hasNasGuest
      ? []
      : storages.flatMap(({ storage, type, disable }) => (!disable && /^(nfs|cifs|iscsi)$/.test(type) ? storage : [])),
  }
}

const isAnswering = async (name: string, pve: PveReader): Promise<boolean> =>
  (await pve.node.uptime(name).catch(nullIfFailed)) !== null

async function readNode(name: string, isEntry: boolean, pve: PveReader): Promise<Omit<OnlineNode, 'hasMonitor'>> {
  const direct = await (await pve.at({ node: name })).node.uptime(name)
  const uptime = direct ?? (await pve.node.uptime(name))
  if (uptime === null) throw new PveUnreachable(`${name} does not answer`, { node: name })
  const at = pve.now()
  const config = await pve.get('/nodes/{node}/config', { node: name }).catch(nullIfUnreadable)
  const mac = /(?:[\da-f]{2}:){5}[\da-f]{2}/i.exec(config?.wakeonlan ?? '')?.[0] ?? null
  return { name, boot: { uptime, at }, route: direct !== null ? 'own' : isEntry ? 'entry' : 'proxied', mac }
}

async function readHa(pve: PveReader): Promise<{ ha: Readings['ha']; managed: ReadonlySet<number> }> {
  const rows = await pve.get('/cluster/ha/status/current')
  const managed = new Set(
    rows.flatMap(({ type, sid, request_state: wanted }) =>
      type === 'service' && sid && wanted !== 'ignored' ? Number(sid.split(':')[1]) : [],
    ),
  )
  const fencing = rows.find(({ type }) => type === 'fencing')
  // The manager keeps its watchdog for a while after the last resource was removed.
  if (managed.size === 0 && fencing?.['armed-state'] !== 'armed') return { ha: null, managed }
  const isDisarmed = fencing?.['armed-state']?.startsWith('disarm')
  const state = !fencing ? 'fixed' : !isDisarmed ? 'armed' : fencing.resource_mode === 'ignore' ? 'ignore' : 'freeze'
  return { ha: { state, policy: await readShutdownPolicy(pve) }, managed }
}

async function readCeph(
  online: readonly string[],
  pve: PveReader,
): Promise<{ ceph: Readings['ceph']; monitors: readonly string[] }> {
  const daemons = await pve.safety.cephDaemons()
  if (daemons?.length === 0) return { ceph: 'none', monitors: [] }
  const monitors = online.filter((name) => daemons?.some(({ kind, node }) => kind === 'mon' && node === name))
  const [via] = monitors
  const now = via === undefined ? null : await pve.safety.ceph(via)
  if (via === undefined || now === null || now === 'none') return { ceph: 'unknown', monitors }
  const isPinned = online.some((name) => !daemons?.some(({ node }) => node === name))
  return { ceph: { via, isPinned, noout: now.noout }, monitors }
}

const refOf = ({ vmid, kind, node, name }: GuestRef): GuestRef => ({ vmid, kind, node, name })

/** Users set start at boot and the order just before a shutdown, so the polled configurations are only a fallback. */
async function readConfigs(guests: readonly GuestRef[], pve: PveReader): Promise<Configs> {
  const configs = new Map(pve.safety.knownConfigs().map(({ vmid, values }) => [vmid, values]))
  const perNode = Map.groupBy(guests.length <= maxFreshConfigs ? guests : [], ({ node }) => node)
  await Promise.all(
    [...perNode.values()].map(async (own) => {
      for (const guest of own) {
        const config = await pve.guest.config(guest).catch(nullIfFailed)
        // A node that has stopped answering must not cost a timeout for each of its guests.
        if (!config) return
        configs.set(guest.vmid, config.values)
      }
    }),
  )
  return configs
}

type Known = { managed: ReadonlySet<number>; shared: readonly string[]; configs: Configs; pve: PveReader }

async function readRunning(
  guests: readonly ListedGuest[],
  { managed, shared, configs, pve }: Known,
): Promise<RunningGuest[]> {
  const running = guests.filter(({ isRunning }) => isRunning)
  const durations = await readShutdownDurations(running, pve)
  const nodes = [...new Set(running.map(({ node }) => node))]
  const tasks = await Promise.all(nodes.map((node) => pve.node.activeTasks(node).catch(nullIfFailed)))
  const found: RunningGuest[] = []
  for (const guest of running) {
    const { vmid } = guest
    // Steward's own configuration decides whether anything comes back.
    const values = (vmid !== pve.self.vmid && configs.get(vmid)) || (await pve.guest.config(guest)).values
    const { order, down } = parseStartup(values['startup'])
    const disks = parseDisks(values).filter(isDataDisk)
    const webPage = pve.guestUpdate.workingWebPage(vmid)
    found.push({
      ...refOf(guest),
      lock: guest.lock,
      ...(await readObstacle({ ...guest, isHa: managed.has(vmid) }, tasks[nodes.indexOf(guest.node)], pve)),
      isHa: managed.has(vmid),
      startsAtBoot: isSettingEnabled(values, 'onboot'),
      order: order === undefined ? null : Number(order),
      timeoutSec: Number(down ?? defaultTimeoutSec),
      lastShutdownSec: durations.get(vmid) ?? null,
      storages: shared.filter((id) => disks.some(({ storage }) => storage === id)),
      ...(webPage !== null && { webPage }),
      serves: pve.safety.dependents(vmid).map(({ service, vmids }) => ({ service, vmids })),
    })
  }
  return found
}

/** What keeps `stopall` from shutting the guest down. `active`: the tasks of its node, if they could be read. */
async function readObstacle(
  guest: ListedGuest & { isHa: boolean },
  active: readonly LiveTask[] | null | undefined,
  pve: PveReader,
): Promise<Pick<RunningGuest, 'hang' | 'isLockLeftOver'>> {
  const own = active?.filter(({ id, type }) => id === String(guest.vmid) && !/proxy|shell/.test(type)) ?? []
  if (guest.lock !== null) {
    const isBackedUp = guest.lock === 'backup' && active?.some(({ type }) => type === 'vzdump')
    return active && own.length === 0 && !isBackedUp ? { isLockLeftOver: true } : {}
  }
  const tasks = own.filter(isWaitingTask).toSorted((a, b) => a.startedAt - b.startedAt)
  if (tasks.length === 0) return {}
  const mayEnd = pve.may(`/nodes/${guest.node}`, 'Sys.Modify') || tasks.every((task) => isOwnTask(task, pve))
  return {
    hang: { tasks, endedBy: !mayEnd ? null : (await canOverrule(tasks, guest, pve)) ? 'overrule' : 'stop-task' },
  }
}

function readResumed(guests: readonly ListedGuest[], configs: Configs): GuestRef[] {
  return guests
    .filter(({ vmid, lock }) => lock === 'suspended' && isSettingEnabled(configs.get(vmid) ?? {}, 'onboot'))
    .map(refOf)
}

async function readShutdownDurations(guests: readonly GuestRef[], pve: PveReader): Promise<Map<number, number>> {
  const lists = await Promise.all(
    [...Map.groupBy(guests, ({ node, kind }) => `${node} ${kind}`).values()].flatMap(([first]) =>
      first
        ? pve
            .get('/nodes/{node}/tasks', {
              node: first.node,
              typefilter: first.kind === 'qemu' ? 'qmshutdown' : 'vzshutdown',
              limit: 500,
            })
            .catch(nullIfUnreadable)
        : [],
    ),
  )
  return new Map(
    lists
      .flatMap((tasks) => tasks ?? [])
      .toSorted((a, b) => a.starttime - b.starttime)
      .flatMap(({ id, status, starttime, endtime }) =>
        status === 'OK' && endtime !== undefined ? [[Number(id), endtime - starttime] as const] : [],
      ),
  )
}

/** PVE refuses to edit a locked guest, such as a hibernated one. */
async function readHeld(guests: readonly ListedGuest[], configs: Configs, pve: PveReader): Promise<GuestRef[]> {
  const held: GuestRef[] = []
  for (const guest of guests.filter(({ isRunning, lock }) => !isRunning && lock === null)) {
    const known = configs.get(guest.vmid)
    if (known && !isSettingEnabled(known, 'onboot')) continue
    if (isSettingEnabled((await pve.guest.config(guest)).values, 'onboot')) held.push(refOf(guest))
  }
  return held
}

/** Steward needs DNS for a node that it calls by name, and a router for one outside its own subnets. */
async function readOwnNeeds(nodes: readonly string[], pve: PveReader): Promise<GuestService[]> {
  const needs = new Set<GuestService>()
  for (const host of (await Promise.all(nodes.map((node) => pve.node.endpoints(node)))).flat()) {
    if (isLoopback(host)) continue
    if (!normalizeAddress(host)) needs.add('dns').add('gateway')
    else if (!(await pve.guest.isInOwnSubnet(host))) needs.add('gateway')
  }
  return [...needs].toSorted()
}
