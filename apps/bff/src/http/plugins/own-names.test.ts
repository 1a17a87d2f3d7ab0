import { expect, test } from 'vitest'
import { createOwnHostCheck } from './own-names.ts'

const isOwn = (host: string) => createOwnHostCheck(['Steward.example'], (name) => name === 'certified.example')(host)

test.each([
  '192.0.2.1:8443',
  '[::ffff:192.0.2.1]:8443',
  'steward',
  'STEWARD.example.',
  'nas.local',
  'certified.example',
])('%s is one of Steward’s own names', (host) => {
  expect(isOwn(host)).toBe(true)
})

test.each([
  'other.example',
  'my.steward.example',
  'steward.example.org',
  'nas.local.example',
  'a.notlocal',
  '192.0.2.1.example',
])('%s could belong to another site', (host) => {
  expect(isOwn(host)).toBe(false)
})
