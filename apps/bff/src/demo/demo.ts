import { setTimeout } from 'node:timers/promises'
import type { DemoInfo, DemoTrouble } from '@steward/contracts'
import { signIn } from '@steward/pve-client'
import { z } from 'zod'
import type { SshAccessService } from '../channel/service.ts'
import type { Actor } from '../users/access/actor.ts'
import type { Runs } from '../wiring/run-services.ts'
import type { Database } from '../data/store/database.ts'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import { AppError } from '../runtime/app-error.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import type { SettingsSaver } from '../rebuild/saved-settings/saver.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import { refreshUserAccess } from '../users/access/permission-refresher.ts'
import type { Sessions } from '../users/sessions/sessions.ts'
import { seedDemoGuestUpdates } from './guest-updates.ts'
import { seedDemoRestoreTests, seedDemoSchedules } from './schedules.ts'
import { seedDemoSettingsHistory } from './settings-history.ts'
import { seedDemoUps } from './power-cut.ts'

const World = z.object({
  scenario: z.string(),
  scenarios: z.array(z.string()).default([]),
  isCluster: z.boolean(),
  withPast: z.boolean().default(false),
  nodes: z.array(
    z.object({
      name: z.string(),
      host: z.string(),
      port: z.number(),
      fingerprint: z.string(),
      sshPort: z.number().nullable().default(null),
    }),
  ),
  proxy: z.object({ host: z.string(), port: z.number(), fingerprint: z.string() }).nullable().default(null),
  accounts: z.array(
    z.object({
      username: z.string(),
      password: z.string(),
      note: z.string(),
      totpSecret: z.string().optional(),
      recoveryCodes: z.array(z.string()).optional(),
    }),
  ),
  readingToken: z.string(),
})
type World = z.infer<typeof World>

/** The simulated world of the demo: its scenario, and how to change it. */
export type Demo = {
  info(): DemoInfo
  /** Whether this is the home lab with its history. */
  hasPast(): boolean
  start(): Promise<void>
  choose(scenario: string): Promise<string>
  /** Breaks something in the home lab, for the visitor to repair. */
  cause(trouble: DemoTrouble): Promise<void>
  /** The address of the simulated node's SSH server. */
  sshAddress(cluster: string, node: string): { host: string; port: number } | null
}

const homeLab = 'home-lab'

/** Imported half an hour ago, with the EFI disk that PVE proposes. */
const unsignedVm = {
  vmid: 150,
  name: 'haos-test',
  node: 'alder',
  age: 1900,
  uptime: 1800,
  config: {
    agent: '1',
    bios: 'ovmf',
    cpu: 'x86-64-v2-AES',
    efidisk0: 'local-lvm:vm-150-disk-1,efitype=4m,pre-enrolled-keys=1,size=4M',
  },
  faults: { boot: { firmware: 'ovmf', unsigned: true } },
}

/** The simulator's events for each trouble. */
const troubles: Readonly<Record<DemoTrouble, readonly object[]>> = {
  'fill-storage': [{ type: 'storage-fill-with-file', storage: 'nas', file: 'old-laptop.raw', percent: 98 }],
  'hang-shutdown': [
    { type: 'guest-set', vmid: 110, state: 'running' },
    {
      type: 'task-start',
      node: 'birch',
      taskType: 'qmshutdown',
      id: '110',
      user: 'lena@pve',
      holdsLock: true,
      age: 70,
      seconds: 3600,
      endsAs: 'VM quit/powerdown failed - got timeout',
    },
  ],
  'fail-disk': [{ type: 'disk-unplug', node: 'cedar', serial: 'WD-WX32D81C9PD4' }],
  // A visitor could not start the network's rollback timer, which needs a shell on a node outside the cluster.
  'lose-boot-disk': [{ type: 'node-reinstall', node: 'cedar', keepNetwork: true }],
  'unplug-node': [{ type: 'node-power-off', node: 'cedar' }],
  'cut-power': [{ type: 'mains-off', endsAfterShutdown: true }],
  'break-guest': [
    { type: 'directory-remove', node: 'cedar', path: '/dev/dri/card1' },
    { type: 'guest-set', vmid: 112, state: 'stopped', config: { dev0: '/dev/dri/card1,gid=44' } },
    { type: 'guest-start', vmid: 112 },
  ],
  'wrong-vlan': [
    { type: 'bridge-vlans-set', node: 'alder', bridge: 'vmbr0', vids: '10 20' },
    { type: 'guest-card-set', vmid: 107, options: { tag: 30 } },
  ],
  'refuse-boot': [{ type: 'guest-add', guest: unsignedVm }],
  'flood-disk': [
    { type: 'guest-set', vmid: 110, state: 'running' },
    {
      type: 'guest-faults-set',
      vmid: 110,
      faults: { episodes: [{ resource: 'disk', demand: 210 * 1024 ** 2, age: 1500 }] },
    },
  ],
}

function elsewhere(cluster: string): never {
  throw new AppError('cluster-unknown', `The home lab's past does not reach into ${cluster}.`)
}

type Deps = {
  registry: ClusterRegistry
  sessions: Sessions
  clock: Clock
  database: Database
  runs: Runs
  channel: SshAccessService
  settingsSaver: Pick<SettingsSaver, 'saveNow'>
  /** Removes the runs and the backup history of a lab that has been reset. */
  forgetPast: (cluster: string) => Promise<void>
  /** Stores the settings that have been read so far, to which the demo's past is attached. */
  saveVersions: () => Promise<void>
}

export function createDemo(
  controlUrl: string,
  { registry, sessions, clock, database, runs, channel, settingsSaver, forgetPast, saveVersions }: Deps,
): Demo {
  let world: World | null = null
  let seeding = Promise.resolve()
  const hasPast = () => world?.scenario === homeLab && world.withPast

  async function send(path: string, body?: unknown): Promise<unknown> {
    const init =
      body === undefined
        ? {}
        : { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    const response = await fetch(`${controlUrl}${path}`, init)
    if (!response.ok) throw new AppError('scenario-unknown', `The simulator refused: ${response.status}`)
    return response.json()
  }
  const ask = async (path: string, body?: unknown): Promise<World> => World.parse(await send(path, body))

  /**
   * The connections that a user would have added: one for a cluster, or one per standalone node. The first is named
   * after the scenario.
   */
  const recordsOf = ({ nodes, proxy, isCluster, readingToken, scenario }: World): StoredConnection[] =>
    (isCluster ? [nodes] : nodes.map((node) => [node])).map((members, index) => {
      const name = index === 0 ? scenario : (members[0]?.name ?? '')
      return {
        id: name,
        name,
        createdAt: unixSeconds(clock),
        reading: 'token',
        token: readingToken,
        madeReader: false,
        endpoints: (proxy ? [{ ...proxy, name: null }] : members).map((node) => ({
          node: node.name,
          host: node.host,
          port: node.port,
          fingerprint: node.fingerprint,
          from: 'cluster' as const,
        })),
      }
    })

  /**
   * Each scenario has its own connections. The simulator accepts the same tickets in all of them, so users stay signed
   * in.
   */
  async function enter(next: World) {
    const scenarios = next.scenarios.length > 0 ? next.scenarios : (world?.scenarios ?? [])
    const records = recordsOf(next)
    const left = registry.all().filter((cluster) => !records.some(({ id }) => id === cluster.record.id))
    for (const record of records) await connect(record)
    for (const cluster of left) {
      await sessions.forgetCluster(cluster.record.id)
      await registry.remove(cluster.record.id)
      await forgetPast(cluster.record.id)
    }
    const entered = { ...next, scenarios }
    world = entered
    // Ignore failures: the demo also works without a history.
    if (hasPast()) seeding = addPast(entered).catch(() => undefined)
  }

  async function addPast(entered: World) {
    for (let tries = 0; tries < 240 && world === entered; tries += 1) {
      await saveVersions()
      if (await seedDemoSettingsHistory(database, homeLab, clock)) {
        registry.find(homeLab)?.publishChange('versions')
        return addSchedules(entered)
      }
      await setTimeout(500, undefined, { ref: false })
    }
  }

  async function addSchedules(entered: World) {
    const root = await signInAsRoot(entered)
    if (!root || world !== entered) return
    await seedDemoSchedules(root, runs)
    if (world === entered) await seedDemoRestoreTests(root, runs)
    if (world === entered) await seedDemoGuestUpdates(root, { runs, channel, nodes: entered.nodes })
  }

  async function signInAsRoot({ accounts }: World): Promise<Actor | null> {
    const user = 'root@pam'
    const cluster = registry.get(homeLab)
    const password = accounts.find(({ username }) => username === user)?.password ?? ''
    const reply = await signIn(cluster.transport, { username: 'root', realm: 'pam', password })
    if (reply.kind !== 'ticket') return null
    const { auth } = reply
    await refreshUserAccess(cluster, user, cluster.api(auth), clock)
    const clusterView = cluster.clusterView(user)
    return clusterView && { kind: 'user', user, auth, cluster, clusterView, address: '127.0.0.1', elsewhere }
  }

  async function connect(record: StoredConnection) {
    if (registry.find(record.id)) {
      await registry.remove(record.id)
      await forgetPast(record.id)
    }
    const cluster = await registry.add(record)
    for (const session of sessions.all()) {
      const holder = [...session.holders.values()].find((held) => held.auth !== null)
      if (!holder?.auth) continue
      session.holders.set(record.id, { ...holder, cluster: record.id })
      // Permissions differ between scenarios and must be read again, or users would see nothing.
      await refreshUserAccess(cluster, holder.user, cluster.api(holder.auth), clock).catch(() => undefined)
    }
  }

  return {
    hasPast,
    info: () => ({
      scenario: world?.scenario ?? '',
      scenarios: world?.scenarios ?? [],
      hasTroubles: hasPast(),
      accounts: (world?.accounts ?? []).map(({ totpSecret, recoveryCodes, ...account }) => ({
        ...account,
        ...(totpSecret === undefined ? {} : { totpSecret }),
        ...(recoveryCodes === undefined ? {} : { recoveryCodes }),
      })),
    }),
    sshAddress(cluster, name) {
      const node = cluster === world?.scenario ? world.nodes.find((candidate) => candidate.name === name) : null
      return node?.sshPort ? { host: node.host, port: node.sshPort } : null
    },
    start: async () => enter(await ask('/state')),
    async cause(trouble) {
      if (world?.scenario !== homeLab) throw new AppError('scenario-unknown', 'Only the home lab has this trouble.')
      if (trouble === 'lose-boot-disk') {
        // The demo may be too young for its schedules, its SSH access and its first daily save.
        await seeding
        await settingsSaver.saveNow(registry.get(homeLab), 'cedar')
      }
      const root = trouble === 'cut-power' ? await signInAsRoot(world) : null
      if (root) await seedDemoUps(root, runs, z.object({ port: z.number() }).parse(await send('/ups')).port)
      for (const event of [...troubles[trouble], { type: 'status-refresh' }]) await send('/event', event)
      registry.find(homeLab)?.wake()
    },
    async choose(scenario) {
      if (!world?.scenarios.includes(scenario))
        throw new AppError('scenario-unknown', `There is no scenario "${scenario}".`)
      const next = await ask('/scenario', { name: scenario })
      await enter(next)
      return next.scenario
    },
  }
}
