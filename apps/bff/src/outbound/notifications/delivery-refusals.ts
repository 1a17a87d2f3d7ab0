import type { TargetKind } from '@steward/contracts'
import type { TargetFieldValues } from './requests.ts'

type Answer = { status: number; text: string; retryAfter: string | null }
/**
 * Why a message was not accepted. `form`: this message may be the problem, by its content or length; `refused`: any
 * message is refused; `limited`: too many messages; `gone`: the address will never work again; `away`: no response, or
 * the service is out of order.
 */
type Trouble = 'form' | 'refused' | 'limited' | 'gone' | 'away'
export type DeliveryRefusal = { trouble: Trouble; /** How long the service asks to wait. */ waitSec: number }

type Said = Readonly<Record<string, unknown>>
type Service = { refuses: (said: Said) => boolean; limits?: (said: Said) => number }

const isCode = (value: unknown, codes: readonly number[]) => codes.some((code) => code === value)
/** DingTalk drops all messages for ten minutes after it gets more than twenty in one minute. */
const dingtalkSec = 600
const minuteSec = 60

/** These services reject a message with "200 OK" and an error field, whose meaning differs between services. */
const services: Readonly<Record<string, Service>> = {
  telegram: { refuses: ({ ok }) => ok === false },
  matrix: { refuses: ({ ok }) => ok === false },
  // Uptime Kuma.
  heartbeat: { refuses: ({ ok }) => ok === false },
  dingtalk: {
    refuses: ({ errcode = 0 }) => errcode !== 0,
    limits: ({ errcode }) => (isCode(errcode, [130_101]) ? dingtalkSec : 0),
  },
  wecom: {
    refuses: ({ errcode = 0 }) => errcode !== 0,
    limits: ({ errcode }) => (isCode(errcode, [45_009]) ? minuteSec : 0),
  },
  feishu: {
    refuses: ({ code = 0 }) => code !== 0,
    limits: ({ code }) => (isCode(code, [11_232, 11_233]) ? minuteSec : 0),
  },
}

/** healthchecks.io returns this body with "200 OK" for a URL that belongs to no check. */
const isNoCheck = (text: string) => text.trim() === 'OK (not found)'

/** Why the message was refused; null if it was accepted. */
export function parseDeliveryRefusal(
  kind: TargetKind,
  { format = '' }: TargetFieldValues,
  answer: Answer,
  nowMs: number,
): DeliveryRefusal | null {
  const { status, text } = answer
  const said = objectIn(text)
  const service = services[kind === 'webhook' ? format : kind]
  const isOk = status >= 200 && status < 300
  const waitSec = Math.max(waitIn(answer, said, nowMs), service?.limits?.(said) ?? 0)
  // A rate-limited heartbeat is fine: the previous one was counted.
  if (kind === 'heartbeat' && status === 429) return null
  if (status === 429 || (isOk && service?.limits?.(said))) return { trouble: 'limited', waitSec }
  if (kind === 'heartbeat' && isOk && isNoCheck(text)) return { trouble: 'refused', waitSec }
  if (isOk) return service?.refuses(said) ? { trouble: 'form', waitSec } : null
  if (kind === 'push' && (status === 404 || status === 410)) return { trouble: 'gone', waitSec }
  const isForm = status === 400 || status === 413 || status === 422
  return { trouble: isForm ? 'form' : status >= 500 ? 'away' : 'refused', waitSec }
}

/** The upper limit for the retry delay that a service can request. */
const maxWaitSec = 24 * 3600

/** The retry delay that a service requests. `Retry-After` has seconds or a date; Telegram and Discord use the body. */
function waitIn({ retryAfter }: Answer, said: Said, nowMs: number): number {
  const { parameters, retry_after: own } = said
  const inBody = isObject(parameters) ? parameters['retry_after'] : own
  const header = retryAfter ?? ''
  const inHeader = /^\d+$/.test(header) ? Number(header) : (Date.parse(header) - nowMs) / 1000
  const known = [inHeader, Number(inBody ?? 0)].filter((seconds) => seconds > 0)
  return Math.min(maxWaitSec, Math.ceil(Math.max(0, ...known)))
}

const isObject = (value: unknown): value is Said => typeof value === 'object' && value !== null

function objectIn(text: string): Said {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) ? value : {}
  } catch {
    return {}
  }
}
