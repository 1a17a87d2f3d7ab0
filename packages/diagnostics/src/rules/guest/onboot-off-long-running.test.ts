import { expect, test } from 'vitest'
import { containerInputs, malformedValues, stopped, template, vmInputs } from '../../testing/guests.ts'
import { now, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { onbootOffLongRunning as rule } from './onboot-off-long-running.ts'

const day = 86_400
const long = { startedAt: now - 8 * day }

test('accepts a guest that starts at boot, or for which that was explicitly disabled', () => {
  expect(subjectsOf(rule, vmInputs({ onboot: '1' }, long))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ onboot: '0' }, long))).toEqual([])
})

test('reports a guest that has been running for long without the setting', () => {
  expect(paramsOf(rule, vmInputs({}, long))).toMatchObject({ guest: '100', name: 'guest-100', days: 8 })
  expect(subjectsOf(rule, containerInputs({}, long))).toHaveLength(1)
})

test('uses the threshold of the settings', () => {
  expect(subjectsOf(rule, vmInputs({}, { startedAt: now - 7 * day }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, { startedAt: now - 7 * day - 1 }))).toHaveLength(1)
  expect(subjectsOf(rule, vmInputs({}, long), { thresholds: { running: 30 } })).toEqual([])
})

test('ignores HA guests, guests that are off, templates and outdated states', () => {
  expect(subjectsOf(rule, vmInputs({}, { ...long, ha: 'started' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, stopped))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, { ...long, ...template }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, { ...long, unknown: 'node-offline' }))).toEqual([])
})

test('reports nothing for a start time that is unknown or in the future, and malformed values in the key', () => {
  expect(subjectsOf(rule, vmInputs({}, { startedAt: now + day }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}, { startedAt: null }))).toEqual([])
  for (const onboot of malformedValues) expect(subjectsOf(rule, vmInputs({ onboot }, long))).toEqual([])
})
