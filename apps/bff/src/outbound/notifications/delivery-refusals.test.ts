import type { TargetKind } from '@steward/contracts'
import { expect, test } from 'vitest'
import { parseDeliveryRefusal } from './delivery-refusals.ts'

const now = Date.UTC(2026, 0, 10, 12)

/** Classifies a service's response. The status is 200 unless given. */
function trouble(service: string, text: string, more: { status?: number; retryAfter?: string } = {}) {
  const { status = 200, retryAfter = null } = more
  const [kind = '', format = ''] = service.split(' ')
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- written below
  return parseDeliveryRefusal(kind as TargetKind, { format }, { status, text, retryAfter }, now)
}

test.each([
  // Bark and similar services.
  ['webhook json', '{"code":200,"message":"success"}'],
  ['webhook feishu', '{"code":0,"msg":"success","data":{}}'],
  ['webhook dingtalk', '{"errcode":0,"errmsg":"ok"}'],
  ['webhook matrix', '{"ok":true}'],
  ['telegram', '{"ok":true,"result":{}}'],
  ['heartbeat', 'OK'],
  ['heartbeat', 'OK (rate limited)'],
  ['heartbeat', '{"ok":true}'],
])('%s has accepted the message: %s', (service, text) => {
  expect(trouble(service, text)).toBeNull()
})

test.each([
  ['webhook feishu', '{"code":19024,"msg":"Key Words Not Found"}', 'form'],
  ['webhook dingtalk', '{"errcode":310000,"errmsg":"keywords not in content"}', 'form'],
  ['webhook wecom', '{"errcode":40058,"errmsg":"content exceed max length"}', 'form'],
  ['heartbeat', 'OK (not found)', 'refused'],
  ['heartbeat', '{"ok":false,"msg":"Monitor not found or not active."}', 'form'],
])('%s has refused the message with "200 OK": %s', (service, text, expected) => {
  expect(trouble(service, text)?.trouble).toBe(expected)
})

test('finds the waiting time in each place where services write it', () => {
  const limited = (service: string, text: string, retryAfter?: string) =>
    trouble(service, text, { status: 429, ...(retryAfter !== undefined && { retryAfter }) })
  expect(limited('ntfy', '', '90')).toEqual({ trouble: 'limited', waitSec: 90 })
  expect(limited('ntfy', '', 'Sat, 10 Jan 2026 12:02:00 GMT')?.waitSec).toBe(120)
  expect(limited('telegram', '{"ok":false,"parameters":{"retry_after":35}}')?.waitSec).toBe(35)
  expect(limited('webhook discord', '{"message":"You are being rate limited.","retry_after":64.57}')?.waitSec).toBe(65)
  const tooFast = '{"errcode":130101,"errmsg":"send too fast, exceed 20 times per minute"}'
  expect(trouble('webhook dingtalk', tooFast)).toEqual({ trouble: 'limited', waitSec: 600 })
})

test('an expired browser subscription is distinguished from a service that does not respond', () => {
  expect(trouble('push', '', { status: 410 })?.trouble).toBe('gone')
  expect(trouble('push', '', { status: 503 })?.trouble).toBe('away')
  expect(trouble('ntfy', '', { status: 404 })?.trouble).toBe('refused')
})
