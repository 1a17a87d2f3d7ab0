import { expect, test } from 'vitest'
import { isVersionAtLeast } from './releases.ts'

test.each([
  ['8.4.1', true],
  ['8.4', true],
  ['9.0.3', true],
  ['9', true],
  ['8.10.0', true],
  ['8.3.9', false],
  ['8', false],
  ['7.4-3', false],
  ['8.3~beta1', false],
  ['9.0~beta1', true],
  ['', false],
  ['unknown', false],
])('%s is 8.4 or newer: %s', (version, expected) => {
  expect(isVersionAtLeast(version, '8.4')).toBe(expected)
})
