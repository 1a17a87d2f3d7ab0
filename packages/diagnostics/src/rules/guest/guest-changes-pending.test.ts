import { expect, test } from 'vitest'
import type { GuestConfig } from '../../engine/rule-input.ts'
import { stopped, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, config, findingsOf, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { guestChangesPending as rule } from './guest-changes-pending.ts'

const facts = (pending: GuestConfig['pending'], more = {}) => ({
  ...vmInputs({}, more),
  guestConfigs: keyedTestReadings({ 100: config({}, pending) }),
})

test('accepts a guest without pending changes', () => {
  expect(subjectsOf(rule, facts([]))).toEqual([])
})

test('reports a new, a changed and a removed value', () => {
  const rows = [
    { key: 'cores', value: '2', pending: '4' },
    { key: 'agent', pending: '1' },
    { key: 'ide2', delete: 1 },
  ]
  expect(paramsOf(rule, facts(rows))).toMatchObject({ guest: '100', name: 'guest-100', keys: 'agent, cores, ide2' })
})

test('includes containers, and ignores guests that are off, because their next start applies the changes', () => {
  const rows = [{ key: 'memory', value: '512', pending: '1024' }]
  expect(subjectsOf(rule, facts(rows, { kind: 'lxc' }))).toHaveLength(1)
  expect(subjectsOf(rule, facts(rows, stopped))).toEqual([])
})

test('never shows a password', () => {
  const [finding] = findingsOf(rule, facts([{ key: 'cipassword', value: 'old', pending: 'new' }]))
  expect(JSON.stringify(finding?.evidence)).not.toMatch(/old|new/)
})

test('reports nothing for the same value, an empty row, and delete 0', () => {
  const rows = [{ key: 'cores', value: '2', pending: '2' }, { key: 'name' }, { key: 'ide2', value: 'x', delete: 0 }]
  expect(subjectsOf(rule, facts(rows))).toEqual([])
})
