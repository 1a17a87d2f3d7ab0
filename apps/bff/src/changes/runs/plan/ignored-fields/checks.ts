import { z } from 'zod'
import type { RunCheck, RunSubject } from '@steward/contracts'
import { block, runbooks, say, withGeneralWaysOut } from '@steward/runbooks'
import { limitNamedBy, nearestName, normalize, type Limit } from './names.ts'
import { isRecord, type IgnoredField } from './unknown.ts'

/** What a change acts on, which decides whether a field could have limited it. */
export type ChangeScope = { subject: RunSubject['kind']; inputNames: readonly string[] }

export const inputNamesOf = (schema: z.ZodType): string[] =>
  schema instanceof z.ZodObject ? Object.keys(schema.shape) : []

/** `notes` is no typo of `nodes`. Clients that send a whole plan back also send its `checks`. */
const otherWords = new Set([...runbooks.flatMap(({ input }) => inputNamesOf(input)), 'checks'].map(normalize))

const maxChecks = 20
const idPrefix = 'ignored-field:'

export const isIgnoredFieldBlock = ({ id, level }: RunCheck): boolean => level === 'block' && id.startsWith(idPrefix)

/** Names each field: with a block if it would have limited the change, otherwise with a warning. */
export function ignoredFieldChecks(fields: readonly IgnoredField[], scope: ChangeScope): RunCheck[] {
  const judged = fields.map((field) => ({ field, isLimit: wouldLimit(field, scope) }))
  const checks = judged
    .toSorted((a, b) => Number(b.isLimit) - Number(a.isLimit))
    .slice(0, maxChecks)
    .map(({ field, isLimit }) => toCheck(field, isLimit))
  return withGeneralWaysOut(checks)
}

function toCheck({ name, parents, validNames }: IgnoredField, isLimit: boolean): RunCheck {
  // The value is never shown, because it may be a password.
  const field = [...parents, name].join('.').slice(0, 100)
  const id = `${idPrefix}${field}`
  const nearest = nearestName(name, validNames)
  if (nearest === null || nearest === name)
    return isLimit
      ? block(id, say('engine.field-no-effect-limit', { field }))
      : { id, level: 'warning', says: say('engine.field-no-effect', { field }) }
  return isLimit
    ? block(id, say('engine.field-unknown-limit', { field, nearest }))
    : { id, level: 'warning', says: say('engine.field-unknown', { field, nearest }) }
}

export function wouldLimit(field: IgnoredField, scope: ChangeScope): boolean {
  const isEncryptionKey = field.name === 'key' && field.validNames.includes('encrypt')
  const limit = isEncryptionKey ? 'encryption' : limitNamedBy(field.name, otherWords)
  return limit !== null && asksForLimit(field) && appliesTo(limit, field, scope)
}

function asksForLimit({ name, value }: IgnoredField): boolean {
  if (value === null || value === '') return false
  // A client may send the plan back with its start request.
  if (isRecord(value) && 'hash' in value) return false
  const isOff = value === false || value === 0 || value === '0' || value === 'false'
  return ['all', 'remove'].includes(name) ? isOff : !isOff
}

/** PVE's calls name a guest's node, so clients often send it. That cannot narrow a change to a single object. */
function appliesTo(limit: Limit, { parents }: IgnoredField, { subject, inputNames }: ChangeScope): boolean {
  const has = (...names: string[]) => names.some((name) => inputNames.includes(name))
  const isSingle = subject === 'guest' || has('vmid', 'newid', 'volid', 'upid')
  if (limit === 'guests') return !isSingle
  // Beside the input, an `id` or `tags` rather describe the client's request.
  if (limit === 'groups') return !isSingle && has('guests', 'vmids', 'targets') && parents.length > 0
  if (limit === 'nodes') return !isSingle && subject !== 'node' && !has('node')
  return true
}
