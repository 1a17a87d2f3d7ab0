import { expect, test } from 'vitest'
import { keyedTestReadings, guest, now, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestFrozen } from './guest-frozen.ts'

const facts = (answers: boolean, more: Parameters<typeof guest>[1] = {}) => ({
  guests: testReading([guest(100, more)]),
  qemuAnswers: keyedTestReadings({ 100: answers }),
})

test('reports a QEMU process that does not answer while PVE calls the guest running', () => {
  expect(subjectsOf(guestFrozen, facts(false))).toEqual(['guest/100'])
})

test('ignores guests that answer, are off, or were started since', () => {
  expect(subjectsOf(guestFrozen, facts(true))).toEqual([])
  expect(subjectsOf(guestFrozen, facts(false, { state: 'stopped' }))).toEqual([])
  expect(subjectsOf(guestFrozen, facts(false, { startedAt: now }))).toEqual([])
})

test('handles a guest that was never checked', () => {
  expect(subjectsOf(guestFrozen, { ...facts(true), qemuAnswers: keyedTestReadings({}) })).toEqual([])
})
