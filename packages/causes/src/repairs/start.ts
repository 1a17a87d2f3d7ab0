import type { InputOf } from '@steward/contracts'
import { type ConfigValues, isStartSetting } from '@steward/pve-format'
import type { Context } from '../context.ts'
import type { RepairLabel } from '../text.ts'
import { backUpNow, replicateNow } from './backups.ts'
import { plan, type RepairBuilder, valueOf, when, withValues } from './builders.ts'
import { migrateGuest, startGuest, takeSnapshot } from './guests.ts'

type Lines = Readonly<Record<string, string | null>>
type Preparation = NonNullable<InputOf<'guest-repair-start'>['prepare']>

export const isStart = ({ values }: Context): boolean => /^(?:qm|vz|ha)start$/.test(String(values['taskType']))

/** After a failed start: changes settings (null removes one) and starts the guest, in one run. */
export const changeAndStart = (
  label: RepairLabel,
  change: (config: ConfigValues, context: Context) => Lines | null,
  more: { others?: true } = {},
): RepairBuilder =>
  plan(label, 'guest-repair-start', (context) => {
    const { vmid, guest } = context
    if (!guest || !isStart(context)) return null
    const changes = Object.entries(change(guest.config, context) ?? {})
      .map(([key, to]) => ({ key, from: guest.config[key] ?? null, to }))
      .filter(({ from, to }) => from !== to)
    return changes.length > 0 && changes.every(({ key }) => isStartSetting(key)) ? { vmid, changes, ...more } : null
  })

/** After a failed start: removes an obstacle outside the guest's settings, and starts it. `target` names a value. */
export const prepareAndStart = (label: RepairLabel, action: Preparation['action'], target: string): RepairBuilder =>
  plan(label, 'guest-repair-start', (context) => {
    const value = valueOf(context, target)
    return isStart(context) && value !== undefined ? { vmid: context.vmid, prepare: { action, target: value } } : null
  })

/** Removes the setting that the value `key` names. */
export const startWithout = changeAndStart('remove-device-and-start', (_, { values }) =>
  values['key'] === undefined ? null : { [values['key']]: null },
)

export const enableStorageAndStart = prepareAndStart('enable-storage-and-start', 'enable-storage', 'storage')

export const undoChangesAndStart = changeAndStart(
  'revert-last-changes-and-start',
  (_, { changedSettings }) => changedSettings ?? null,
)

export const startWithDebugLog = when(
  ({ values }) => values['taskType'] === 'vzstart',
  plan('start-with-debug-log', 'guest-repair-start', ({ vmid }) => ({ vmid, debug: true })),
)

const retries = new Map([
  ['qmstart', startGuest],
  ['vzstart', startGuest],
  ['hastart', startGuest],
  ['qmsnapshot', takeSnapshot],
  ['vzsnapshot', takeSnapshot],
  ['vzdump', backUpNow],
  ['qmigrate', migrateGuest],
  ['vzmigrate', migrateGuest],
  ['replication', replicateNow],
])

/** Repeats the operation that has failed. */
export const retry: RepairBuilder = (context) => retries.get(String(context.values['taskType']))?.(context) ?? null

export const allowHookScriptAndStart = withValues(
  () => ({ key: 'hookscript' }),
  prepareAndStart('make-executable-and-start', 'make-executable', 'key'),
)
