import { passThrough, type PassThroughName, type PassThroughReply } from '@steward/contracts'
import { PveError, type PveApi, type PveReply } from '@steward/pve-client'
import { type GuestInterface, type ForwardedReply, stripStoragePrefix } from '@steward/pve-format'
import { namedReadOf } from '@steward/pve-format/api'
import { z } from 'zod'
import { AppError } from '../../runtime/app-error.ts'
import { unknownFieldError } from '../../runtime/unknown-fields.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { BackupCatalog } from '../../backups/catalog/catalog.ts'
import type { ReadingStore } from '../readers/reading-store.ts'
import { withKnownSmart } from '../readers/sources/disks.ts'

type Params = { node: string; kind: 'qemu' | 'lxc'; vmid: number; storage: string; upid: string }
type Query = Record<string, string>
type Read<Data> = (api: PveApi, params: Params, query: Query, context: ReadContext) => Promise<PveReply<Data>>
/** Addresses that a user has just read from a guest are newer than those in the lists. */
export type GuestAddressListener = (vmid: number, devices: readonly GuestInterface[]) => void
type ReadContext = {
  onAddress: GuestAddressListener
  catalog?: BackupCatalog | undefined
  readings?: ReadingStore | undefined
}

const timeframe = (query: Query) => {
  const known = (['hour', 'day', 'week', 'month', 'year'] as const).find((name) => name === query['timeframe'])
  return { timeframe: known ?? 'hour', cf: query['cf'] === 'MAX' ? ('MAX' as const) : ('AVERAGE' as const) }
}
const whole = (text: string | undefined, max: number) => {
  const number = Number(text)
  return text !== undefined && Number.isInteger(number) && number >= 0 ? Math.min(number, max) : undefined
}

/** The reads that check a query, or add to the reply. All others are forwarded as they are. */
const reads: { [Name in PassThroughName]?: Read<ForwardedReply<(typeof passThrough)[Name]['path']>> } = {
  async cloudInitDump(api, { node, vmid }, query) {
    const type = (['network', 'meta'] as const).find((name) => name === query['type']) ?? 'user'
    const reply = await api.call('qemuCloudinitDump', { node, vmid, type })
    // Older versions of PVE show the password's hash to everybody who may see the VM.
    return { ...reply, data: reply.data.replaceAll(/^(\s*password:).*$/gm, '$1 **********') }
  },
  guestFeature: (api, { node, kind, vmid }, query) => {
    const feature = (['snapshot', 'clone', 'copy'] as const).find((name) => name === query['feature']) ?? 'snapshot'
    return api.call(kind === 'qemu' ? 'qemuFeature' : 'lxcFeature', { node, vmid, feature })
  },
  guestHistory: (api, { node, kind, vmid }, query) =>
    api.call(kind === 'qemu' ? 'qemuRrd' : 'lxcRrd', { node, vmid, ...timeframe(query) }),
  async guestAgentNetwork(api, { node, vmid }, _, { onAddress }) {
    const reply = await api.call('agentNetworkInterfaces', { node, vmid })
    // If the agent fails, the reply contains its error instead of a list.
    if (Array.isArray(reply.data.result)) onAddress(vmid, reply.data.result)
    return reply
  },
  async containerInterfaces(api, { node, vmid }, _, { onAddress }) {
    const reply = await api.call('lxcInterfaces', { node, vmid })
    onAddress(vmid, reply.data ?? [])
    return reply
  },
  guestTasks: (api, { node }, query) =>
    api.call('nodeTasks', {
      node,
      limit: whole(query['limit'], 500) ?? 50,
      start: whole(query['start'], 100_000),
      vmid: whole(query['vmid'], 999_999_999),
      source: (['archive', 'active', 'all'] as const).find((name) => name === query['source']),
      errors: query['errors'] === '1' ? true : undefined,
      since: whole(query['since'], 99_999_999_999),
      until: whole(query['until'], 99_999_999_999),
      typefilter: query['typefilter'],
    }),
  // Health and wear need the disks themselves to answer, so this slow call is made only on demand.
  async nodeDisks(api, { node }, query, { readings }) {
    const skipsmart = query['skipsmart'] === '1'
    const reply = await api.call('nodeDisks', { node, skipsmart })
    const known = skipsmart ? readings?.nodeDisks.read.get(node)?.value : undefined
    return known ? { ...reply, data: withKnownSmart(reply.data, known) } : reply
  },
  nodeNetwork: (api, { node }, query) =>
    api.call('nodeNetwork', { node, type: query['type'] === 'any_bridge' ? 'any_bridge' : undefined }),
  packageChangelog: (api, { node }, query) =>
    api.call('nodeAptChangelog', { node, name: query['name'] ?? '', version: query['version'] }),
  nodeHistory: (api, { node }, query) => api.call('nodeRrd', { node, ...timeframe(query) }),
  async storageContent(api, { node, storage }, query, { catalog }) {
    const vmid = whole(query['vmid'], 999_999_999)
    const reply = await api.call('storageContent', { node, storage, content: query['content'], vmid })
    return { ...reply, data: reply.data.map((volume) => ({ ...volume, ...catalog?.marksOf(volume) })) }
  },
  importMetadata: (api, { node, storage }, query) =>
    api.call('storageImportMetadata', { node, storage, volume: stripStoragePrefix(query['volume'] ?? '') }),
  storageHistory: (api, { node, storage }, query) => api.call('storageRrd', { node, storage, ...timeframe(query) }),
  taskLog: (api, { node, upid }, query) =>
    api.call('taskLog', {
      node,
      upid,
      start: whole(query['start'], 10_000_000),
      limit: whole(query['limit'], 5000) ?? 500,
    }),
}

const plainRead =
  (path: string): Read<unknown> =>
  (api, { kind, ...params }) => {
    const name = namedReadOf(path.replace('{kind}', kind))
    if (!name) throw new TypeError(`the client has no call for ${path}`)
    return api.call(name, Object.fromEntries(Object.entries(params).filter(([key]) => path.includes(`{${key}}`))))
  }

const segment: Record<keyof Params, RegExp> = {
  node: /^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/,
  kind: /^(qemu|lxc)$/,
  vmid: /^[1-9][0-9]{2,8}$/,
  storage: /^[A-Za-z][A-Za-z0-9_.-]*$/,
  upid: /^UPID:[A-Za-z0-9-]+:[0-9A-F]{8}:[0-9A-F]{8,9}:[0-9A-F]{8}:[^:\s/]+:[^:\s]*:[^:\s]+:$/,
}

type Match = { name: PassThroughName; params: Params }
const names = Object.keys(passThrough).filter((name): name is PassThroughName => name in passThrough)
const templates = names.map((name) => ({ name, parts: passThrough[name].path.split('/').slice(1) }))

/** Finds the template of a path. Segments are decoded once, and each must have the format of its parameter. */
export function matchPassThrough(path: string): Match | null {
  const actualSegments = decodeSegments(path)
  if (!actualSegments) return null
  for (const { name, parts: template } of templates) {
    const params = matchSegments(template, actualSegments)
    if (params) return { name, params }
  }
  return null
}

function decodeSegments(path: string): string[] | null {
  try {
    return path.split('/').map(decodeURIComponent)
  } catch {
    return null
  }
}

function matchSegments(template: readonly string[], actualSegments: readonly string[]): Params | null {
  if (template.length !== actualSegments.length) return null
  const params: Params = { node: '', kind: 'qemu', vmid: 0, storage: '', upid: '' }
  for (const [index, expected] of template.entries()) {
    const actual = actualSegments[index] ?? ''
    const key = /^\{(\w+)\}$/.exec(expected)?.[1]
    if (key === undefined) {
      if (actual !== expected) return null
    } else if (!take(params, key, actual)) return null
  }
  return params
}

function take(params: Params, key: string, actual: string): boolean {
  if (!isKey(key) || !segment[key].test(actual)) return false
  if (key === 'vmid') params.vmid = Number(actual)
  else if (key === 'kind') params.kind = actual === 'lxc' ? 'lxc' : 'qemu'
  else params[key] = actual
  return true
}
const isKey = (key: string): key is keyof Params => key in segment

/** Reads with the user's own ticket. */
export async function forwardReadToPve(
  api: PveApi,
  request: { path: string; query: Query; clock: Clock } & ReadContext,
): Promise<PassThroughReply> {
  const match = matchPassThrough(request.path)
  if (!match) throw new AppError('not-found', 'Steward does not forward this call.')
  const entry: { path: string; query?: readonly string[] } = passThrough[match.name]
  const allowed = z.object(Object.fromEntries((entry.query ?? []).map((name) => [name, z.unknown()])))
  const stray = unknownFieldError(allowed, request.query)
  if (stray) throw stray
  const read = reads[match.name] ?? plainRead(entry.path)
  const reply = await read(api, match.params, request.query, request).catch((error: unknown) => {
    // A new guest has no RRD files yet: its history is empty, which is not an error.
    if (error instanceof PveError && /^RRD error: .*No such file/.test(error.reason))
      return { data: [], via: error.via ?? '', ms: 0 }
    throw error
  })
  const extra: { total?: number; changes?: string } = 'total' in reply || 'changes' in reply ? reply : {}
  return {
    data: reply.data,
    readAt: unixSeconds(request.clock),
    via: reply.via,
    ...(extra.total === undefined ? {} : { total: extra.total }),
    ...(extra.changes === undefined ? {} : { changes: extra.changes }),
  }
}
