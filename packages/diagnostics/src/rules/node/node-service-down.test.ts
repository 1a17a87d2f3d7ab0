import { expect, test } from 'vitest'
import type { Service } from '../../engine/rule-input.ts'
import { keyedTestReadings, findingsOf, node, now, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { nodeServiceDown } from './node-service-down.ts'

const service = (name: string, state: string, unit: string | undefined = 'enabled'): Service => ({
  service: name,
  name,
  state,
  'active-state': state === 'running' ? 'active' : state === 'failed' ? 'failed' : 'inactive',
  'unit-state': unit,
})
const facts = (services: Service[], names = ['alder', 'birch']) => ({
  nodes: testReading(names.map((name) => node(name))),
  nodeServices: keyedTestReadings({ alder: services }),
})

test('accepts a node whose services are all running', () => {
  expect(subjectsOf(nodeServiceDown, facts([service('pvestatd', 'running')]))).toEqual([])
})

test('reports a failed and a stopped service', () => {
  const found = findingsOf(nodeServiceDown, facts([service('pvestatd', 'dead'), service('pve-cluster', 'failed')]))
  expect(found).toMatchObject([
    { severity: 'warning', params: { service: 'pvestatd', state: 'dead' }, explains: [{ id: 'alder/statistics' }] },
    { severity: 'critical', subject: { id: 'alder/pve-cluster' } },
  ])
})

test('reports a stopped corosync as the cause of a disconnected node', () => {
  const [found] = findingsOf(nodeServiceDown, facts([service('corosync', 'dead')]))
  expect(found).toMatchObject({ severity: 'critical', explains: [{ kind: 'cluster', id: 'quorum' }, { id: 'alder' }] })
})

test('ignores services that are not installed, masked, disabled or not needed, and syslog', () => {
  const services = [
    service('chrony', 'dead', 'not-found'),
    service('pve-ha-lrm', 'dead', 'disabled'),
    service('pve-ha-crm', 'dead', 'masked'),
    service('syslog', 'dead'),
    service('postfix', 'failed'),
  ]
  expect(subjectsOf(nodeServiceDown, facts(services))).toEqual([])
})

test('ignores corosync on a node without a cluster', () => {
  expect(subjectsOf(nodeServiceDown, facts([service('corosync', 'dead')], ['alder']))).toEqual([])
  expect(subjectsOf(nodeServiceDown, facts([service('corosync', 'dead')]))).toEqual(['node/alder/corosync'])
})

test('ignores a starting service, and one without details unless it has failed', () => {
  const starting = { ...service('pveproxy', 'start-pre'), 'active-state': 'activating' }
  expect(subjectsOf(nodeServiceDown, facts([starting]))).toEqual([])
  const bare = { service: 'chrony', name: 'chrony', state: 'dead' }
  expect(subjectsOf(nodeServiceDown, facts([bare]))).toEqual([])
  expect(subjectsOf(nodeServiceDown, facts([{ ...bare, state: 'failed' }]))).toEqual(['node/alder/chrony'])
})

test('waits for services that start after the guests at boot', () => {
  const booted = (startedAt: number, services: Service[]) => ({
    ...facts(services),
    nodes: testReading([node('alder', { startedAt }), node('birch')]),
  })
  const starting = testReading([task({ node: 'alder', type: 'startall', state: 'running' })])
  const waits = [service('pvescheduler', 'dead')]
  expect(subjectsOf(nodeServiceDown, booted(now - 60, waits))).toEqual([])
  expect(subjectsOf(nodeServiceDown, { ...booted(now - 900, waits), tasks: starting })).toEqual([])
  expect(subjectsOf(nodeServiceDown, booted(now - 900, waits))).toEqual(['node/alder/pvescheduler'])
  expect(subjectsOf(nodeServiceDown, booted(now - 60, [service('pvescheduler', 'failed')]))).toHaveLength(1)
})

test('needs no second reading for corosync on a node that the cluster has lost', () => {
  const confirmedIf = (state: 'online' | 'cut-off') =>
    findingsOf(nodeServiceDown, {
      ...facts([service('corosync', 'failed'), service('pvestatd', 'failed')]),
      nodes: testReading([node('alder', { state }), node('birch')]),
    }).map(({ isConfirmed = false }) => isConfirmed)
  expect(confirmedIf('cut-off')).toEqual([true, false])
  expect(confirmedIf('online')).toEqual([false, false])
})
