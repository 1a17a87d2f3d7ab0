import type { GuestRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { AnyRule } from '../engine/define-rule.ts'
import { guest, paramsOf, subjectsOf, testReading } from './inputs.ts'

/** The tests that hold for every rule that reports the guests in one state. */
export function testGuestStateRule(rule: AnyRule, state: GuestRow['state']): void {
  test('ignores running, stopped and unknown guests', () => {
    const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
    expect(subjectsOf(rule, { guests })).toEqual([])
  })

  test('reports the guest, with the names for the guide', () => {
    const guests = testReading([guest(101, { state, rawState: state }), guest(102)])
    expect(subjectsOf(rule, { guests })).toEqual(['guest/101'])
    expect(paramsOf(rule, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
  })

  test('names a guest without a name by its VMID, and reports nothing without guests', () => {
    expect(subjectsOf(rule, { guests: testReading([]) })).toEqual([])
    expect(paramsOf(rule, { guests: testReading([guest(101, { state, name: null })]) })).toMatchObject({ name: '101' })
  })
}
