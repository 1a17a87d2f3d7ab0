import type { RunCheck } from '@steward/contracts'
import { isPveTrue, parseRetentionRules, shortFingerprint, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, inform, warn } from '../../define-runbook.ts'
import type { FormContext } from '../../form/field-types.ts'
import { number, secret, text, toggle } from '../../form/fields.ts'
import { changedKeys, withEdits, type SettingEdits } from '../../resource/entries.ts'
import { defineOperation, type EntryReadings } from '../../resource/operations.ts'
import { listNames } from '../../shared/list-names.ts'
import { findStorageConfig, storageResource } from './resource.ts'
import { shorterRetention } from './retention.ts'
import { findExcludedStorageUsers, storageUserKinds, type ExcludedStorageUsers } from './excluded-users.ts'
import { say } from '../../say.ts'
import {
  contentField,
  contentTypesOf,
  fingerprintField,
  nodesField,
  storageIdField,
  userField,
  narrowContentTypesIn,
} from './fields.ts'
import {
  accessCheckStep,
  nodeListChecks,
  nodeListOf,
  nodesServed,
  readNodeStates,
  type NodeState,
} from './node-checks.ts'
import { uncheckedJobChecks } from './users.ts'

const periods = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly'] as const

const fileTypes = ['dir', 'nfs', 'cifs', 'cephfs', 'btrfs', 'glusterfs']

/** The types of storage that have a setting, for those that not all have. */
const typesWith: Readonly<Record<string, readonly string[]>> = {
  'prune-backups': [...fileTypes, 'pbs'],
  username: ['cifs', 'pbs'],
  password: ['cifs', 'pbs'],
  fingerprint: ['pbs'],
  'encryption-key': ['pbs'],
  options: ['nfs', 'cifs'],
  is_mountpoint: ['dir', 'btrfs'],
}

const ifSupported =
  (setting: string) =>
  ({ config }: FormContext): boolean =>
    config === null || (typesWith[setting]?.includes(String(config['type'])) ?? true)

const keepField = (period: (typeof periods)[number]) =>
  number({
    label: `storage-edit.keep-${period}`,
    min: 0,
    max: 10_000,
    shown: ifSupported('prune-backups'),
    current: (config) => String(parseRetentionRules(config['prune-backups'])[`keep-${period}`] ?? ''),
  }).nullish()

const Input = z.object({
  storage: storageIdField({ given: true }),
  enabled: toggle({ label: 'storage-edit.enabled', current: (config) => !isPveTrue(config['disable']) }).optional(),
  content: contentField(({ config }) => config?.['type'] ?? '', {
    current: (config) => config['content']?.split(',').filter((kind) => kind !== 'none') ?? [],
  }).optional(),
  nodes: nodesField({ current: (config) => config['nodes']?.split(',') ?? [] }).optional(),
  'keep-last': keepField('last'),
  'keep-hourly': keepField('hourly'),
  'keep-daily': keepField('daily'),
  'keep-weekly': keepField('weekly'),
  'keep-monthly': keepField('monthly'),
  'keep-yearly': keepField('yearly'),
  username: userField({ shown: ifSupported('username'), current: (config) => config['username'] ?? '' }).optional(),
  password: secret({ shown: ifSupported('password'), label: 'storage-edit.password', max: 256 }).optional(),
  key: secret({
    shown: ifSupported('encryption-key'),
    label: 'storage-add.key',
    help: 'storage-edit.key-help',
    holds: 'backup-key',
  }).optional(),
  fingerprint: fingerprintField({
    shown: ifSupported('fingerprint'),
    current: (config) => config['fingerprint'] ?? '',
  }).nullish(),
  options: text({
    label: 'storage-edit.options',
    help: 'storage-edit.options-help',
    shown: ifSupported('options'),
    max: 255,
    // A password among the options would be stored in plans and logs.
    pattern: /^(?!.*pass)[\w.:=/-]+(,[\w.:=/-]+)*$/i,
    rule: say('storage-edit.options-rule'),
    current: (config) => config['options'] ?? '',
  }).nullish(),
  mountPoint: text({
    label: 'storage-config.mount-point',
    help: 'storage-edit.mount-point-help',
    shown: ifSupported('is_mountpoint'),
    max: 255,
    pattern: /^(yes|(\/[\w.@-]+)+)$/,
    rule: say('storage-edit.mount-point-help'),
    current: (config) => config['is_mountpoint'] ?? '',
  }).nullish(),
})
type Input = z.infer<typeof Input>

type Readings = EntryReadings & {
  nodes: readonly NodeState[]
  excluded: ExcludedStorageUsers | null
  /** The new retention, if it would delete backups that are kept now. */
  shorter: string | null
  /** The fingerprint of the encryption key that the edit overwrites. */
  replacedKey?: string
}

/** Edits the settings of a storage. Those that the input leaves out stay as they are. */
export const storageEdit = defineOperation(storageResource, 'edit', {
  input: Input,
  form: { title: 'storage-edit.form' },
  async read(input, pve, { entry: now }): Promise<Omit<Readings, keyof EntryReadings>> {
    const states = now && { now, former: withEdits(now, editsOf(input, now)) }
    const key = input.key && (await findStorageConfig(pve, input.storage))?.key
    return {
      ...(key && { replacedKey: shortFingerprint(key) }),
      nodes: await readNodeStates(pve),
      excluded: states && (await findExcludedStorageUsers(input.storage, states, pve)),
      shorter: (states && (await shorterRetention('storage', states, pve))) ?? null,
    }
  },
  stored: { version: 2, added: (old: { current: StoredSettings | null }) => ({ entry: old.current }) },
  title: ({ storage }) => say('storage-edit.title', { storage }),
  checks: checksOf,
  confirm: ({ storage }, { replacedKey, shorter }) => (replacedKey || shorter ? storage : null),
  declaration: (_, { replacedKey: key }) => (key ? say('storage-remove.declaration', { key }) : null),
  edits: (input, { entry }) => editsOf(input, entry ?? {}),
  steps: (input, { id, entry, nodes, replacedKey }, write) => [
    write(
      (input.password ?? input.key) && {
        parameters: {
          ...(input.password && { password: [input.password] }),
          ...(input.key && { 'encryption-key': [input.key] }),
        },
        ...(replacedKey && { deletes: [`encryption-key ${replacedKey}`] }),
        undo: { notPossible: say(input.key ? 'storage-edit.undo-key' : 'storage-edit.undo-password') },
      },
    ),
    ...nodesToCheck(input, entry ?? {}, nodes)
      .filter(({ online }) => online)
      .map(({ name }) => ({ ...accessCheckStep(id, name), branch: name })),
  ],
  impact: (_, { excluded, shorter }) => ({
    downtime: excluded?.guests.length ? 'maybe' : 'none',
    data: shorter === null ? 'none' : 'old-backups',
    says: null,
  }),
})

function retentionOf(input: Input, current: StoredSettings): string | undefined {
  const edited = periods.flatMap((period) =>
    input[`keep-${period}`] === undefined ? [] : [[`keep-${period}`, Number(input[`keep-${period}`])] as const],
  )
  if (edited.length === 0) return undefined
  const rules = Object.entries({ ...parseRetentionRules(current['prune-backups']), ...Object.fromEntries(edited) })
  return (
    rules
      .flatMap(([rule, count]) => (count > 0 ? [`${rule}=${count}`] : []))
      .toSorted()
      .join(',') || 'keep-all=1'
  )
}

const editsOf = (input: Input, current: StoredSettings): SettingEdits => ({
  disable: input.enabled === undefined ? undefined : input.enabled ? null : '1',
  content: input.content?.toSorted().join(','),
  nodes: input.nodes && (input.nodes.toSorted().join(',') || null),
  'prune-backups': retentionOf(input, current),
  username: input.username,
  fingerprint: input.fingerprint,
  options: input.options,
  is_mountpoint: input.mountPoint,
})

const editedKeys = (input: Input, from: StoredSettings): string[] =>
  changedKeys(storageResource, { from, to: withEdits(from, editsOf(input, from)) })

/** The nodes that get the storage, or all of its nodes if the way to reach it changes. */
function nodesToCheck(input: Input, current: StoredSettings, nodes: readonly NodeState[]): NodeState[] {
  const next = withEdits(current, editsOf(input, current))
  if (isPveTrue(next['disable'])) return []
  const affectsAll =
    input.password !== undefined ||
    ['disable', 'username', 'fingerprint', 'options', 'is_mountpoint'].some((key) =>
      editedKeys(input, current).includes(key),
    )
  const before = affectsAll ? [] : nodesServed(nodes, nodeListOf(current))
  return nodesServed(nodes, nodeListOf(next)).filter((node) => !before.includes(node))
}

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { storage } = input
  const { excluded, shorter, nodes } = readings
  const current = readings.entry ?? {}
  const type = current['type'] ?? ''
  const keys = [
    ...editedKeys(input, current),
    ...(input.password ? ['password'] : []),
    ...(input.key ? ['encryption-key'] : []),
  ]
  const possible: readonly string[] = [...contentTypesOf(type), ...narrowContentTypesIn(current)]
  const unsupported = [
    ...keys.filter((key) => typesWith[key]?.includes(type) === false),
    ...(input.content ?? []).filter((content) => !possible.includes(content)),
  ]
  const unchecked = nodesToCheck(input, current, nodes).map(({ name }) => name)
  const listed = [
    ...new Set([...unchecked, ...(input.nodes ?? []).filter((node) => !nodeListOf(current).includes(node))]),
  ]
  return listChecks(
    keys.length === 0 && inform('same', say('config.same')),
    unsupported.length > 0 && block('type', say('storage-edit.unsupported', { type, keys: unsupported.join(', ') })),
    listed.length > 0 && nodeListChecks(nodes, listed),
    shorter !== null && warn('retention', say('storage-edit.keeps-less', { rules: shorter })),
    input.key?.isUnusable && warn('key-unusable', say('storage-add.key-unusable', { storage })),
    readings.replacedKey && warn('key', say('storage-remove.key', { storage, key: readings.replacedKey })),
    type === 'pbs' && keys.includes('username') && warn('owner', say('backup.other-owner', { storage })),
    keys.includes('options') && warn('remount', say('storage-edit.remount')),
    uncheckedJobChecks(excluded?.uncheckedJobs),
    storageUserKinds.flatMap((users) =>
      excluded?.[users]?.length
        ? [warn(users, say(`storage-edit.${users}-excluded`, { storage, names: listNames(excluded[users]) }))]
        : [],
    ),
  )
}
