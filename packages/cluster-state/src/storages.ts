import type { NodeRow, StorageRow } from '@steward/contracts'
import type { PveResource } from '@steward/pve-format'
import { allowedContentOf } from '@steward/pve-format'
import { stabilizeSignificantBytes } from './hysteresis.ts'

type StorageContext = {
  nodes: ReadonlyMap<string, NodeRow>
  before: ReadonlyMap<string, StorageRow>
  /** Reserved bytes, neither used nor available, by `node/storage`. They hardly ever change. */
  reserved: ReadonlyMap<string, number> | undefined
}

/** Builds one row per storage and node. */
export function buildStorageRows(resources: readonly PveResource[], context: StorageContext): Map<string, StorageRow> {
  const rows = new Map<string, StorageRow>()
  for (const raw of resources) {
    if (raw.type !== 'storage' || raw.storage === undefined || raw.node === undefined) continue
    const id = `${raw.node}/${raw.storage}`
    rows.set(id, toStorage({ id, node: raw.node, storage: raw.storage }, raw, context))
  }
  return rows
}

function toStorage(
  identity: Pick<StorageRow, 'id' | 'node' | 'storage'>,
  raw: PveResource,
  context: StorageContext,
): StorageRow {
  const node = context.nodes.get(identity.node)
  const before = context.before.get(identity.id)
  // PVE calls a lost node's storages "available" for five minutes, like its guests.
  const nodeLost = node === undefined || node.state === 'offline'
  const available = raw.status === 'available' && !nodeLost
  // A Backup Server reports zeros to an account that is limited to a namespace, and so does iSCSI.
  const hasNoSize = raw.maxdisk === 0
  const used = available && !hasNoSize ? stabilizeSignificantBytes(before?.used, raw.disk) : null
  const max = hasNoSize ? null : (raw.maxdisk ?? before?.max ?? null)
  const reserved = context.reserved?.get(identity.id) ?? reservedBefore(before)
  return {
    ...identity,
    state: available ? 'available' : 'unknown',
    unknown: unknownReason(node, available, before),
    fault: null,
    kind: raw.plugintype ?? before?.kind ?? null,
    // PVE lists the content types in random order: they are sorted, so that nothing seems to change.
    content: raw.content === undefined ? (before?.content ?? []) : allowedContentOf(raw.content.split(',')).toSorted(),
    shared: Boolean(raw.shared),
    used,
    max,
    free: used === null || max === null || reserved === null ? null : Math.max(0, max - used - reserved),
  }
}

function unknownReason(
  node: NodeRow | undefined,
  available: boolean,
  before: StorageRow | undefined,
): StorageRow['unknown'] {
  if (node === undefined) return 'node-offline'
  if (node.state === 'offline') return node.unknown === 'node-silent' ? 'node-silent' : 'node-offline'
  if (available) return node.stalledSince ? 'statistics-stalled' : null
  if (node.unknown === 'starting' || (node.state === 'cut-off' && node.startedAt === null)) return 'starting'
  if (before?.unknown === 'read-failed') return 'read-failed'
  // A storage that hangs stops the node's statistics, so the last known values are kept.
  return node.state === 'unknown' || node.stalledSince ? 'statistics-stalled' : 'read-failed'
}

/** After a restart, the saved row still contains the value. */
function reservedBefore(before: StorageRow | undefined): number | null {
  if (!before) return null
  const { used, max, free } = before
  return used === null || max === null || free === null ? null : max - used - free
}
