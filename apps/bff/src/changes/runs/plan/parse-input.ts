import { findRunbook, validationMessages, type Runbook } from '@steward/runbooks'
import type { z } from 'zod'
import { AppError } from '../../../runtime/app-error.ts'
import { reasonForIssue } from '../../../runtime/invalid-field.ts'
import { isRecord, unknownFieldError } from '../../../runtime/unknown-fields.ts'
import { inEnglish } from '../english-messages.ts'

/** Validates the input of a runbook, whether it comes from a client, a schedule or a parent run. */
export function parseInput(book: Runbook, input: unknown, presets: object = {}): unknown {
  assertKnownFields(book, input)
  const parsed = book.input.safeParse(isRecord(input) ? { ...presets, ...input } : input)
  if (parsed.success) return parsed.data
  throw invalidInput(book.input, parsed.error)
}

/** Also looks into the inputs of other runbooks that this one contains. */
export function assertKnownFields(book: Runbook, input: unknown): void {
  const error = unknownFieldError(book.input, input, ({ runbook }) =>
    typeof runbook === 'string' ? findRunbook(runbook)?.input : undefined,
  )
  if (error) throw error
}

function invalidInput(schema: z.ZodType, error: z.ZodError): AppError {
  const says = validationMessages(schema, error)
  const issues = error.issues.map((issue) => {
    const path = issue.path.map(String).join('.')
    const message = Object.hasOwn(says, path) ? says[path] : undefined
    return { ...issue, path: path || 'input', english: message ? inEnglish(message) : issue.message }
  })
  return new AppError('bad-input', 'The input has an invalid value.', {
    fields: Object.fromEntries(issues.map(({ path, english }) => [path, english])),
    says,
    reason: issues[0] && reasonForIssue(issues[0]),
  })
}
