import type { RuleOutcome } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { isCheckComplete, summarizeMissingInputs } from './check-status.ts'

const missing = (
  rule: string,
  inputName: string,
  reason: 'not-read-yet' | 'no-right' = 'not-read-yet',
): RuleOutcome => ({
  rule,
  state: 'not-checked',
  part: inputName,
  missing: { reason, message: 'x' },
})

test('the first check is complete when every rule that may warn has its data', () => {
  expect(isCheckComplete([], false)).toBe(false)
  expect(isCheckComplete([missing('node-service-down', 'nodeServices')], false)).toBe(false)
  expect(isCheckComplete([missing('cpu-kvm64', 'guestConfigs')], false)).toBe(true)
  expect(isCheckComplete([missing('node-service-down', 'nodeServices', 'no-right')], false)).toBe(true)
})

test('after a restart only data that changes within seconds must be read again', () => {
  expect(isCheckComplete([missing('node-service-down', 'nodeServices')], true)).toBe(true)
  expect(isCheckComplete([missing('quorum-lost', 'quorum')], true)).toBe(false)
})

test('a refused reading is named once, with the number of rules that need it', () => {
  const outcomes = [
    missing('node-service-down', 'nodeServices', 'no-right'),
    missing('quorum-lost', 'quorum', 'no-right'),
    missing('quorum-split', 'quorum', 'no-right'),
    missing('cpu-kvm64', 'guestConfigs', 'no-right'),
  ]
  expect(summarizeMissingInputs(outcomes)).toMatchObject([
    { part: 'nodeServices', rules: 1 },
    { part: 'quorum', rules: 2 },
  ])
})

test('one guest whose configuration is refused is unchecked, although the others are read', () => {
  const unseen = [{ part: 'guestConfigs', key: '101', missing: { reason: 'no-right', message: 'x' } } as const]
  expect(summarizeMissingInputs([{ rule: 'container-starts-without-share', state: 'ok', unseen }])).toMatchObject([
    { part: 'guestConfigs', reason: 'no-right' },
  ])
})

test.each(['snapshots', 'firewall', 'nodeFirewalls', 'guestFirewalls', 'nodeHosts'])(
  'the first check does not wait for %s, which a large cluster reads much later',
  (name) => {
    expect(isCheckComplete([missing('firewall-rule-invalid', name)], false)).toBe(true)
  },
)
