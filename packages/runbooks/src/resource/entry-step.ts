import type { TranslatableMessage } from '@steward/contracts'
import { maskedValue, type StoredSettings } from '@steward/pve-format'
import { pveshAct, withDigest, type PveAct } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { ActText } from '../text.ts'
import { changedKeys, readDigest, readEntry, withEdits, type EntryChange, type PveList } from './entries.ts'

export type EntryStepOptions = Partial<Step> & {
  /** The settings that identify the state before and after; by default those that change. */
  compared?: readonly string[]
  undoSays?: TranslatableMessage
  /** Parameters that cannot be read back, such as a password. */
  parameters?: Readonly<Record<string, ActText>>
  /** Parameters that change nothing, but that an edit and its undo must have. */
  editParameters?: StoredSettings | undefined
}

/** The call that adds, edits or removes an entry. An edit sends only what changes, so PVE keeps all other settings. */
function entryAct(
  list: PveList,
  change: EntryChange,
  more: EntryStepOptions['parameters'] = {},
  editParameters: StoredSettings = {},
): PveAct | null {
  const { id, from, to } = change
  const changed = Object.fromEntries(
    changedKeys(list, change).map((key) => [
      key,
      to?.[key] ?? (list.clearsWithEmpty ? (list.defaults?.[key] ?? '') : null),
    ]),
  )
  if (from && to && Object.keys({ ...changed, ...more }).length === 0) return null
  const { values, ...options } = to ? (list.adaptCall?.(changed, change) ?? { values: changed }) : { values: {} }
  if (list.actOf) return list.actOf(change, { ...withEdits(null, values), ...more })
  const deleted = Object.entries(values).flatMap(([key, value]) => (value === null ? [key] : []))
  const call = !to ? `DELETE ${list.entryPath}` : from ? `PUT ${list.entryPath}` : `POST ${list.path}`
  const parameters: Record<string, ActText> = {
    ...(!call.includes(`{${list.idKey}}`) && { [list.idKey]: id }),
    ...withEdits(null, values),
    ...more,
    ...(from && to && editParameters),
    ...(deleted.length > 0 && { delete: deleted.join() }),
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- paths and fields are checked where the list is defined
  return pveshAct(call as 'POST /storage', { path: { [list.idKey]: id }, node: null, parameters, ...options })
}

/** The one way to add, edit or remove an entry of a list, with guard, digest, verification and undo. */
export function entryStep(
  list: PveList,
  change: EntryChange,
  { compared, parameters, editParameters, undoSays, ...overrides }: EntryStepOptions & { title: TranslatableMessage },
): Step {
  const { id, from, to } = change
  const keys = changedKeys(list, change)
  const isEdit = from !== null && to !== null
  // A removal also loses settings that were added since the plan, and an empty new entry must not be somebody else's.
  const matters = (key: string) =>
    compared?.includes(key) ?? (to === null || keys.includes(key) || (from === null && keys.length === 0))
  const read = (pve: PveReader) => readEntry(list, id, pve)
  const isIn =
    (expected: StoredSettings | null, counts = matters) =>
    async (pve: PveReader) => {
      const found = await read(pve)
      return found && expected ? !changedKeys(list, { from: found, to: expected }).some(counts) : found === expected
    }
  const verify = (expected: StoredSettings | null) => async (pve: PveReader) =>
    (await isIn(expected, isEdit ? (key) => keys.includes(key) : matters)(pve))
      ? null
      : say(expected ? 'put-back.not-saved' : 'resource.still', { id })
  const overwritten = (settings: StoredSettings | null) =>
    isEdit ? Object.fromEntries(keys.map((key) => [key, settings?.[key] ?? null])) : { ...settings }
  const digest = isEdit && { digest: (pve: PveReader) => readDigest(list, id, pve) }
  const back = entryAct(list, { id, from: to, to: from }, {}, editParameters)
  return {
    id: isEdit ? 'write' : to ? 'create' : 'remove',
    act: entryAct(list, change, parameters, editParameters),
    change: keys.map((what) => ({ what, from: from?.[what] ?? null, to: to?.[what] ?? null })),
    ...(from && { assumes: overwritten(from) }),
    ...digest,
    // Reading the entry proves nothing about a new password.
    ...(isEdit && parameters ? { isFinalFailure: () => true } : { isAlreadyDone: isIn(to) }),
    guard: async (pve) => ((await isIn(from)(pve)) || (await isIn(to)(pve)) ? null : say('put-back.changed', { id })),
    verify: verify(to),
    atomic: true,
    undo: {
      says: undoSays ?? say(isEdit ? 'config.undo' : `resource.undo-${to ? 'create' : 'remove'}`, { id }),
      act: (_, current) => back && withDigest(back, current),
      verify: verify(from),
      overwrites: {
        object: `${list.path} ${id}`,
        now: async (pve) => overwritten(await read(pve)),
        wrote: overwritten(to),
        back: () => overwritten(from),
        ...(from === null && { says: say('resource.changed-since', { id }) }),
        ...digest,
      },
    },
    ...(keys.some((key) => from?.[key] === maskedValue) && {
      undo: { notPossible: say('storage-edit.undo-password') },
    }),
    ...overrides,
  }
}
