import type { TranslatableMessage } from '@steward/contracts'
import { bytesPerUnit, parseSizeInput, formatDisplaySize, type SizeUnit } from '@steward/pve-format'
import { acceptsData, acceptsGuests } from '@steward/verdicts'
import * as z from 'zod'
import type { Runbook } from '../define-runbook.ts'
import { say, type RunMessageKey } from '../say.ts'
import { readDate } from './date.ts'
import type { FormContext, Field, FieldValue } from './field-types.ts'
import { fieldOf, isPublicKey } from './fields.ts'
import { normalizeValues } from './normalize.ts'
import { containsPrivateKey } from './private-key.ts'

export type FormField = Field & {
  /** The field's key in the input. */
  name: string
  /** Whether the field may be empty. */
  optional: boolean
  /** The schema's own default. */
  standard: FieldValue | null
  accepts: (text: string) => boolean
}

/** The form of a runbook: the fields of its schema, in the steps that the runbook defines. */
export type RunForm = Pick<NonNullable<Runbook['form']>, 'needs' | 'forgetsChoices'> & {
  runbook: Runbook['id']
  title: RunMessageKey
  steps: readonly { title: RunMessageKey; fields: readonly FormField[] }[]
  schema: z.ZodType
  like: NonNullable<Runbook['form']>['like']
}

export function formOf({ id, form, input }: Pick<Runbook, 'form' | 'input'> & { id: Runbook['id'] }): RunForm | null {
  if (!form || !(input instanceof z.ZodObject)) return null
  const shape: Readonly<Record<string, z.core.$ZodType>> = input.shape
  const all = Object.entries(shape).flatMap(([name, schema]) => describe(name, schema))
  const steps = form.steps?.map(({ title, fields }) => {
    const names: readonly string[] = fields
    return { title, fields: names.flatMap((name) => all.filter((field) => field.name === name)) }
  })
  return {
    ...form,
    runbook: id,
    like: form.like,
    schema: input,
    steps: steps ?? [{ title: 'form.values', fields: all }],
  }
}

function describe(name: string, schema: z.core.$ZodType): FormField[] {
  const field = fieldOf(schema)
  if (!field) return []
  const left = z.safeParse(schema, undefined)
  const accepts = (text: string) => z.safeParse(schema, text).success
  return [{ ...field, name, accepts, optional: left.success, standard: left.success ? toTyped(left.data) : null }]
}

/** A value of an input as its form holds it. */
export function toTyped(value: unknown): FieldValue | null {
  if (typeof value === 'string' || typeof value === 'boolean') return value
  if (typeof value === 'number') return String(value)
  return Array.isArray(value) ? value.map(String) : null
}

export const fieldsOf = (form: Pick<RunForm, 'steps'>): FormField[] => form.steps.flatMap(({ fields }) => fields)

export const isShown = (field: Field, about: FormContext): boolean => field.shown?.(about) ?? true

/** Whether the form needs the configuration of its guest. */
export const needsConfig = (form: RunForm): boolean =>
  fieldsOf(form).some(
    (field) =>
      field.current !== undefined || field.needsConfig || field.kind === 'nic' || (field.kind === 'disk' && !field.of),
  )

/** The initial values of a new form. */
export const initialFieldValues = (
  form: RunForm,
  about: Pick<FormContext, 'config'>,
  now: number,
): Record<string, FieldValue> =>
  Object.fromEntries(fieldsOf(form).map((field) => [field.name, firstOf(field, about, now)]))

function firstOf(field: FormField, { config }: Pick<FormContext, 'config'>, now: number): FieldValue {
  const known = (config && field.current?.(config)) ?? field.initial?.(now) ?? field.standard
  if (known !== null) return known
  if (field.kind === 'choice') return field.choices[0]?.value ?? ''
  return field.kind === 'switch' ? false : field.kind === 'guests' ? [] : ''
}

/** A suggestion, and the values of the earlier fields on which it was based. */
export type Suggestion = { value: FieldValue; after: string }

/**
 * Updates the suggestions in fields that the user has not edited. A suggested node or storage is kept while it exists
 * and no earlier field has changed: the one with the most free space may differ with every reading.
 */
export function updateSuggestions(
  form: Pick<RunForm, 'steps'>,
  about: FormContext,
  { written, before }: { written: ReadonlySet<string>; before: ReadonlyMap<string, Suggestion> },
): Map<string, Suggestion> {
  const fields = fieldsOf(form)
  return new Map(
    fields.flatMap((field, at) => {
      const { name, suggest } = field
      if (written.has(name) || !suggest) return []
      const earlier = fields.slice(0, at).map((candidate) => about.typed[candidate.name] ?? null)
      // The lists of files arrive after the first suggestion.
      const after = JSON.stringify([earlier, field.kind === 'storage' && Boolean(about.withFiles?.length)])
      const last = before.get(name)
      if (last?.after === after && isStillThere(field, last.value, about)) return [[name, last]]
      const value = suggest(about)
      return value === null ? [] : [[name, { value, after }]]
    }),
  )
}

function isStillThere({ kind }: Field, value: FieldValue, { nodes, storages }: FormContext): boolean {
  if (kind === 'node') return nodes.some((node) => node.name === value && acceptsGuests(node))
  return kind === 'storage' && storages.some((row) => row.storage === value && acceptsData(row))
}

/** A draft is saved without passwords, and only with public SSH keys: even a part of a private key is secret. */
export const withoutSecrets = <Value extends FieldValue>(
  form: Pick<RunForm, 'steps'>,
  typed: Readonly<Record<string, Value>>,
): Record<string, Value | string> =>
  Object.fromEntries(
    fieldsOf(form).flatMap(({ name, kind }): [string, Value | string][] => {
      const value = typed[name]
      if (value === undefined || kind === 'secret') return []
      const lines = kind === 'keys' ? linesOf(String(value)) : []
      if (!lines.every(isPublicKey)) return [[name, lines.filter(isPublicKey).join('\n')]]
      return containsPrivateKey(String(value)) ? [] : [[name, value]]
    }),
  )

const linesOf = (text: string): string[] =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))

export type ParsedForm = {
  /** The input to plan with. */
  input: Record<string, unknown>
  /** By field name; problems of the whole input are under ''. */
  problems: Readonly<Record<string, TranslatableMessage>>
}

/** Parses the typed values, and checks them with the same schema as the server. */
export function parseForm(form: RunForm, context: FormContext): ParsedForm {
  const about = normalizeValues(fieldsOf(form), context)
  const shown = fieldsOf(form).filter((field) => isShown(field, about))
  /** Fields that contain a private key stay in the browser, even if the rest is sent. */
  const leaks: [string, TranslatableMessage][] = []
  const input = Object.fromEntries(
    shown.flatMap((field) => {
      const value = readField(field, about)
      const isPrivate = field.kind === 'keys' && containsPrivateKey(String(about.typed[field.name] ?? ''))
      if (isPrivate && value !== undefined) leaks.push([field.name, say('rule.private-key')])
      return isPrivate || value === undefined ? [] : [[field.name, value]]
    }),
  )
  const parsed = form.schema.safeParse(input)
  const refused = shown.flatMap(({ name, kind, refused: judge }) => {
    // A size is judged in the unit of the input, whichever was typed.
    const value = kind === 'number' && typeof input[name] === 'number' ? input[name] : about.typed[name]
    const says = judge?.(String(value ?? ''), about) ?? null
    return says === null ? [] : [[name, says] as const]
  })
  const wrong = parsed.success ? {} : validationMessages(form.schema, parsed.error)
  const byField = Object.entries(wrong).map(([path, says]) => [path.split('.')[0] ?? '', says] as const)
  const empty = shown.flatMap((field) =>
    field.kind === 'text' && field.empty && !(field.name in input) ? [[field.name, field.empty] as const] : [],
  )
  const sizes = shown.flatMap((field) => sizeProblem(field, wrong[field.name]))
  return { input, problems: Object.fromEntries([...refused, ...byField, ...sizes, ...empty, ...leaks]) }
}

/** Parses the typed value of one field. Returns `undefined` if the field is left out. */
export function readField(field: FormField, about: FormContext): unknown {
  const { typed, config } = about
  const value = typed[field.name]
  if (value === undefined) return undefined
  if (field.current && config) {
    // If it were left out, the server would use the suggestion that the user has declined.
    if (String(field.current(config)) === String(value) && !field.suggest?.(about)) return undefined
    // An emptied field removes the setting from the configuration.
    if (value === '') return null
  }
  if (typeof value !== 'string')
    return field.kind === 'guests' && typeof value !== 'boolean' ? value.map(Number) : value
  const text = field.kind === 'secret' ? value : value.trim()
  if (text === '') return field.clears ? null : undefined
  if (field.kind === 'number' && isSizeUnit(field.unit)) return readSize(text, field.unit)
  switch (field.kind) {
    case 'number':
    case 'vmid':
    case 'guest':
      // Non-numeric input is reported by the schema.
      return /^\d{1,15}$/.test(text) ? Number(text) : text
    case 'date':
      return readDate(text)
    case 'acl-path':
      return `/${text.normalize('NFKC').split('/').filter(Boolean).join('/')}`
    case 'tags':
    case 'ports':
    case 'boot-order':
      return text.split(/[\s,;]+/).filter(Boolean)
    case 'keys':
    case 'more-nodes':
      return linesOf(text)
    default:
      return text
  }
}

export const isSizeUnit = (unit: string | undefined): unit is SizeUnit => unit === 'MiB' || unit === 'GiB'

/** Only forms take units, so only they name the limits with units. */
function sizeProblem(field: FormField, says: TranslatableMessage | undefined): [string, TranslatableMessage][] {
  if (says !== field.rule || field.kind !== 'number' || !isSizeUnit(field.unit)) return []
  const { name, min, max, unit } = field
  return [
    [
      name,
      say('rule.size', {
        min: formatDisplaySize(min * bytesPerUnit(unit)),
        max: formatDisplaySize(max * bytesPerUnit(unit)),
        unit,
      }),
    ],
  ]
}

/** Text that is no size is left for the schema to report. Memory is rounded to MiB, but a disk never to GiB. */
export function readSize(text: string, unit: SizeUnit): number | string {
  const bytes = parseSizeInput(text, unit)
  if (bytes === null) return text
  return unit === 'MiB' ? Math.round(bytes / bytesPerUnit(unit)) : bytes / bytesPerUnit(unit)
}

/** The error of a schema's refinement: `.refine(…, wrong(say(…)))`. */
export const refinementError = (says: TranslatableMessage, field?: string) => ({
  params: { says },
  ...(field !== undefined && { path: [field] }),
})

export const isSaid = (value: unknown): value is TranslatableMessage =>
  typeof value === 'object' && value !== null && 'key' in value && typeof value.key === 'string'

/**
 * The validation errors of an input by path, as translatable messages. Values without a form field have no message of
 * their own: they come from scripts, for which zod's message is more useful.
 */
export function validationMessages(schema: z.ZodType, error: z.ZodError): Record<string, TranslatableMessage> {
  const shape: Readonly<Record<string, z.core.$ZodType>> = schema instanceof z.ZodObject ? schema.shape : {}
  const found = error.issues.flatMap((issue) => {
    const own = issue.code === 'custom' ? issue.params?.['says'] : null
    const part = shape[String(issue.path[0] ?? '')]
    const rule = part && fieldOf(part)?.rule
    const says = isSaid(own) ? own : (rule ?? (issue.code === 'custom' ? say('rule.wrong') : null))
    return says === null ? [] : [[issue.path.map(String).join('.'), says] as const]
  })
  // Only the first problem of each field is shown.
  return Object.fromEntries(found.toReversed())
}
