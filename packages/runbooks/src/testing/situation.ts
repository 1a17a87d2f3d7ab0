import { parseDisks, type StoredSettings } from '@steward/pve-format'
import type { ReadPath } from '@steward/pve-format/api'
import { guest as runningVm } from '../guest/testing/guest.ts'
import type {
  BackupFile,
  GuestNow,
  LiveTask,
  NodeWithKvm,
  PveReader,
  StorageWithUsage,
  StorageConfigNow,
} from '../pve-reader.ts'
import { readerWith } from '../reader/testing.ts'
import type { Outputs } from '../text.ts'
import { backup, containerConfig, gib, nic, nodeNames, now, reportWithMounts, vmConfig } from './samples.ts'
import { ReadRefused } from '../reader/errors.ts'

type Group = Exclude<keyof PveReader, 'get' | 'at' | 'may' | 'user' | 'entry' | 'trustFor' | 'self' | 'now'>
type Call = { [G in Group]: `${G}.${keyof PveReader[G] & string}` }[Group]
type Answer<Method> = Method extends (...args: infer Args) => Promise<infer Result>
  ? Result | ((...args: Args) => Result)
  : Method
/** What the reader returns, such as `'guest.snapshots': []` or `'GET /pools': []`. A function gets the call's arguments. */
type Answers = {
  [C in Call]?: C extends `${infer G extends Group}.${infer Name}`
    ? Answer<PveReader[G][Name & keyof PveReader[G]]>
    : never
} & {
  [Path in ReadPath as `GET ${Path}`]?:
    | NonNullable<unknown>
    | ((args: Record<'node' | 'path' | 'service' | 'userid', string>) => unknown)
}

const storageNames = ['local', 'fast', 'nas'] as const

/**
 * A request, and how the cluster differs from a healthy one: the nodes alder, beech and cedar, the storages local
 * (directory), fast (thin pool) and nas (NFS), and VM 101, which runs on alder and has one backup. null removes a thing.
 */
export type Situation = Answers &
  Partial<Pick<PveReader, 'at' | 'may' | 'self' | 'entry' | 'user'>> & {
    [Name in (typeof nodeNames)[number]]?: Partial<NodeWithKvm & { online: boolean }> | null
  } & { [Name in (typeof storageNames)[number]]?: Partial<StorageWithUsage> | null } & {
    input?: Record<string, unknown>
    overrides?: string[]
    hasSiblings?: boolean
    /** What earlier steps have found. */
    outputs?: Partial<Outputs>
    guest?: Partial<GuestNow> | null
    /** Adds a second guest, by default under the first free VMID, 102. */
    other?: Partial<GuestNow> | null
    config?: Record<string, string | null>
    pending?: Record<string, string>
    files?: BackupFile[]
    storageConfigs?: readonly StorageConfigNow[]
    /** The options of backup jobs by their IDs. */
    jobs?: Record<string, StoredSettings>
    tasks?: LiveTask[]
    quorate?: boolean | null
    elapsedSec?: number
  }

const mergedFields = ['input', 'guest', 'other', 'config', ...nodeNames, ...storageNames] as const

/** Applies changes to a situation, in order. */
export const combine = (...situations: Situation[]): Situation =>
  situations.reduce((before, change) => {
    const merged = mergedFields.flatMap((key) => (change[key] ? [[key, { ...before[key], ...change[key] }]] : []))
    return { ...before, ...change, ...Object.fromEntries(merged) }
  })

const synchronous = new Set([
  'backup.timeZone',
  'storage.kind',
  'safety.knownConfigs',
  'safety.forecast',
  'safety.networkForecast',
  'safety.dependents',
  'safety.powerCut',
  'guestUpdate.webPage',
  'guestUpdate.workingWebPage',
  'guestUpdate.isUpdating',
])

export function readerFor(situation: Situation): PveReader {
  const answers = {
    ...guestAnswers(situation),
    ...nodeAnswers(situation),
    ...storageAnswers(situation),
    ...haAnswers(situation),
    ...situation,
  }
  const methods = Object.entries(answers).flatMap(([call, answer]: [string, unknown]) => {
    const [group = '', name] = call.split('.')
    const method = async (...args: unknown[]) => (typeof answer === 'function' ? answer(...args) : answer)
    const isPlain = synchronous.has(call) || call === 'guestUpdate.mayEnterContainers'
    return name === undefined ? [] : [{ [group]: { [name]: isPlain ? answer : method } }]
  })
  const { may = () => true, self = { vmid: null, node: null }, entry = null, elapsedSec = 0 } = situation
  const at = situation.at ?? (async () => readerFor(situation))
  async function get(path: string, args?: object) {
    const answer = Reflect.get(answers, `GET ${path}`)
    if (answer === undefined) throw new TypeError(`the situation has no 'GET ${path}'`)
    return typeof answer === 'function' ? answer(args) : answer
  }
  return readerWith(...methods, {
    get,
    at,
    may,
    self,
    entry,
    user: situation.user ?? 'lena@pve',
    now: () => now + elapsedSec,
  })
}

const guestsOf = (guest: Situation['guest'], other: Situation['other']): GuestNow[] => [
  ...(guest === null ? [] : [{ ...runningVm, ...guest }]),
  ...(other ? [{ ...runningVm, vmid: 102, name: 'mail', ...other }] : []),
]

function guestAnswers({ guest, other, config, pending = {}, tasks = [] }: Situation): Answers {
  const guests = guestsOf(guest, other)
  const usual = guest?.kind === 'lxc' ? containerConfig : vmConfig
  const values = Object.fromEntries(Object.entries({ ...usual, ...config }).filter(([, line]) => line !== null))
  const disks = parseDisks(values).map(({ key, volume, role }) => ({ key, volid: volume, cdrom: role === 'cdrom' }))
  const filed = guests.map((found) => ({ ...found, disks, ran: found.status === 'running', isProtected: false }))
  const find = (wanted: number) => guests.find(({ vmid }) => vmid === wanted) ?? null
  return {
    'guest.find': find,
    'access.guests': guests,
    'guest.ownerOf': find,
    'guest.configured': (wanted) => filed.find(({ vmid }) => vmid === wanted) ?? null,
    'guest.config': { digest: JSON.stringify(values), values, pending },
    'guest.disks': disks,
    'guest.atNextStart': values,
    'guest.snapshotConfig': values,
    'guest.snapshots': [],
    'guest.canSnapshot': true,
    'guest.lockFile': null,
    'guest.stuck': { verdict: 'cannot-tell', params: {}, missing: [] },
    'guest.tasks': tasks,
    'guest.lastTask': null,
    'guestUpdate.isUpdating': () => false,
    'guestUpdate.tasksSince': [],
    'applications.stored': null,
    'applications.saveListing': undefined,
    'guest.agent': null,
    'guest.maySystemRun': false,
    'guest.pool': null,
    'guest.lxcValues': [],
    'guest.attachments': null,
    'guest.vcpus': 1,
    'GET /nodes/{node}/qemu/{vmid}/cloudinit': [],
    'guest.migration': { refused: {}, localDisks: [], localDevices: [], mappedDevices: [], together: [] },
    'guest.replicatedTo': [],
    'guest.replication': [],
    'guest.replicas': [],
    'guest.runningBeside': [],
    'node.activeTasks': (node) => (node === 'alder' ? tasks : []),
    'node.guests': (name) => guests.filter(({ node }) => node === name),
    'node.configuredGuests': (name) => filed.filter(({ node }) => node === name),
    'backup.guests': guests.map((found) => ({ ...found, pool: null, isRunning: found.status === 'running' })),
    'space.guests': guests.map((found) => ({ ...found, state: found.qmp ?? found.status, values })),
    'space.configLines': guests
      .slice(0, 1)
      .flatMap(({ vmid }) => Object.entries(values).map(([key, line]) => ({ vmid, key, line }))),
    'GET /nodes/{node}/lxc/{vmid}/status/current': {},
    'storage.backupConfig': usual,
    'safety.config': values,
    'safety.knownConfigs': () => [],
    'cluster.leftovers': [],
    'cluster.freeVmid': 102,
    'cluster.freeVmids': [102],
    'cluster.vmidReferences': { found: [], isComplete: true },
    'cluster.vmidRange': null,
    'cluster.vmidRefusal': null,
    'cluster.pools': ['family'],
    'cluster.usedAddresses': { used: [], unread: [] },
    'outside.greeting': null,
  }
}

const healthyNode = {
  online: true,
  memoryFree: 16 * gib,
  memoryMax: 64 * gib,
  cpus: 8,
  version: '9.2.1',
  maintenance: false,
  hvm: true,
}

function nodeAnswers(situation: Situation): Answers {
  const { quorate = true } = situation
  const nodes = nodeNames.flatMap((name, at) =>
    situation[name] === null ? [] : [{ name, address: `192.0.2.${at + 1}`, ...healthyNode, ...situation[name] }],
  )
  const find = (node: string) => nodes.find(({ name }) => name === node)
  const online = nodes.flatMap((node) => (node.online ? [node.name] : []))
  const members = nodes.map((node) => ({ ...node, votes: 1, links: { 0: node.address }, fingerprint: 'AA' }))
  return {
    'cluster.nodes': nodes.map(({ online: isUp, ...node }) => ({
      isMember: isUp,
      answers: isUp,
      hasFigures: isUp,
      ...node,
    })),
    'cluster.quorate': quorate,
    'cluster.membership': { name: 'home', version: 3, quorate: quorate === true, members },
    'cluster.sharedVersion': 3,
    'cluster.ownName': 'alder',
    'cluster.qdevice': null,
    'GET /cluster/options': { mac_prefix: 'BC:24:11' },
    'cluster.haRulesOf': [],
    'node.liveness': (node) => (online.includes(node) ? 'online' : 'silent'),
    'node.partition': {
      quorate: quorate === true,
      members: nodes.map(({ name }) => ({ node: name, votes: 1 })),
      online,
      ha: [],
    },
    'node.version': (node) => find(node)?.version ?? null,
    'node.addresses': (node) => [
      { address: find(node)?.address ?? '', prefix: 24, on: 'vmbr0', gateway: true, changes: false },
    ],
    'node.bridges': { all: [nic('vmbr0', 'bridge')], isFresh: true },
    'node.network': { interfaces: [], changes: null, address: null, guests: {} },
    'GET /nodes/{node}/hosts': ({ node }) => ({ data: `${find(node)?.address} ${node}`, digest: 'd1' }),
    'node.report': reportWithMounts(),
    'node.uptime': 9000,
    'node.runCommand': null,
    'node.savedSettings': null,
    'GET /nodes/{node}/status': {},
    'GET /nodes/{node}/dns': { dns1: '192.0.2.53' },
    'safety.votes': { present: online.length, needed: Math.floor(nodes.length / 2) + 1, ofNode: {} },
    'safety.ha': { resources: [], watched: [] },
    'safety.ceph': 'none',
    'safety.cephDaemons': [],
    'safety.entryNodes': ['alder'],
    'safety.forecast': () => [],
    'safety.networkForecast': () => [],
    'safety.dependents': () => [],
    'safety.powerCut': () => null,
    'safety.problemsOf': [],
    'safety.problems': { open: [], unchecked: [] },
  }
}

function haAnswers(situation: Situation): Answers {
  const { guest, other } = situation
  const sid = `${guest?.kind === 'lxc' ? 'ct' : 'vm'}:101`
  const names = nodeNames.filter((name) => situation[name] !== null)
  const up = names.filter((name) => situation[name]?.online !== false)
  return {
    'GET /cluster/ha/groups': () => {
      throw new ReadRefused('cannot index groups: ha groups have been migrated to rules')
    },
    'GET /cluster/ha/rules': [],
    'GET /cluster/ha/status/current': [
      { type: 'fencing', 'armed-state': 'armed' },
      { type: 'service', sid, state: guest?.ha?.state ?? 'started' },
    ],
    'safety.failover': {
      syncedJobs: ['101-0'],
      failingJobs: [],
      nodes: names.map((name) => ({
        name,
        ...healthyNode,
        ...situation[name],
        isQuorateWithout: up.filter((node) => node !== name).length > names.length / 2,
        storages: storageNames.flatMap((storage) =>
          situation[storage] === null ? [] : { storage, ...storageKinds[storage], ...situation[storage] },
        ),
        interfaces: [nic('vmbr0', 'bridge')],
      })),
      guests: guestsOf(guest, other).map((found) => ({ ...found, isRunning: found.status === 'running', config: {} })),
    },
  }
}

const storageKinds = {
  local: { kind: 'dir', shared: false, content: ['iso', 'vztmpl', 'import'] },
  fast: { kind: 'lvmthin', shared: false, content: ['images', 'rootdir'] },
  nas: { kind: 'nfs', shared: true, content: ['backup', 'images', 'rootdir'] },
}

function storageAnswers(situation: Situation): Answers {
  const { files = [backup(19)] } = situation
  const healthy = { active: true, free: 500 * gib, filled: 0.5 }
  const rows = storageNames.flatMap((storage) =>
    situation[storage] === null ? [] : [{ storage, ...healthy, ...storageKinds[storage], ...situation[storage] }],
  )
  const find = (id: string) => rows.find(({ storage }) => storage === id)
  const filesOn = ({ storage, vmid }: { storage: string; vmid?: number }) =>
    files.filter((file) => file.volid.startsWith(`${storage}:`) && (vmid === undefined || file.vmid === vmid))
  return {
    'storage.on': (node) => rows.map((row) => ({ ...row, node })),
    'storage.kind': (_, id) => find(id)?.kind ?? null,
    'storage.content': (id) => find(id)?.content ?? null,
    'storage.settings': rows.map((row) => ({ ...row, place: row.storage, nodes: null, chained: false })),
    'GET /storage':
      situation.storageConfigs?.map(({ id, settings, key }) => ({ storage: id, ...settings, 'encryption-key': key })) ??
      rows.map(({ storage, kind }) => ({ storage, type: kind })),
    'space.usage': ({ storage = '' }) => {
      const free = find(storage)?.free ?? null
      return free === null ? null : { free, used: 1000 * gib - free, total: 1000 * gib }
    },
    'space.volumes': [],
    'space.thinPools': [],
    'space.oldKernels': [],
    'space.polledSizes': [],
    'storage.files': filesOn,
    'storage.findVolume': 'there',
    'storage.usersOf': [],
    'storage.unreadGuests': [],
    'storage.guestsOn': [],
    'GET /nodes/{node}/vzdump/defaults': {},
    'guest.lastBackup': files[0] ? { ...files[0], storage: 'nas' } : null,
    'backup.files': filesOn,
    'backup.timeZone': () => null,
    'backup.newestOn': [],
    'backup.lastArchiveBytes': null,
    'backup.refusesPruning': false,
    'backup.whyUnopenable': null,
    'backup.defaults': {},
    'backup.nextRuns': [now + 3600],
    'GET /cluster/backup': Object.entries(situation.jobs ?? {}).map(([id, options]) => ({ id, ...options })),
    'GET /cluster/ha/resources': [],
    'GET /cluster/replication': [],
    'GET /access/acl': [],
    'GET /access/permissions': {},
    'GET /pools': [],
    'access.dependents': [],
    'access.moveRecords': true,
    'GET /access/users': [{ userid: 'mia@pve', tokens: [{ tokenid: 'ci' }] }],
    'GET /access/groups': [{ groupid: 'family' }],
    'GET /access/roles': [{ roleid: 'PVEAdmin' }, { roleid: 'PVEAuditor' }],
    'safety.storageTraits': new Map(
      rows.map(({ storage, kind }) => [
        storage,
        { kind: kind ?? '', sparse: true, chained: kind === 'lvm', pool: 'tank' },
      ]),
    ),
    'safety.usage': new Map(rows.map(({ storage, free, filled }) => [storage, { free: free ?? 0, filled }])),
    'safety.storageError': null,
    'safety.thinMetadata': null,
  }
}
