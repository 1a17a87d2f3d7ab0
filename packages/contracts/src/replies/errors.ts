import { z } from 'zod'
import { errorCodes, isErrorCode } from '../errors.ts'
import { Said } from './runs.ts'

export const ErrorCode = z
  .enum(Object.keys(errorCodes).filter(isErrorCode))
  .describe('The kind of an error. Each code always has the same HTTP status.')
export type ErrorCode = z.infer<typeof ErrorCode>

export const RefusalKey = z
  .enum([
    'cluster-name-taken',
    'draft-too-large',
    'end-in-past',
    'field-choice',
    'field-missing',
    'field-port',
    'field-url',
    'key-unwritable',
    'limit-clusters',
    'limit-guests',
    'limit-heap',
    'nested-run',
    'no-address',
    'openid-answer',
    'out-of-range',
    'password-expired',
    'schedule-impossible',
    'schedule-manual',
    'schedule-override',
    'schedule-too-far',
    'schedule-window',
    'too-deep',
    'too-large',
    'too-many-boards',
    'too-many-embeds',
    'too-many-targets',
    'unknown-name',
    'upload-repeated',
    'upload-size',
  ])
  .describe('The cause of an error, more specific than its code.')
export type RefusalKey = z.infer<typeof RefusalKey>

export const ErrorBody = z
  .object({
    code: ErrorCode,
    message: z.string().describe('In English, for logs and scripts.'),
    requestId: z.string().describe("Identifies the request in Steward's log."),
    reason: z
      .object({ key: RefusalKey, params: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional() })
      .exactOptional()
      .describe('The specific cause, as a key with parameters that a client can translate.'),
    fields: z
      .record(z.string(), z.string())
      .exactOptional()
      .describe('What is wrong with each invalid field, in English.'),
    says: z.record(z.string(), Said).exactOptional().describe('A translatable message for each invalid form field.'),
    pve: z
      .object({ status: z.int().nullable(), path: z.string(), message: z.string() })
      .exactOptional()
      .describe("PVE's own error, untranslated; untrusted input."),
    node: z.string().exactOptional().describe('With `pve-resting`: the node to pass to `askNodeAgain`.'),
  })
  .describe('The body of every error response.')
export type ErrorBody = z.infer<typeof ErrorBody>
