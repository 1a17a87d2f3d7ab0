import { expect, test } from 'vitest'
import { keyedTestReadings, config, guest, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestLostWithNode } from './guest-lost-with-node.ts'

const facts = (more: Parameters<typeof guest>[1], onboot?: string) => ({
  guests: testReading([guest(100, { state: 'stopped', lostWithNode: true, ...more })]),
  stoppingNodes: testReading([]),
  guestConfigs: keyedTestReadings({ 100: config(onboot === undefined ? {} : { onboot }) }),
})

test('reports a guest that ran when its node failed, and that will not be started', () => {
  expect(subjectsOf(guestLostWithNode, facts({}))).toEqual(['guest/100'])
})

test('ignores guests that were off, are running, start at boot, or are managed by HA', () => {
  expect(subjectsOf(guestLostWithNode, facts({ lostWithNode: false }))).toEqual([])
  expect(subjectsOf(guestLostWithNode, facts({ state: 'running' }))).toEqual([])
  expect(subjectsOf(guestLostWithNode, facts({}, '1'))).toEqual([])
  expect(subjectsOf(guestLostWithNode, facts({ ha: 'started' }))).toEqual([])
})

test('reports nothing for a configuration that was never read', () => {
  expect(subjectsOf(guestLostWithNode, { ...facts({}), guestConfigs: keyedTestReadings({}) })).toEqual([])
})
