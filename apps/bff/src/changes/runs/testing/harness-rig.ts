import { randomUUID } from 'node:crypto'
import {
  type RawCall,
  createApi,
  createTransport,
  readPath,
  signIn,
  type PveApi,
  type PveAuth,
  type PveTransport,
} from '@steward/pve-client'
import type { SavedSettings } from '@steward/pve-format'
import {
  batchRunbookId,
  findRunbook,
  reportSpace,
  commandInput,
  dispatcherArguments,
  runbooks,
  type Json,
  type Runbook,
  type ShellCommand,
  type PveReader,
} from '@steward/runbooks'
import type { SimulatedNode, Simulator, SimulatorInfo } from '@steward/testing/start-simulator'
import type { SecretStore } from '../../../data/store/tables/secrets.ts'
import { createWebClient } from '../../../runtime/web-client.ts'
import { createUserAccess } from '../../../clusters/user-access.ts'
import type { ReadingsSource } from '../../../pve/readers/cluster-poller.ts'
import { readClusterOnce } from '../../../pve/readers/read-once.ts'
import { readSettings } from '../../../rebuild/saved-settings/read-settings.ts'
import { systemClock, unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { PermissionMap } from '../../../pve/permissions/visibility.ts'
import { storeApplications, type StoredApplication } from '../../../updates/applications/testing/stored.ts'
import { makeKeyPair } from '../../../channel/keys.ts'
import { fetchHostKey, runOverSsh, type SshResult } from '../../../channel/ssh.ts'
import { recordsInMemory } from '../../../updates/guests/testing/records-in-memory.ts'
import { createTargetConnector, createDirectConnections } from '../execute/target-connections.ts'
import { createPveReader } from '../reader/pve-reader.ts'
import type { ReadCache } from '../reader/read-cache.ts'
import type { PveConnection } from '../reader/reader-context.ts'
import type { ShellReads } from '../reader/shell-reads.ts'
import { createRunSecrets } from '../secrets.ts'
import { readClusterForPlans } from './read-for-plans.ts'
import { toyCopy } from './toy-copy.ts'

/** Every runbook, and the sample that uses all features of wizards. */
export const testedRunbooks: readonly Runbook[] = [...runbooks, findRunbook(batchRunbookId), toyCopy].filter(
  (book) => book !== null,
)
export const findTestedRunbook = (id: string): Runbook | null => testedRunbooks.find((book) => book.id === id) ?? null

/** One runbook in one simulated world. `prepare` changes the world first, as an event of the simulator. */
export type HarnessCase = {
  runbook: string
  scenario: string
  /** The description of a world, which `scenario` then only names. */
  world?: object
  /** This node's settings are saved, and then PVE is installed on it again. */
  reinstalls?: string
  /** The simulated release of PVE; by default the newest. */
  pve?: string
  input: Json
  prepare?: readonly { type: string; [key: string]: unknown }[]
  /** A call that is sent first, such as the one that adds the entry to edit. */
  firstCall?: RawCall
  /** The runbook needs the polled configurations of all guests. */
  withConfigs?: true
  /** The applications of this guest have been counted. */
  withApplications?: StoredApplication
  /** Adds this running task to the input, as `upid`. */
  withTask?: { node: string; type: string }
  /** Adds the newest backup of the guest, or of another one, on this storage to the input, with a node that can read it. */
  withBackup?: { node: string; storage: string; of?: number }
  /** Adds the proposals for freeing space whose IDs match to the input. */
  withProposals?: RegExp
  /** Adds this node's address and certificate to the input. A new node joins the first one. */
  joins?: string
  /** The check that blocks the plan on the oldest release, which lacks the feature. */
  blockedOnOldest?: string
  /** The check that refuses the steps a second time, if that is correct after the first. */
  refusesTwice?: string
  /** Steps whose write is sent again if its answer is missing: nothing proves that it has arrived, and it does no harm. */
  sentAgain?: readonly string[]
  /** Steps at which an interrupted run asks the user, because their write must not be sent again. */
  asksUser?: readonly string[]
  /** Steps after whose refusal the run may still succeed. */
  optional?: readonly string[]
  /** The event that stands for a manual step whose commands cannot simply be sent to a node's terminal. */
  byHand?: { type: string; [key: string]: unknown }
  /** The nodes that a user powers on while the run waits for PVE. */
  powersOn?: readonly string[]
  /** The output of reading commands there, before and after the one that changes something. */
  prints?: { before: string; after: string }
  /** Commands run over SSH on the simulated nodes; the world is slower, as they take real time. */
  ssh?: true
  /** A step waits for a node's clock, which must then keep up with its polling. */
  waitsForNodeClock?: true
  /** An undone run does not restore the prepared changes. */
  losesPrepared?: true
  /** The event that stands for a shell command over SSH. */
  bySsh?: { type: string; [key: string]: unknown }
}

export type HarnessRig = {
  simulator: Simulator
  transport: PveTransport
  api: PveApi
  own: PveConnection
  clock: Clock
  worldBefore: string
  saved: SavedSettings | null
  /** Whether a command that changes something was run by SSH. */
  hasRun: boolean
  /** What the user does while a run waits for PVE. */
  whileWaiting?: () => Promise<void>
}

/** A restarted world is always the same, so its initial state is read only once. */
type Begin = { source: ReadingsSource; rights: PermissionMap; text: string }
const begins = new Map<string, Promise<Begin>>()

async function readBegin(
  { api, transport, clock }: Pick<HarnessRig, 'api' | 'transport' | 'clock'>,
  simulator: Simulator,
  { withConfigs }: HarnessCase,
) {
  const [source, permissions, text] = await Promise.all([
    readClusterForPlans({ api, transport, clock, guests: withConfigs ? 50 : 0 }),
    api.call('accessPermissions', {}),
    worldText(simulator),
  ])
  return { source, rights: permissions.data, text }
}

/** Opening connections takes longer than using them, so the next trial in the same world reuses them. */
type Connection = { world: string; transport: PveTransport; auth: PveAuth; clock: Clock }
const connections = new WeakMap<Simulator, Connection>()

async function connectTo(simulator: Simulator, world: string, nodes: SimulatedNode[]): Promise<Connection> {
  const known = connections.get(simulator)
  if (known?.world === world) return known
  await known?.transport.close()
  const transport = createTransport({ endpoints: nodes, now: () => connection.clock.now() })
  const connection: Connection = { world, transport, auth: { kind: 'none' }, clock: systemClock }
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  connection.auth = ticket.auth
  connections.set(simulator, connection)
  return connection
}

const savedSettings = new Map<string, SavedSettings>()

async function saveSettings(simulator: Simulator, world: string, node: string): Promise<SavedSettings> {
  const { transport, auth, clock } = await connectTo(simulator, world, (await simulator.ask<Simulator>('/state')).nodes)
  const api = createApi(transport, auth)
  const pve: Pick<PveReader, 'get'> = { get: (path, ...[args]) => readPath(api, path, args) }
  const settings = await readSettings(node, {
    pve,
    secretsReaderOf: () => pve,
    copiedFiles: async () => [],
    poller: await readClusterOnce({ api, transport, clock, guests: 50 }),
    earlier: null,
    nodeFiles: async () => null,
  })
  return { ...settings, installation: 'former', savedAt: unixSeconds(clock) }
}

async function reinstall(simulator: Simulator, { scenario, pve }: HarnessCase, node: string): Promise<SavedSettings> {
  const world = JSON.stringify([scenario, pve])
  const saved = savedSettings.get(world) ?? (await saveSettings(simulator, world, node))
  savedSettings.set(world, saved)
  await simulator.event('node-reinstall', { node, renameCards: true })
  await simulator.advance(1)
  return saved
}

export async function openRig(simulator: Simulator, testCase: HarnessCase): Promise<HarnessRig> {
  const begun = await simulator.ask<SimulatorInfo>(testCase.world ? '/world' : '/scenario', {
    world: testCase.world,
    name: testCase.scenario,
    pve: testCase.pve ?? '9.3',
    speed: testCase.ssh ? 2 : 200,
    quiet: true,
  })
  for (const { type, ...values } of testCase.prepare ?? []) await simulator.event(type, values)
  // The other nodes notice the event within seconds.
  if (testCase.prepare) await simulator.advance(5)
  const saved = testCase.reinstalls === undefined ? null : await reinstall(simulator, testCase, testCase.reinstalls)
  const { nodes: all } = testCase.prepare || saved ? await simulator.ask<SimulatorInfo>('/state') : begun
  const nodes =
    testCase.joins === undefined || saved ? all.filter(({ name }) => name !== testCase.joins) : all.slice(0, 1)
  const clock = simulatorDrivenClock(simulator, testCase.waitsForNodeClock && 5000)
  const connection = await connectTo(simulator, JSON.stringify([testCase.scenario, testCase.pve, nodes]), nodes)
  connection.clock = clock
  const { transport, auth } = connection
  const api = createApi(transport, auth)
  if (testCase.firstCall) await api.callRaw(testCase.firstCall)
  const entered = JSON.stringify([
    testCase.scenario,
    testCase.pve,
    testCase.prepare,
    testCase.joins,
    testCase.firstCall,
    testCase.withConfigs,
  ])
  const reading = begins.get(entered) ?? readBegin({ api, transport, clock }, simulator, testCase)
  begins.set(entered, reading)
  const { source, rights: permissions, text: worldBefore } = await reading
  const own = connectionFor({ user: 'root@pam', api, nodes, clock, source, rights: permissions })
  return { simulator, transport, api, own, clock, worldBefore, saved, hasRun: false }
}

/** Resets a world that was changed, so that its problems do not affect the next trial. */
export async function leaveRig({ simulator, transport }: HarnessRig) {
  connections.delete(simulator)
  await transport.close()
}

type WayFor = {
  user: string
  api: PveApi
  nodes: readonly SimulatedNode[]
  clock: Clock
  source: ReadingsSource
  rights: PermissionMap
}
export function connectionFor({
  user,
  api,
  nodes: [first],
  clock,
  source,
  rights: permissions,
}: WayFor): PveConnection {
  const signedIn = createUserAccess(user, permissions, [], clock.now())
  return {
    entry: first ? { address: first.host, port: first.port, fingerprint: first.fingerprint } : null,
    user,
    api: () => api,
    cluster: { userAccess: new Map([[user, signedIn]]) },
    clusterView: () => ({
      poller: source,
      view: { access: signedIn.access },
      diagnosis: { lockSince: () => 0 },
      status: () => ({ quorum: source.clusterState().quorum }),
    }),
  }
}

/** A sleep lasts at most this long in the simulator, whose durations are shortened too. */
const longestSleepMs = 40

/** A clock whose sleeps advance the simulated world instead of waiting for it. */
export function simulatorDrivenClock(simulator: Simulator, longestMs = longestSleepMs): Clock {
  let ahead = 0
  return {
    now: () => systemClock.now() + ahead,
    monotonic: () => systemClock.monotonic() + ahead,
    async sleep(ms, signal) {
      if (signal?.aborted) return
      await simulator.advance(Math.min(ms, longestMs) / 1000)
      ahead += ms
    },
  }
}

/**
 * Everything that is needed to plan and carry out a runbook in its world. The reader sends every read, unless it gets a
 * cache, which its caller clears after each phase.
 */
export async function openCase(rig: HarnessRig, testCase: HarnessCase, cache?: ReadCache) {
  const book = findTestedRunbook(testCase.runbook)
  if (!book) throw new Error(`no runbook ${testCase.runbook}`)
  const keeper = createRunSecrets({ clock: rig.clock, store: secretsInMemory(), inputsInUse: async () => [] })
  const input = await keeper.seal(
    { cluster: 'cluster', user: 'root@pam' },
    book.input.parse(await (testCase.withProposals ? tickProposals(rig, testCase) : inputOf(rig, testCase))),
  )
  const secrets = await keeper.open(input)
  // The same simulator stands in for another connected cluster.
  const into = () => rig.own
  const reach = createTargetConnector({
    own: rig.own,
    into,
    secrets,
    directConnections: createDirectConnections(rig.clock),
    address: '127.0.0.1',
  })
  const outside = createWebClient({ proxy: rig.simulator.control })
  const pve = createPveReader({
    ...rig.own,
    ...(cache && { cache }),
    clock: rig.clock,
    reach,
    outside,
    shell: shellOf(rig, testCase),
    hide: secrets.hide,
    guestUpdates: recordsInMemory(),
  })
  // The rig has no stored connection. Every simulated world has this token.
  pve.cluster.readingToken = async () => 'steward@pve!reading'
  pve.node.savedSettings = async () => rig.saved
  // Both need a running server. `scenarios/attachments.slow.test.ts` has one.
  pve.access.moveRecords = async () => true
  pve.guest.testAttachment = async () => ({ verdict: 'reads', path: null, cause: null, checks: [] })
  if (testCase.withApplications) await storeApplications(pve, testCase.withApplications)
  return { book, input, secrets, reach, pve }
}

async function tickProposals(
  { own, clock, simulator }: HarnessRig,
  { input, withProposals }: HarnessCase,
): Promise<Json> {
  const pve = createPveReader({ ...own, clock, outside: createWebClient({ proxy: simulator.control }) })
  const proposals = (await reportSpace(pve, Object(input), async () => []))?.proposals.map(({ id }) => id) ?? []
  return { ...Object(input), proposals: proposals.filter((id) => withProposals?.test(id)) }
}

async function inputOf(
  { api, simulator }: HarnessRig,
  { input, withTask, withBackup, joins }: HarnessCase,
): Promise<Json> {
  if (joins !== undefined) {
    const { nodes } = await simulator.ask<Simulator>('/state')
    const { host = '', port = 0, fingerprint = '' } = nodes.find(({ name }) => name === joins) ?? {}
    const at = { address: host, port, fingerprint }
    const { join } = Object(input)
    return { ...Object(input), ...(join ? { join: { ...join, ...at } } : at) }
  }
  if (withBackup) {
    const { of = Object(input).vmid, ...place } = withBackup
    const { data } = await api.call('storageContent', { ...place, content: 'backup' })
    const volid = data.findLast(({ vmid }) => vmid === of)?.volid ?? ''
    return { ...Object(input), archive: volid, from: place.node, volid, node: place.node }
  }
  if (!withTask) return input
  const { data } = await api.call('nodeTasks', { node: withTask.node, source: 'active' })
  return { ...Object(input), upid: data.find((task) => task.type === withTask.type)?.upid ?? '' }
}

function secretsInMemory(): SecretStore {
  const texts = new Map<string, string>()
  return {
    async keep(_, text) {
      const id = randomUUID()
      texts.set(id, text)
      return id
    },
    has: async () => true,
    open: async () => texts,
    drop: async () => undefined,
    olderThan: async () => [],
    forget: async () => undefined,
  }
}

export async function runOnNode({ simulator }: HarnessRig, node: string, command: ShellCommand): Promise<SshResult> {
  const { nodes } = await simulator.ask<Simulator>('/state')
  const address = { host: '127.0.0.1', port: nodes.find(({ name }) => name === node)?.sshPort ?? 0 }
  const target = { ...address, user: 'root', hostKey: await fetchHostKey(address), privateKey: ownKey }
  return runOverSsh(target, dispatcherArguments(command).join(' '), { input: commandInput(command) })
}
const ownKey = makeKeyPair('harness').privateKey

const shellOf =
  (rig: HarnessRig, { prints, ssh }: HarnessCase): ShellReads =>
  async (command, node = '') =>
    ssh
      ? { node, ...(await runOnNode(rig, node, command)) }
      : prints
        ? {
            node: node || (rig.simulator.nodes[0]?.name ?? ''),
            status: 0,
            output: rig.hasRun ? prints.after : prints.before,
            digest: 'c'.repeat(64),
          }
        : null

export type WorldDump = {
  guests: {
    vmid: number
    node: string
    state: string
    lock: string | null
    config: Record<string, unknown>
    snapshots: unknown
    pending: unknown
  }[]
  nodes: { name: string; power: unknown; maintenance: unknown; network: unknown; disks: unknown }[]
  firewalls: unknown
}

/** The state of the world that a run may change, without the values that change by themselves. */
export async function worldText(simulator: Simulator): Promise<string> {
  const { guests, nodes, firewalls } = await simulator.ask<WorldDump>('/world')
  return JSON.stringify({
    firewalls,
    guests: guests.map(({ vmid, node, state, lock, config, snapshots, pending }) => ({
      vmid,
      node,
      state,
      lock,
      config,
      snapshots,
      pending,
    })),
    nodes: nodes.map(({ name, power, maintenance, network, disks }) => ({ name, power, maintenance, network, disks })),
  })
}

/** Digests, and the addresses, ids and times of a copy, differ each time, so only the objects behind them are compared. */
export const withoutVolatileValues = (world: string): unknown =>
  JSON.parse(
    world
      .replace(/"digest":"[^"]*",?/g, '')
      .replace(/(?:[0-9A-F]{2}:){5}[0-9A-F]{2}/g, 'mac')
      .replace(/pre-update-\d{8}-\d{6}/g, 'pre-update')
      .replace(/ctime=\d+/g, 'ctime')
      .replace(/rtime=\d+,uid=\w+/g, 'uid')
      .replace(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'uuid'),
  )
