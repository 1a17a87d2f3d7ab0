/**
 * Extracts the cluster state from a recorded response: guests with their states, configurations, locks and snapshots,
 * storages, and HA services. Much of it was caused outside the API (`qm set`, `kill -9`, a guest that shuts itself
 * down), so replaying the requests could not produce it.
 *
 * Only facts about the world are extracted, such as "guest 104 is running", and never the shape of a response, such as
 * "status/current has these keys". The simulator has to produce that shape itself, and the test compares it.
 */
import type { Recording } from '@steward/pve-recordings'
import { jsonFieldsOf, stringField, type JsonFields } from '../../control/input.ts'
import type { RunState, VolumeDescription } from '../../world/description.ts'
import { taskQueriedBy, dataOf } from './recordings.ts'

export interface GuestFact {
  readonly vmid: number
  readonly node?: string
  readonly type?: 'qemu' | 'lxc'
  readonly name?: string
  readonly state?: RunState
  /** null if the guest has no lock. */
  readonly lock?: string | null
  readonly template?: boolean
  readonly tags?: string | undefined
  /** The values in a list of guests. */
  readonly memory?: string | number
  readonly cores?: number
  /** Whether the guest has read or written anything. */
  readonly io?: boolean
  /** Some options of the configuration. */
  readonly options?: Readonly<Record<string, string | number>>
  /** All options of the configuration. */
  readonly config?: Readonly<Record<string, string | number>>
  readonly pending?: Readonly<Record<string, string | number | null>>
  readonly snapshots?: readonly { readonly name: string; readonly vmstate: boolean; readonly parent?: string }[]
  /** Whether the state may be up to ten seconds old. */
  readonly stale?: boolean
}

export interface ServiceFact {
  readonly sid: string
  readonly crm?: string
  readonly request?: string
  readonly running?: boolean
  readonly target?: string
  readonly timeout?: number
  readonly comment?: string
  readonly maxRestart?: number
  readonly maxRelocate?: number
}

export interface StorageFact {
  readonly id: string
  readonly content?: string
  readonly config?: Readonly<Record<string, string | number>>
  readonly volumes?: readonly VolumeDescription[]
}

export interface RecordedState {
  readonly guests: readonly GuestFact[]
  /** Set if the recording lists all guests of this node, or of the whole cluster. */
  readonly complete?: { readonly node?: string; readonly type?: 'qemu' | 'lxc' }
  readonly storages?: readonly StorageFact[]
  readonly services?: readonly ServiceFact[]
  /** Whether the listed services are all that HA manages. */
  readonly allServices?: boolean
  /**
   * Whether the listed services are all that the manager knows. They may include some that were removed from the
   * configuration.
   */
  readonly allKnown?: boolean
  /** Whether the listed services are all that the manager has picked up. */
  readonly allManaged?: boolean
  /** Services that were just removed from HA. */
  readonly deleted?: readonly string[]
  /** Services that HA does not manage. */
  readonly unmanaged?: readonly string[]
  readonly pools?: readonly string[]
}

const rowsOf = (value: unknown): JsonFields[] => (Array.isArray(value) ? value.map(jsonFieldsOf) : [])

const states: readonly RunState[] = [
  'stopped',
  'running',
  'paused',
  'io-error',
  'prelaunch',
  'internal-error',
  'guest-panicked',
  'shutdown',
  'postmigrate',
]

const asState = (text: string | undefined): RunState | undefined => states.find((state) => state === text)

/** Whether the user may see everything. */
const seesAll = (recording: Recording): boolean =>
  /^(?:root@pam(?: \(ticket\)|!full|!w2)|dash@pve(?:!ro)? \()/.test(recording.auth)

export function recordedStateOf(recording: Recording): RecordedState {
  if (recording.method !== 'GET' || recording.status !== 200 || taskQueriedBy(recording) !== undefined)
    return { guests: [] }
  const data = dataOf(recording)
  if (recording.path === '/cluster/resources') return resources(recording, rowsOf(data))
  if (recording.path === '/cluster/ha/status/current')
    return {
      guests: [],
      services: serviceRows(rowsOf(data)),
      allKnown: true,
      deleted: rowsOf(data)
        .filter((row) => row.state === 'deleting')
        .map((row) => stringField(row, 'sid') ?? ''),
    }
  if (recording.path === '/cluster/ha/resources')
    return { guests: [], services: resourceRows(rowsOf(data)), allServices: true }
  if (recording.path === '/cluster/ha/status/manager_status')
    return { guests: [], services: managed(jsonFieldsOf(data)), allManaged: true }
  if (recording.path === '/storage') return { guests: [], storages: rowsOf(data).map(storageFact) }
  const content = /^\/nodes\/[^/]+\/storage\/([^/]+)\/content$/.exec(recording.path)?.[1]
  if (content !== undefined) return { guests: [], storages: [{ id: content, volumes: volumesOf(rowsOf(data)) }] }
  if (/^\/nodes\/[^/]+\/storage$/.test(recording.path))
    return {
      guests: [],
      storages: rowsOf(data).map((row) => ({
        id: stringField(row, 'storage') ?? '',
        content: stringField(row, 'content') ?? '',
      })),
    }
  if (recording.path === '/pools')
    return { guests: [], pools: rowsOf(data).map((row) => stringField(row, 'poolid') ?? '') }
  const list = /^\/nodes\/([^/]+)\/(qemu|lxc)$/.exec(recording.path)
  if (list) return nodeList(recording, list[1] ?? '', list[2] === 'lxc' ? 'lxc' : 'qemu', rowsOf(data))
  const match = /^\/nodes\/([^/]+)\/(qemu|lxc)\/(\d+)\/(.*)$/.exec(recording.path)
  if (!match) return { guests: [] }
  const base = { vmid: Number(match[3]), node: match[1] ?? '', type: match[2] === 'lxc' ? 'lxc' : 'qemu' } as const
  const fact = guestFact(match[4] ?? '', data)
  return { guests: fact ? [{ ...base, ...fact }] : [] }
}

function resources(recording: Recording, rows: readonly JsonFields[]): RecordedState {
  const guests = rows.filter((row) => row.type === 'qemu' || row.type === 'lxc')
  const requested = stringField(recording.params, 'type')
  const all = seesAll(recording) && (requested === undefined || requested === 'vm')
  return {
    guests: guests.map((row) => ({
      ...(row.status === 'unknown'
        ? { vmid: Number(row.vmid), node: stringField(row, 'node') ?? '' }
        : { ...rowFact(row), lock: stringField(row, 'lock') ?? null }),
      type: row.type === 'lxc' ? 'lxc' : 'qemu',
      stale: true,
    })),
    services: guests.filter((row) => row.hastate !== undefined).map((row) => ({ sid: sidOf(row) })),
    unmanaged: guests.filter((row) => row.hastate === undefined).map(sidOf),
    ...(all ? { complete: {} } : {}),
  }
}

const sidOf = (row: JsonFields): string => `${row.type === 'lxc' ? 'ct' : 'vm'}:${stringField(row, 'vmid') ?? ''}`

function nodeList(
  recording: Recording,
  node: string,
  type: 'qemu' | 'lxc',
  rows: readonly JsonFields[],
): RecordedState {
  return {
    guests: rows.map((row) => ({ ...rowFact(row), ...ioOf(row), type, node, lock: stringField(row, 'lock') ?? null })),
    ...(seesAll(recording) ? { complete: { node, type } } : {}),
  }
}

const described = new Set(['storage', 'type', 'content', 'digest', 'shared', 'disable', 'nodes'])

const storageFact = (row: JsonFields): StorageFact => ({
  id: stringField(row, 'storage') ?? '',
  content: stringField(row, 'content') ?? '',
  config: Object.fromEntries(
    Object.entries(row).flatMap(([key, value]) =>
      described.has(key) || (typeof value !== 'string' && typeof value !== 'number') ? [] : [[key, value]],
    ),
  ),
})

/** Extracts only the files on a storage, because guest images follow from the guests' configurations. */
const volumesOf = (rows: readonly JsonFields[]): VolumeDescription[] =>
  rows
    .filter((row) => row.content !== 'images' && row.content !== 'rootdir')
    .map((row) => ({
      name: (stringField(row, 'volid') ?? '').replace(/^[^:]+:/, ''),
      content: stringField(row, 'content') ?? '',
      format: stringField(row, 'format') ?? '',
      size: Number(row.size),
      ...(row.vmid === undefined ? {} : { vmid: Number(row.vmid) }),
      ...(stringField(row, 'notes') === undefined ? {} : { notes: stringField(row, 'notes') ?? '' }),
    }))

function managed(data: JsonFields): ServiceFact[] {
  const services = jsonFieldsOf(jsonFieldsOf(data.manager_status).service_status)
  return Object.entries(services).map(([sid, value]) => {
    const row = jsonFieldsOf(value)
    const [crm, target] = [stringField(row, 'state'), stringField(row, 'target')]
    return {
      sid,
      ...(crm === undefined ? {} : { crm }),
      running: Number(row.running ?? 0) === 1,
      ...(target === undefined ? {} : { target }),
      ...(row.timeout === undefined ? {} : { timeout: Number(row.timeout) }),
    }
  })
}

function rowFact(row: JsonFields): GuestFact {
  const state = asState(stringField(row, 'qmpstatus')) ?? asState(stringField(row, 'status'))
  const name = stringField(row, 'name')
  const node = stringField(row, 'node')
  return {
    vmid: Number(row.vmid),
    ...(node === undefined ? {} : { node }),
    ...(name === undefined ? {} : { name }),
    ...(state === undefined ? {} : { state }),
    template: Number(row.template ?? 0) === 1,
    tags: stringField(row, 'tags'),
    ...(typeof row.maxmem === 'number' ? { memory: Math.round(row.maxmem / 1024 ** 2) } : {}),
    ...(row.maxcpu === undefined && row.cpus === undefined ? {} : { cores: Number(row.maxcpu ?? row.cpus) }),
  }
}

function guestFact(what: string, data: unknown): Omit<GuestFact, 'vmid'> | undefined {
  if (what === 'status/current') {
    const { vmid: _, ...fact } = rowFact(jsonFieldsOf(data))
    return { ...fact, ...ioOf(jsonFieldsOf(data)), lock: stringField(jsonFieldsOf(data), 'lock') ?? null }
  }
  if (what === 'cloudinit') return { options: pendingFact(rowsOf(data)).config ?? {} }
  if (what === 'config') return { config: configOf(jsonFieldsOf(data)) }
  if (what === 'pending') return pendingFact(rowsOf(data))
  if (what === 'snapshot') return { snapshots: snapshotsOf(rowsOf(data)) }
  return undefined
}

function ioOf(data: JsonFields): { io?: boolean } {
  const drives = Object.values(jsonFieldsOf(data.blockstat)).map(jsonFieldsOf)
  if (drives.length === 0) return {}
  return { io: drives.some((drive) => Number(drive.rd_operations) + Number(drive.wr_operations) > 0) }
}

function configOf(data: JsonFields): Record<string, string | number> {
  const config: Record<string, string | number> = {}
  for (const [key, value] of Object.entries(data))
    if (key !== 'digest' && key !== 'parent' && (typeof value === 'string' || typeof value === 'number'))
      config[key] = value
  return config
}

function pendingFact(rows: readonly JsonFields[]): Omit<GuestFact, 'vmid'> {
  const config: Record<string, string | number> = {}
  const pending: Record<string, string | number | null> = {}
  for (const row of rows) {
    const key = stringField(row, 'key') ?? ''
    if (key === 'digest') continue
    if (typeof row.value === 'string' || typeof row.value === 'number') config[key] = row.value
    if (row.delete !== undefined) pending[key] = null
    else if (typeof row.pending === 'string' || typeof row.pending === 'number') pending[key] = row.pending
  }
  return { config, pending }
}

const snapshotsOf = (rows: readonly JsonFields[]): NonNullable<GuestFact['snapshots']> =>
  rows
    .filter((row) => row.name !== 'current')
    .map((row) => {
      const parent = stringField(row, 'parent')
      return {
        name: stringField(row, 'name') ?? '',
        vmstate: Number(row.vmstate ?? 0) === 1,
        ...(parent === undefined ? {} : { parent }),
      }
    })

/** The requested state and the manager's state of each service. */
const serviceRows = (rows: readonly JsonFields[]): ServiceFact[] =>
  rows
    .filter((row) => row.type === 'service' && row.state !== 'deleting')
    .map((row) => {
      const [crm, request, state] = [
        stringField(row, 'crm_state'),
        stringField(row, 'request_state'),
        stringField(row, 'state'),
      ]
      return {
        sid: stringField(row, 'sid') ?? '',
        ...(crm === undefined ? {} : { crm }),
        ...(request === undefined ? {} : { request }),
        ...(crm === 'started' ? { running: state !== 'starting' } : {}),
      }
    })

const resourceRows = (rows: readonly JsonFields[]): ServiceFact[] =>
  rows.map((row) => ({
    sid: stringField(row, 'sid') ?? '',
    request: stringField(row, 'state') ?? 'started',
    ...configured(row),
  }))

function configured(row: JsonFields): Omit<ServiceFact, 'sid'> {
  const [comment, restart, relocate] = [stringField(row, 'comment'), row.max_restart, row.max_relocate]
  return {
    ...(comment === undefined ? {} : { comment }),
    ...(restart === undefined ? {} : { maxRestart: Number(restart) }),
    ...(relocate === undefined ? {} : { maxRelocate: Number(relocate) }),
  }
}
