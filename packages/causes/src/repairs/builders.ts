import type { InputOf, Repair, RunbookId } from '@steward/contracts'
import type { Context } from '../context.ts'
import { localizeLabel, type RepairLabel } from '../text.ts'

/** Builds a repair for one problem or failure; null if it does not apply, or a value that it needs is unknown. */
export type RepairBuilder = (context: Context) => Repair | null

type MaybeUnknown<T> = { [Key in keyof T]: T[Key] | undefined }
const isComplete = <T extends object>(values: MaybeUnknown<T>): values is T =>
  !Object.values(values).includes(undefined)

/** A value as text. `node`, `vmid` and `storage` default to those of the subject. */
export function valueOf({ values, node, vmid, storage }: Context, name: string): string | undefined {
  const subject: Record<string, string | number | undefined> = { node, vmid, storage }
  const value = values[name] ?? subject[name]
  return value === undefined || value === '' ? undefined : String(value)
}

/** A change whose input is complete, so that its plan opens at once. */
export const plan =
  <Id extends RunbookId, const Input extends MaybeUnknown<InputOf<Id>>>(
    label: RepairLabel,
    runbook: Id,
    inputOf: (context: Context) => Input | null,
  ): RepairBuilder =>
  (context) => {
    const input = inputOf(context)
    return input && isComplete<object>(input)
      ? { kind: 'plan', label: localizeLabel(label, context.values), runbook, input }
      : null
  }

/** A change for which the user still has to choose something. `fields` maps each field to the value that fills it. */
export const form =
  <Id extends RunbookId>(
    label: RepairLabel,
    runbook: Id,
    fields: { [Field in keyof InputOf<Id>]?: string } = {},
  ): RepairBuilder =>
  (context) => {
    const given = Object.fromEntries(
      Object.entries(fields).map(([field, name]) => [field, valueOf(context, String(name))]),
    )
    return isComplete<Record<string, string>>(given)
      ? { kind: 'form', label: localizeLabel(label, context.values), runbook, given }
      : null
  }

/** The page on which the repair is made. `address` may contain values, as in `nodes/{{node}}`. */
export const page =
  (label: RepairLabel, address: string, runbook?: RunbookId): RepairBuilder =>
  (context) => {
    const parts = address.split(/\{\{(\w+)\}\}/).map((part, at) => {
      if (at % 2 === 0) return part
      const value = valueOf(context, part)
      return value === undefined || /^\.+$|\p{Cs}/u.test(value) ? undefined : encodeURIComponent(value)
    })
    if (parts.includes(undefined)) return null
    return {
      kind: 'page',
      label: localizeLabel(label, context.values),
      path: parts.join(''),
      ...(runbook && { runbook }),
    }
  }

export const when =
  (applies: (context: Context) => boolean, builder: RepairBuilder): RepairBuilder =>
  (context) =>
    applies(context) ? builder(context) : null

/** Gives a builder values that are derived from the context. */
export const withValues =
  (derive: (context: Context) => Record<string, string | number | undefined>, builder: RepairBuilder): RepairBuilder =>
  (context) => {
    const more = derive(context)
    return isComplete<Record<string, string | number>>(more)
      ? builder({ ...context, values: { ...context.values, ...more } })
      : null
  }

export const buildRepairs = (builders: readonly RepairBuilder[], context: Context): Repair[] =>
  [...new Set(builders)].flatMap((build) => build(context) ?? [])
