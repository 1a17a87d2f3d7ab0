import type { TranslatableMessage } from '@steward/contracts'
import { inOneSpelling, type StoredSettings } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { ActText } from '../text.ts'

/** New values by PVE's keys; null removes a setting. */
export type SettingEdits = Readonly<Record<string, string | null>>

const valueIn = (settings: SettingEdits, key: string): string | null => {
  const value = settings[key] ?? null
  return value === null || (key === 'disable' && value === '0') ? null : inOneSpelling(key, value)
}

/** The edits that differ from the current settings. `undefined` leaves a setting as it is. */
export const effectiveEdits = (
  current: StoredSettings,
  wanted: Readonly<Record<string, string | null | undefined>>,
): SettingEdits =>
  Object.fromEntries(
    Object.entries(wanted).flatMap(([key, value]) =>
      value === undefined || valueIn({ [key]: value }, key) === valueIn(current, key) ? [] : [[key, value]],
    ),
  )

type EntryEdit = {
  id: string
  call: 'PUT /storage/{storage}' | 'PUT /cluster/replication/{id}'
  entry: string
  title: TranslatableMessage
  current: StoredSettings
  edits: SettingEdits
  /** Parameters that cannot be read back, such as a password. */
  writeOnly?: Readonly<Record<string, ActText>>
  read: (pve: PveReader) => Promise<StoredSettings | undefined>
}

/** Edits an entry of one of the cluster's lists. Only the edited keys are sent, so PVE keeps all others. */
export function editEntryStep({ id, call, entry, title, current, edits, writeOnly, read }: EntryEdit): Step {
  const keys = Object.keys(edits)
  const pick = (settings: SettingEdits) => Object.fromEntries(keys.map((key) => [key, valueIn(settings, key)]))
  const has = async (pve: PveReader, wanted: SettingEdits) => {
    const found = await read(pve)
    return found !== undefined && keys.every((key) => valueIn(found, key) === valueIn(wanted, key))
  }
  const verify = (wanted: SettingEdits) => async (pve: PveReader) =>
    (await has(pve, wanted)) ? null : say('put-back.not-saved', { id })
  const write = (wanted: SettingEdits, more = {}) => {
    const values = Object.entries(pick(wanted))
    const removed = values.flatMap(([key, value]) => (value === null ? [key] : []))
    const set = Object.fromEntries(values.flatMap(([key, value]) => (value === null ? [] : [[key, value]])))
    return pveshAct(
      call,
      { id: entry, storage: entry },
      {
        node: null,
        parameters: { ...set, ...more, ...(removed.length > 0 && { delete: removed.join(',') }) },
      },
    )
  }
  const step = {
    id: 'write',
    title,
    act: keys.length > 0 || writeOnly ? write(edits, writeOnly) : null,
    change: keys.map((key) => ({ what: key, from: valueIn(current, key), to: valueIn(edits, key) })),
    guard: async (pve: PveReader) =>
      (await has(pve, current)) || (await has(pve, edits)) ? null : say('put-back.changed', { id }),
    verify: verify(edits),
    atomic: true,
  }
  if (writeOnly)
    return { ...step, isFinalFailure: () => true, undo: { notPossible: say('storage-edit.undo-password') } }
  return {
    ...step,
    isAlreadyDone: (pve) => has(pve, edits),
    undo: {
      says: say('config.undo'),
      act: () => (keys.length > 0 ? write(current) : null),
      verify: verify(current),
      overwrites: { now: async (pve) => pick((await read(pve)) ?? {}), wrote: pick(edits), back: () => pick(current) },
    },
  }
}
