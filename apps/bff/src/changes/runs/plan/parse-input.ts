import {
  aliasesOf,
  resolveAliases,
  snapshotRetentionAliases,
  validationMessages,
  type Aliases,
  type Runbook,
} from '@steward/runbooks'
import { z } from 'zod'
import { AppError } from '../../../runtime/app-error.ts'
import { reasonForIssue } from '../../../runtime/invalid-field.ts'
import { inEnglish } from '../english-messages.ts'
import { isRecord } from './ignored-fields/unknown.ts'

/** Validates the input of a runbook, and returns it with the names under which it is stored. */
export function parseInput(book: Runbook, sent: unknown, presets: object = {}): unknown {
  const { input, sentNames } = toStoredNames(aliasesOf(book.id), sent)
  const parsed = book.input.safeParse(isRecord(input) ? { ...presets, ...input } : input)
  if (parsed.success) return parsed.data
  throw invalidInput(book.input, parsed.error, sentNames)
}

/** The body of a request for a schedule, with the stored names in its action. */
export function withStoredAction(body: unknown): unknown {
  if (!isRecord(body) || !isRecord(body['action']) || body['action']['kind'] !== 'snapshot') return body
  return { ...body, action: toStoredNames(snapshotRetentionAliases, body['action']).input }
}

/** Throws if two names of a field contradict each other. */
function toStoredNames(aliases: Aliases, sent: unknown): ReturnType<typeof resolveAliases> {
  const resolved = resolveAliases(aliases, sent)
  if (resolved.issues.length > 0) throw invalidInput(z.unknown(), new z.ZodError(resolved.issues), new Map())
  return resolved
}

function invalidInput(schema: z.ZodType, error: z.ZodError, sentNames: ReadonlyMap<string, string>): AppError {
  const asSent = (path: string) => path.replace(/^[^.]+/, (name) => sentNames.get(name) ?? name)
  const messages = Object.entries(validationMessages(schema, error))
  const says = new Map(messages.map(([path, message]) => [asSent(path), message]))
  const issues = error.issues.map((issue) => {
    const path = asSent(issue.path.map(String).join('.'))
    const message = says.get(path)
    return { ...issue, path: path || 'input', english: message ? inEnglish(message) : issue.message }
  })
  return new AppError('bad-input', 'The input has an invalid value.', {
    fields: Object.fromEntries(issues.map(({ path, english }) => [path, english])),
    says: Object.fromEntries(says),
    reason: issues[0] && reasonForIssue(issues[0]),
  })
}
