import { expect, test } from 'vitest'
import { relevantLogsOf } from './relevant-logs.ts'

const nodes = [
  { name: 'alder', state: 'online', startedAt: 900 },
  { name: 'birch', state: 'offline', startedAt: null },
]
const placesOf = (rule: string, id: string, params = {}) =>
  relevantLogsOf({ rule, subject: { kind: 'node', id }, params, since: 1000 }, nodes)

test('a problem of a node leads to its unit at the time when it began', () => {
  expect(placesOf('node-service-down', 'alder/pvestatd', { service: 'pvestatd' })).toEqual([
    { node: 'alder', unit: 'pvestatd', at: 1000 },
  ])
  expect(placesOf('node-rebooted-lately', 'alder/start')).toEqual([{ node: 'alder', unit: null, at: 900 }])
})

test('a lost node leads to corosync on a node that answers', () => {
  expect(placesOf('node-offline', 'birch')).toEqual([{ node: 'alder', unit: 'corosync', at: 1000 }])
  expect(placesOf('disk-worn', 'birch/sda')).toEqual([])
})

test('a problem of configuration leads to no log', () => {
  expect(placesOf('repository-none-enabled', 'alder')).toEqual([])
})
