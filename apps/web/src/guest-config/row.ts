import type { GuestRow, RunbookId } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { T } from '../messages/index.ts'
import type { SettingId } from './settings.ts'

/** The input of a guest's rows. `config` includes the values that wait for the next start. */
export type RowSource = {
  t: T
  guest: Pick<GuestRow, 'vmid' | 'kind' | 'template' | 'name' | 'pool' | 'ha'>
  config: ConfigValues
}

/** A change that is made in an open row. */
export type SettingEdit = {
  /** The value of `?edit=`. */
  id: string
  /** A second `?edit=` value that opens this edit, if it is the first of its kind. */
  alias?: SettingId
  /** The label of the link that opens the edit. */
  verb: string
  /** The label of the submit button, if it is not "Apply". */
  button?: string
  runbook: RunbookId
  /** The fields of the runbook's form to show; by default all. */
  fields?: readonly string[]
  /** Fixed values that have no field. With `fields: []` they are the whole input, and the runbook needs no form. */
  given?: Readonly<Record<string, string>>
  /** Initial values of fields. */
  first?: Readonly<Record<string, string>>
  /** Configuration lines that the fields read instead of the guest's own. */
  lines?: ConfigValues
  /** The initial values already amount to a change, so the plan is shown at once. */
  adds?: true
  /** The change only takes effect in a running guest after a reboot. */
  mayWait?: true
  /** The change destroys data or has manual steps, so it is confirmed on the plan's page. */
  opensPlan?: true
  /** With `opensPlan`: its form comes first, on a page of its own. */
  opensForm?: true
}

export type SettingRow = {
  id: string
  label: string
  value: string
  /** Follows the value in a lighter colour. */
  detail?: string
  /** The detail names a risk. */
  isRisky?: boolean
  /** The configuration keys that this row represents. */
  keys: readonly string[]
  /** The row's edits. The first is shown as a link, and the others in the row's menu. */
  edits: readonly SettingEdit[]
}

/** `adds`: links below its label, which open a new row. */
export type RowGroup = { id: string; label: string; rows: readonly SettingRow[]; adds?: readonly SettingEdit[] }

type Plain = Pick<SettingRow, 'value' | 'detail' | 'keys'> &
  Partial<Pick<SettingEdit, 'runbook' | 'fields'>> & { mayWait?: boolean }

/** A row with one change, by default of fields of `guest-config`. */
export function settingRow(t: T, id: SettingId, plain: Plain): SettingRow {
  const { runbook = 'guest-config', fields, mayWait, ...shown } = plain
  const edit = { id, verb: t('guestSettings:edit'), runbook, ...(fields && { fields }), ...(mayWait && { mayWait }) }
  return { id, label: t(`guestSettings:${id}`), ...shown, edits: [edit] }
}

/** Joins phrases with the language's list separator. */
export const joinPhrases = (phrases: readonly (string | null | undefined | false)[], t: T): string =>
  phrases.filter(Boolean).join(t('comma'))

export const bytesPerMib = 1024 ** 2

/** The row and the change that `?edit=` names. */
export function findEdit(groups: readonly RowGroup[], id: string | undefined): SettingEdit | undefined {
  const edits = groups.flatMap(({ rows, adds = [] }) => [...rows.flatMap((row) => row.edits), ...adds])
  return id === undefined
    ? undefined
    : (edits.find((edit) => edit.id === id) ?? edits.find(({ alias }) => alias === id))
}
