import { z } from 'zod'
import { replyText } from '../reply-text.ts'
import { errorCodes, isErrorCode } from '../errors.ts'
import { TranslatableMessage } from './message.ts'

export const ErrorCode = z
  .enum(Object.keys(errorCodes).filter(isErrorCode))
  .describe('The kind of an error. Each code always has the same HTTP status.')
export type ErrorCode = z.infer<typeof ErrorCode>

export const RefusalKey = z
  .enum([
    'all-guests-needed',
    'all-privileges-needed',
    'root-adds-clusters',
    'auditor-needed',
    'backup-damaged',
    'backup-downloaded',
    'backup-empty',
    'backup-foreign',
    'backup-newer',
    'backup-password',
    'board-no-token',
    'board-token-excess',
    'board-token-foreign',
    'cluster-known-as',
    'cluster-name-taken',
    'device-code-unknown',
    'draft-gone',
    'draft-too-large',
    'end-in-past',
    'nut-address',
    'ups-needs-token',
    'ups-not-now',
    'ups-not-read',
    'ups-not-ready',
    'ups-privilege',
    'field-choice',
    'field-invalid',
    'field-missing',
    'field-port',
    'field-too-large',
    'field-too-long',
    'field-too-many',
    'field-too-short',
    'field-too-small',
    'field-unexpected',
    'field-unknown',
    'field-url',
    'field-without-effect',
    'header-missing',
    'host-key-outdated',
    'host-unknown',
    'key-unwritable',
    'limit-clusters',
    'limit-guests',
    'limit-heap',
    'nested-run',
    'no-address',
    'node-offline',
    'node-renamed',
    'node-slow',
    'not-read-yet',
    'openid-answer',
    'out-of-range',
    'override-forbidden',
    'parent-cancelled',
    'password-expired',
    'permission-missing',
    'problem-gone',
    'proxy-only',
    'request-malformed',
    'role-edited',
    'run-not-owner',
    'run-permissions',
    'schedule-cron',
    'schedule-gone',
    'schedule-impossible',
    'schedule-limit',
    'schedule-manual',
    'schedule-override',
    'schedule-root-only',
    'container-updates-root-only',
    'vm-updates-forbidden',
    'export-conditional',
    'update-setting-forbidden',
    'schedule-time-zone',
    'schedule-token',
    'schedule-too-far',
    'schedule-window',
    'second-factor-needed',
    'secret-masked',
    'sessions-full',
    'token-invalid',
    'token-no-root',
    'token-not-accepted',
    'token-one-cluster',
    'token-unsupported',
    'too-deep',
    'too-large',
    'too-many-boards',
    'too-many-consoles',
    'too-many-embeds',
    'too-many-streams',
    'too-many-targets',
    'too-many-uploads',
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
    text: replyText('error', 'The most specific cause'),
    requestId: z.string().describe("Identifies the request in Steward's log."),
    reason: z
      .object({
        key: RefusalKey,
        params: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional(),
        text: replyText('reason', 'The cause'),
      })
      .exactOptional()
      .describe('The specific cause, as a key with parameters that a client can translate.'),
    fields: z
      .record(z.string(), z.string())
      .exactOptional()
      .describe('What is wrong with each invalid field, in English.'),
    says: z
      .record(z.string(), TranslatableMessage)
      .exactOptional()
      .describe('For the input of a runbook or schedule: a message for each invalid field that has one, by path.'),
    pve: z
      .object({ status: z.int().nullable(), path: z.string(), message: z.string() })
      .exactOptional()
      .describe("PVE's own error, untranslated; untrusted input."),
    node: z.string().exactOptional().describe('With `pve-resting`: the node to pass to `askNodeAgain`.'),
  })
  .describe('The body of every error response.')
export type ErrorBody = z.infer<typeof ErrorBody>
