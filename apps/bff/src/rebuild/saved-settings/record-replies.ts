import { PveError } from '@steward/pve-client'
import { savedReplyKey, type SavedGuest, type SavedSettings } from '@steward/pve-format'
import { findFirewallTarget, readAccess, readFirewallConfig, type PveReader } from '@steward/runbooks'
import { CallPausedError } from '../../pve/readers/scheduler/hang-guard.ts'

type Reader = Pick<PveReader, 'get'>
export type Reads = (pve: Reader) => (() => Promise<unknown>)[]

const clusterPaths = [
  '/storage',
  '/pools',
  '/cluster/backup',
  '/cluster/replication',
  '/cluster/options',
  '/cluster/status',
  '/cluster/mapping/pci',
  '/cluster/mapping/usb',
  '/cluster/mapping/dir',
  '/cluster/ha/resources',
  '/access/domains',
] as const

const nodeParts = [
  'network',
  'dns',
  'time',
  'config',
  'apt/repositories',
  'disks/lvm',
  'disks/lvmthin',
  'disks/directory',
] as const

/** Without these privileges, PVE silently lists only a part. Steward's own reading account has them all. */
const neededForWholeList: readonly (readonly [call: RegExp, path: string, privilege: string])[] = [
  [/^\/storage$/, '/storage', 'Datastore.Audit'],
  [/^\/pools$/, '/pool', 'Pool.Audit'],
  [/^\/cluster\/replication$/, '/vms', 'VM.Audit'],
  [/^\/cluster\/options$/, '/', 'Sys.Audit'],
  [/^\/cluster\/mapping\//, '/mapping', 'Mapping.Audit'],
  [/^\/access\/acl$/, '/access', 'Sys.Audit'],
  [/^\/access\/(users|groups)$/, '/access/groups', 'Sys.Audit'],
  [/\/network$/, '/sdn/zones/localnetwork', 'SDN.Audit'],
]

/** The other calls are still worth sending: the node has answered, or only slow calls pause after one has timed out. */
const isRefusal = (error: unknown): boolean =>
  error instanceof CallPausedError ||
  (error instanceof PveError &&
    ['forbidden', 'failed', 'not-in-this-version', 'bad-request', 'bad-reply'].includes(error.kind))

function ignoreRefusal(error: unknown): void {
  if (!isRefusal(error)) throw error
}

const isAbsent = (error: unknown): boolean =>
  error instanceof PveError && (error.kind === 'not-in-this-version' || error.reason.includes('not installed'))

function firewallReads(pve: Reader, node: string, scopes: readonly string[], guests: readonly SavedGuest[] = []) {
  const hosts = { nodes: [{ name: node }], guests: guests.map((guest) => ({ ...guest, node })) }
  return scopes
    .flatMap((scope) => findFirewallTarget(scope, hosts) ?? [])
    .map((target) => () => readFirewallConfig(pve, target))
}

export const guestReads =
  (node: string, guests: readonly SavedGuest[]): Reads =>
  (pve) =>
    firewallReads(
      pve,
      node,
      guests.map(({ vmid }) => `guest/${vmid}`),
      guests,
    )

export const nodeReads =
  (node: string): Reads =>
  (pve) => [
    ...clusterPaths.map((path) => () => pve.get(path)),
    () => readAccess(pve),
    ...firewallReads(pve, node, ['datacenter', `node/${node}`]),
    ...nodeParts.map((part) => () => pve.get(`/nodes/{node}/${part}`, { node })),
    () => pve.get('/nodes/{node}/disks/list', { node, 'include-partitions': true, skipsmart: true }),
    async () => {
      for (const { name } of await pve.get('/nodes/{node}/disks/zfs', { node }))
        await pve.get('/nodes/{node}/disks/zfs/{name}', { node, name }).catch(ignoreRefusal)
    },
  ]

/** Runs the readers that a rebuild uses, and keeps their replies. One that PVE refuses keeps its earlier value. */
export async function recordReplies(
  pve: Pick<PveReader, 'get' | 'may'>,
  reads: Reads,
  earlierReplies: SavedSettings['replies'],
): Promise<Pick<SavedSettings, 'replies' | 'unread'>> {
  const replies: Record<string, unknown> = {}
  const unread = new Set<string>()
  const asked = new Map<string, Promise<unknown>>()

  async function record(key: string, path: string, send: () => Promise<unknown>): Promise<unknown> {
    const earlier = earlierReplies[key]
    const isPartial = neededForWholeList.some(([call, at, privilege]) => call.test(path) && !pve.may(at, privilege))
    try {
      if (isPartial) throw new PveError({ kind: 'forbidden', reason: 'partial list', call: key, path })
      replies[key] = await send()
    } catch (error) {
      if (!isRefusal(error) || isAbsent(error)) throw error
      unread.add(key)
      if (earlier === undefined) throw error
      replies[key] = earlier
    }
    return replies[key]
  }

  const get: Reader['get'] = (path, ...args) => {
    const key = savedReplyKey(path, args[0])
    const reply = asked.getOrInsertComputed(key, () => record(key, path, () => pve.get(path, ...args)))
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the key holds the reply of this very call
    return reply as Promise<never>
  }
  for (const read of reads({ get })) await read().catch(ignoreRefusal)
  return { replies, unread: [...unread] }
}
