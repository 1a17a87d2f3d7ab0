import type { StorageRow } from '@steward/contracts'
import type { StorageConfig } from '@steward/diagnostics'
import { allowedContentOf } from '@steward/pve-format'
import { reportsNoSize } from '@steward/verdicts'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import type { Anonymizer } from './anonymizer.ts'
import { withoutEmptyValues, type WorldEntry } from './guests.ts'
import { keepIfKnown } from './nodes.ts'

type Context = { source: ReadingsSource; names: Anonymizer; now: number }

/** The simulator knows these types; any other becomes the most similar one. */
const types = ['dir', 'nfs', 'lvmthin', 'zfspool', 'btrfs', 'pbs', 'cifs', 'lvm', 'rbd', 'cephfs', 'iscsi', 'zfs']
const contents = ['images', 'rootdir', 'iso', 'vztmpl', 'backup', 'snippets', 'import', 'none']

/** Uses `GET /storage`, or without the permission to it, each node's row of the storage. */
export function anonymizeStorages(context: Context): WorldEntry[] {
  const { source } = context
  const rows = Map.groupBy(source.clusterState().storages.values(), ({ storage }) => storage)
  const configs = source.gathered().inputs.storageConfig.read.get('*')?.value ?? []
  const others = [...rows].flatMap(([storage, [row]]) =>
    configs.some((config) => config.storage === storage) ? [] : [{ storage, type: row?.kind ?? 'dir' }],
  )
  return [...configs, ...others].map((config) => writeStorage(config, rows.get(config.storage) ?? [], context))
}

function writeStorage(config: StorageConfig, rows: readonly StorageRow[], context: Context): WorldEntry {
  const { source, names, now } = context
  const { storage, type, path, server } = config
  const shared = config.shared === 1 || rows.some((row) => row.shared)
  const known = rows.filter(({ max }) => max !== null)
  // Only an account for one namespace learns no size from a Backup Server.
  const isLimited = type === 'pbs' && rows.some(reportsNoSize)
  const perNode = (value: (row: StorageRow) => number | null) =>
    shared || known.length === 0
      ? null
      : Object.fromEntries(
          known.flatMap((row) => (value(row) === null ? [] : [[names.name('node', row.node), value(row)]])),
        )
  const waiting = (source.gathered().inputs.pvestatd.read.get('*')?.value ?? []).filter(({ waitsFor }) =>
    waitsFor.includes(storage),
  )
  const hangsOn = waiting.map(({ node }) => node)
  const since = hangsOn.flatMap((node) => source.clusterState().nodes.get(node)?.stalledSince ?? [])
  const offlineOn = rows
    .filter(({ node, state, unknown }) => state === 'unknown' && unknown === 'read-failed' && !hangsOn.includes(node))
    .map(({ node }) => names.name('node', node))
  return withoutEmptyValues({
    id: names.name('storage', storage),
    type: keepIfKnown(type, types) ?? (shared ? 'nfs' : 'dir'),
    content: allowedContentOf(config.content?.split(',') ?? rows[0]?.content)
      .filter((kind) => contents.includes(kind))
      .join(','),
    shared,
    nodes: config.nodes?.split(',').map((node) => names.name('node', node)),
    ...(config.disable === 1 && { disabled: true }),
    total: known[0]?.max ?? (isLimited ? 1024 ** 4 : 0),
    ...(isLimited && { backupServer: { accounts: { 'root@pam': { role: 'DatastoreAdmin', namespace: 'own' } } } }),
    used: known.find(({ used }) => used !== null)?.used ?? 0,
    totalOn: perNode(({ max }) => max),
    usedOn: perNode(({ used }) => used),
    path: path === undefined ? null : names.name('folder', path),
    ...(hangsOn.length > 0 && {
      hangsOn: hangsOn.map((node) => names.name('node', node)),
      hangingFor: Math.max(30, now - Math.min(now, ...since)),
    }),
    ...(offlineOn.length > 0 && { offlineOn }),
    config: withoutEmptyValues({
      server: server === undefined ? null : (names.address(server) ?? names.name('domain', server)),
      namespace: isLimited ? 'own' : null,
      'prune-backups': formatRetention(config['prune-backups']),
    }),
    volumes: brokenOf(storage, context),
  })
}

/** Backups that the server found damaged; others are not read. */
function brokenOf(storage: string, { source, now }: Context): WorldEntry[] | null {
  const broken = source.gathered().inputs.brokenBackups.read.get(storage)?.value ?? []
  const made = broken.flatMap(({ volid, vmid, takenAt }) =>
    vmid === null || takenAt === null
      ? []
      : [
          {
            name: `backup/${volid.includes(':backup/ct/') ? 'ct' : 'vm'}/${vmid}/${new Date(takenAt * 1000).toISOString().slice(0, 19)}Z`,
            content: 'backup',
            format: volid.includes(':backup/ct/') ? 'pbs-ct' : 'pbs-vm',
            size: 1024 ** 3,
            vmid,
            age: Math.max(0, now - takenAt),
            verification: {
              state: 'failed',
              upid: 'UPID:backup:00000001:00000001:00000001:00000001:verificationjob::root@pam:',
            },
          },
        ],
  )
  return made.length === 0 ? null : made
}

/** For example "keep-daily=7,keep-weekly=4", which some calls return as an object. */
export function formatRetention(value: unknown): string | null {
  const text =
    typeof value === 'string'
      ? value
      : typeof value === 'object' && value !== null
        ? Object.entries(value)
            .map(([name, count]) => `${name}=${String(count)}`)
            .join(',')
        : ''
  const kept = text
    .split(',')
    .filter((option) => /^keep-(all|last|hourly|daily|weekly|monthly|yearly)=\d{1,4}$/.test(option))
  return kept.length === 0 ? null : kept.join(',')
}
