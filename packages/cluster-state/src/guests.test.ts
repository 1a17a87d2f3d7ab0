import { expect, test } from 'vitest'
import { buildTestState, guestResource, nodeResource } from './testing/builders.ts'

const listed = (values: object) => ({
  resources: [nodeResource('alder'), guestResource(100, { maxdisk: 1e9, ...values })],
})

test.each([
  ['no disk metrics', { uptime: 110 }, 'guest-panicked'],
  ['disk metrics', { uptime: 110, diskread: 900 }, 'running'],
  ['a new process', { uptime: 3 }, 'running'],
  ['no disk', { uptime: 110, maxdisk: 0 }, 'running'],
])('a crashed VM that PVE then lists as running, with %s', (_, values, state) => {
  const before = buildTestState(listed({ status: 'guest-panicked', diskread: 500 }))
  expect(buildTestState(listed(values), before).guests.get('100')?.state).toBe(state)
})

test.each([
  [500, 'io-error'],
  [0, 'running'],
])('a halted VM that had read %d bytes is %s after two lists without disk metrics', (diskread, state) => {
  const before = buildTestState(listed({ uptime: 110 }), buildTestState(listed({ status: 'io-error', diskread })))
  expect(buildTestState(listed({ uptime: 120 }), before).guests.get('100')?.state).toBe(state)
})
