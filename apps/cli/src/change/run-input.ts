import type { JsonSchema } from '@steward/contracts/openapi'
import { bytesPerUnit, parseSizeInput } from '@steward/pve-format'
import { parse, YAMLError } from 'yaml'
import { toSchema, fieldsOf, isSecret, variantsOf } from './catalogue.ts'
import { CommandError } from './exit-status.ts'
import type { Translate } from './strings.ts'

type Fields = Readonly<Record<string, unknown>>
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const parseYaml = (text: string): unknown => parse(text, { logLevel: 'error' })

export function parseInputFile(text: string, file: string, t: Translate): Fields {
  let place = file
  try {
    const value = parseYaml(text)
    if (isFields(value)) return value
  } catch (error) {
    // The parser's message quotes the line, which may hold a password.
    if (error instanceof YAMLError && error.linePos) place = `${file}:${error.linePos[0].line}`
  }
  throw new CommandError('badInput', t('not-fields', { file: place }))
}

/** Adds arguments such as `vmid=101` and `moveDrive.to=scsi1` to an input. The server validates names and values. */
export function withArguments(base: Fields, args: readonly string[], schema: JsonSchema, t: Translate): Fields {
  const seen = new Set<string>()
  return args.reduce((input, arg) => {
    const [, name, text = ''] = /^([^=]+)=(.*)$/s.exec(arg) ?? []
    if (name === undefined) throw new CommandError('badInput', t('not-assignment'))
    if (seen.has(name)) throw new CommandError('badInput', t('field-twice', { name }))
    seen.add(name)
    const path = name.split('.')
    const field = path.reduce(fieldIn, schema)
    if (isSecret(field)) throw new CommandError('badInput', t('secret-argument', { name }))
    try {
      return withValue(input, path, valueOf(text, field))
    } catch {
      throw new CommandError('badInput', t('bad-value', { name }))
    }
  }, base)
}

function fieldIn(parent: JsonSchema, name: string): JsonSchema {
  const field =
    fieldsOf(parent).get(name) ??
    variantsOf(parent).find((variant) => variant.additionalProperties)?.additionalProperties
  return field ? toSchema(field) : { type: 'string' }
}

function withValue(parent: unknown, [key = '', ...rest]: readonly string[], value: unknown): Fields {
  const fields = isFields(parent) ? parent : {}
  return { ...fields, [key]: rest.length === 0 ? value : withValue(fields[key], rest, value) }
}

/** The schema decides the type, so that the name `007` stays a text. */
function valueOf(text: string, schema: JsonSchema): unknown {
  const variants = variantsOf(schema)
  const takes = (...types: (string | undefined)[]) => variants.find(({ type }) => types.some((name) => name === type))
  if (variants.some((variant) => variant.const === text || variant.enum?.includes(text))) return text
  if (takes('null') && text === 'null') return null
  if (takes('boolean') && /^(true|yes|on|1|false|no|off|0)$/i.test(text)) return /^(true|yes|on|1)$/i.test(text)
  if (takes('integer', 'number') && /^-?\d+(\.\d+)?$/.test(text)) return Number(text)
  const size = [schema, ...variants].map((variant) => sizeIn(text, variant['x-unit'])).find((found) => found !== null)
  if (size !== undefined) return size
  if (takes(undefined) || (takes('array', 'object') && /^[[{]/.test(text))) return parseYaml(text)
  const list = takes('array')
  if (!list) return text
  return text === '' ? [] : text.split(',').map((item) => valueOf(item.trim(), toSchema(list.items)))
}

/** `4G` as a number in the field's own unit. */
function sizeIn(text: string, unit: unknown): number | null {
  if (unit !== 'MiB' && unit !== 'GiB') return null
  const bytes = parseSizeInput(text, unit)
  return bytes === null ? null : bytes / bytesPerUnit(unit)
}
