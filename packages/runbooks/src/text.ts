import type { ValuePlaceholder, PlannedText } from '@steward/contracts'
import * as z from 'zod'
import type { Secret } from './form/fields.ts'
import { shellWord } from './shell-words.ts'

/** A value from PVE that is used in later calls. */
const Line = z.string().regex(/^[^\p{Cc}]{1,500}$/u)

/** The outputs that a step can save for later steps. Each has a line here and a name in the messages (`output.…`). */
export const Outputs = z.object({
  vmid: z.number().int().positive(),
  volume: Line,
  fingerprint: Line,
  address: Line,
  name: Line,
  digest: Line,
  mark: Line,
  evidence: Line,
  takenAt: z.number(),
  /** Where the run's guest is now. The later steps are built again with it. */
  node: Line,
})
export type Outputs = z.infer<typeof Outputs>
export type OutputName = keyof Outputs

/** The outputs of a step so far. */
export type StepOutputs = { [Name in OutputName]?: Outputs[Name] | undefined }

/** A placeholder in an act for an output of the step `of`, until that output is known. */
export type Output<Name extends OutputName = OutputName> = {
  readonly output: Name
  readonly of: string
  /** The value that is expected unless the step finds another one: plans and exports show it. */
  readonly usual?: Outputs[Name]
}
export const output = <Name extends OutputName>(of: string, name: Name, usual?: Outputs[Name]): Output<Name> => ({
  output: name,
  of,
  ...(usual !== undefined && { usual }),
})

const isOutput = (value: object): value is Output =>
  'output' in value && 'of' in value && typeof value.output === 'string' && typeof value.of === 'string'

/** The schema of an input that may be the output of an earlier child run in the same batch. */
export const outputOrValue = <Name extends OutputName, Schema extends z.ZodType>(name: Name, schema: Schema) =>
  z.union([schema, z.strictObject({ output: z.literal(name), of: z.string() })])

/** Replaces the references in an input. */
export function resolveInputRefs(input: unknown, found: (of: string) => StepOutputs): unknown {
  if (typeof input !== 'object' || input === null) return input
  if (isOutput(input)) return found(input.of)[input.output] ?? input.usual
  if (Array.isArray(input)) return input.map((item: unknown) => resolveInputRefs(item, found))
  return Object.fromEntries(Object.entries(input).map(([name, value]) => [name, resolveInputRefs(value, found)]))
}

/** Returns an output for the functions of a step that run later, such as guards and `verify`. */
export type OutputLookup = <Name extends OutputName>(output: Output<Name>) => Outputs[Name]

/** Whether the step that supplies an output has been done. */
export function isOutputKnown(known: OutputLookup, wanted: Output): boolean {
  try {
    known(wanted)
    return true
  } catch {
    return false
  }
}

export type ActRef = Output | Secret
/**
 * A string in an act, which may contain references. References are not strings, so that typed text cannot be mistaken
 * for one.
 */
export type ActText = string | readonly (string | ActRef)[]

export const isSecret = (ref: ActRef): ref is Secret => 'secret' in ref

/** Builds a text that may contain references. */
export const text = (parts: TemplateStringsArray, ...values: (string | number | ActRef)[]): ActText =>
  join(parts.flatMap((part, at) => [part, values[at] ?? '']))

/**
 * Builds a path and encodes the inserted values, which must not be encoded anywhere else:
 * path`/nodes/${node}/qemu/${vmid}`.
 */
export function path(parts: TemplateStringsArray, ...values: (string | number)[]): string
export function path(parts: TemplateStringsArray, ...values: (string | number | ActRef)[]): ActText
export function path(parts: TemplateStringsArray, ...values: (string | number | ActRef)[]): ActText {
  return joinPath(parts, values)
}
export const joinPath = (parts: readonly string[], values: readonly (string | number | ActRef)[]): ActText =>
  join(parts.flatMap((part, at) => [part, encoded(values[at] ?? '')]))
const encoded = (value: string | number | ActRef) => (typeof value === 'object' ? value : encodeURIComponent(value))

/** A path as `pvesh` needs it: unlike the API, it decodes nothing. */
export const decodePath = <Part>(given: string | readonly (string | Part)[]): string | (string | Part)[] =>
  typeof given === 'string'
    ? decodeURIComponent(given)
    : given.map((part) => (typeof part === 'string' ? decodeURIComponent(part) : part))

export const joinTexts = (...texts: readonly ActText[]): ActText => join(texts.flat())

function join(parts: readonly (string | number | ActRef)[]): ActText {
  const joined: (string | ActRef)[] = []
  for (const part of parts) {
    const last = joined.at(-1)
    if (typeof part === 'object') joined.push(part)
    else if (typeof last === 'string') joined[joined.length - 1] = `${last}${part}`
    else if (part !== '') joined.push(String(part))
  }
  const [only = ''] = joined
  return joined.length <= 1 && typeof only === 'string' ? only : joined
}

/** Replaces those references for which `valueOf` returns a value. */
export const resolveTextRefs = (filled: ActText, valueOf: (ref: ActRef) => string | null): ActText =>
  typeof filled === 'string'
    ? filled
    : join(filled.map((part) => (typeof part === 'string' ? part : (valueOf(part) ?? part))))

export const refsIn = (given: ActText): ActRef[] =>
  typeof given === 'string' ? [] : given.filter((part): part is ActRef => typeof part !== 'string')

const usualOf = (ref: ActRef): string | null => (isSecret(ref) || ref.usual === undefined ? null : String(ref.usual))

/** The displayed form: references by their names. `numberOf` returns a step's position in its plan. */
export function toPlannedText(given: ActText, numberOf: (step: string) => number): PlannedText {
  const shown = resolveTextRefs(given, usualOf)
  if (typeof shown === 'string') return shown
  return shown.map((part): string | ValuePlaceholder => {
    if (typeof part === 'string') return part
    return isSecret(part) ? { secret: part.secret } : { output: part.output, step: numberOf(part.of) }
  })
}

/** One line for a shell; references are outside all quotes. */
export const shellText = (words: readonly ActText[]): ActText =>
  join(
    words.flatMap((word, at) => [
      at === 0 ? '' : ' ',
      ...(typeof word === 'string'
        ? [shellWord(word)]
        : word.map((part) => (typeof part === 'string' ? shellWord(part) : part))),
    ]),
  )

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/** The properties of another runbook's readings; none if they are no object. */
export const jsonPropertiesOf = (value: Json): Readonly<Record<string, Json>> =>
  typeof value === 'object' && value !== null ? Object.fromEntries(Object.entries(value)) : {}
