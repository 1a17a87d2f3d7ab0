import type { StorageRow } from '@steward/contracts'
import { storageVerdict, type StorageFacts } from '@steward/verdicts'
import { unknownReasonLabel } from '../../cluster/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export const storageKinds = [
  'dir',
  'nfs',
  'cifs',
  'lvm',
  'lvmthin',
  'zfspool',
  'zfs',
  'rbd',
  'cephfs',
  'iscsi',
  'iscsidirect',
  'btrfs',
  'glusterfs',
  'pbs',
  'esxi',
] as const

export const contentKinds = ['images', 'rootdir', 'backup', 'iso', 'vztmpl', 'snippets', 'import'] as const

/** PVE takes no other files from a browser. */
export const uploadableContentKinds = ['iso', 'vztmpl', 'import'] as const

/** The label of a storage type. An unknown type is shown as PVE's raw value. */
export function storageTypeLabel(kind: string | null, t: T): string {
  if (kind === null) return t('overview:kindUnknown')
  const known = storageKinds.find((candidate) => candidate === kind)
  return known ? t(`storage:kind-${known}`) : sanitizeInlineName(kind, 24)
}

export const isOnDegradedPool = ({ zfsPool }: Pick<StorageRow, 'zfsPool'>): boolean => zfsPool?.health === 'DEGRADED'

export function storageStateLabel(row: StorageFacts & Pick<StorageRow, 'zfsPool'>, t: T): string {
  const { state, reason } = storageVerdict(row)
  const name = sanitizeInlineName(row.zfsPool?.name ?? '')
  if (state === 'usable') return isOnDegradedPool(row) ? t('storage:poolDegraded', { name }) : t('storage:isAvailable')
  if (reason !== null && reason !== 'node-offline') return t(`storage:fault-${reason}`, { name })
  return unknownReasonLabel(row.unknown ?? 'not-read-yet', t)
}

export function contentTypeLabel(content: string, t: T): string {
  const known = contentKinds.find((kind) => kind === content)
  return known ? t(`storage:content-${known}`) : sanitizeInlineName(content, 24)
}

/** Sorts content types into a fixed order, because PVE's own is arbitrary. */
export function sortContentTypes(content: readonly string[]): string[] {
  const rank = (other: string) => {
    const at = contentKinds.findIndex((known) => known === other)
    return at < 0 ? contentKinds.length : at
  }
  return content.toSorted((a, b) => rank(a) - rank(b))
}
