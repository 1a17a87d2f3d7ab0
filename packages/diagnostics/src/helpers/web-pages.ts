import type { PageCheck } from '@steward/contracts'
import type { Evidence, MessageParams } from '../engine/define-rule.ts'
import { evidenceFrom } from '../engine/evidence.ts'

export const pageParams = (url: string, { status, failure }: PageCheck): MessageParams =>
  status === null
    ? { url, context: 'silent', ...(failure && { failure }) }
    : { url, status, ...(status < 500 && { context: 'moved' }) }

export const pageEvidence = (url: string, { status, failure, since }: PageCheck): Evidence =>
  evidenceFrom({ call: `GET ${url}`, readAt: since ?? 0 }, 'status', status ?? failure)
