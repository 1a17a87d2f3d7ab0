import { isFileBasedStorage, isPveTrue, type StoredSettings } from '@steward/pve-format'
import type { T } from '../../messages/index.ts'
import { contentTypeLabel, sortContentTypes } from './labels.ts'

/** `key` is PVE's name of the setting. `fields`: those of `storage-edit` that change it. */
export type StorageSettingRow = { key: string; label: string; value: string; fields?: readonly string[] }

/** PVE does not allow changing these. */
const fixed = [
  ['server', 'server'],
  ['export', 'share'],
  ['share', 'share'],
  ['datastore', 'share'],
  ['path', 'path'],
  ['pool', 'pool'],
  ['vgname', 'pool'],
  ['thinpool', 'pool'],
] as const

const retentionFields = ['keep-last', 'keep-hourly', 'keep-daily', 'keep-weekly', 'keep-monthly', 'keep-yearly']

/** The rows of a storage's Options tab. Settings that Steward does not know come last, as they are. */
export function storageSettingRows(settings: StoredSettings, key: string | undefined, t: T): StorageSettingRow[] {
  const type = settings['type'] ?? ''
  const editable = (name: string, label: string, fields: readonly string[], unset: string = t('storage:notSet')) => ({
    key: name,
    label,
    value: settings[name] ?? unset,
    fields,
  })
  const content = sortContentTypes(settings['content']?.split(',') ?? []).map((candidate) =>
    contentTypeLabel(candidate, t),
  )
  const hasAccount = type === 'cifs' || type === 'pbs'
  const known: (StorageSettingRow | false)[] = [
    ...fixed.map(
      ([name, word]) => name in settings && { key: name, label: t(`storage:${word}`), value: settings[name] ?? '' },
    ),
    { ...editable('content', t('storage:content'), ['content']), value: content.join(t('comma')) },
    editable('nodes', t('storage:onlyNodes'), ['nodes'], t('storage:allNodes')),
    {
      ...editable('disable', t('storage:off'), ['enabled']),
      value: t(isPveTrue(settings['disable']) ? 'storage:offYes' : 'storage:offNo'),
    },
    (type === 'pbs' || isFileBasedStorage(type)) &&
      editable('prune-backups', t('storage:prune'), retentionFields, t('storage:keepAll')),
    hasAccount && editable('username', t('storage:account'), ['username', 'password']),
    type === 'pbs' && editable('fingerprint', t('storage:fingerprint'), ['fingerprint']),
    type === 'pbs' && {
      key: 'encryption-key',
      label: t('storage:key'),
      value: key?.slice(0, 23) ?? t('storage:notSet'),
      fields: ['key'],
    },
    (type === 'nfs' || type === 'cifs') && editable('options', t('storage:mountOptions'), ['options']),
    (type === 'dir' || type === 'btrfs') && editable('is_mountpoint', t('storage:mountPoint'), ['mountPoint']),
  ]
  const rows = known.filter((row) => row !== false)
  const others = Object.entries(settings)
    .filter(([name]) => name !== 'type' && name !== 'shared' && !rows.some((row) => row.key === name))
    .toSorted(([a], [b]) => a.localeCompare(b))
  return [...rows, ...others.map(([name, value]) => ({ key: name, label: name, value }))]
}
