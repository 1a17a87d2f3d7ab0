import { expect, test } from 'vitest'
import { keyedTestReadings, guest, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestFrozen } from './guest-frozen.ts'

const facts = (answers: boolean, more: Parameters<typeof guest>[1] = {}) => ({
  guests: testReading([guest(100, { frozen: !answers, ...more })]),
  qemuAnswers: keyedTestReadings({ 100: answers }),
})

test('reports a QEMU process that does not answer while PVE calls the guest running', () => {
  expect(subjectsOf(guestFrozen, facts(false))).toEqual(['guest/100'])
})

test('ignores guests that answer or are off', () => {
  expect(subjectsOf(guestFrozen, facts(true))).toEqual([])
  expect(subjectsOf(guestFrozen, facts(false, { state: 'stopped' }))).toEqual([])
})

test('reports nothing for a guest that was never checked', () => {
  expect(subjectsOf(guestFrozen, { ...facts(true), qemuAnswers: keyedTestReadings({}) })).toEqual([])
})
