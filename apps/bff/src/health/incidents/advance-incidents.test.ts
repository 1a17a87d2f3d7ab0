import { beforeEach, expect, test } from 'vitest'
import { calmSec } from './advance-incidents.ts'
import { createIncidentScene } from './testing/scene.ts'

let scene: ReturnType<typeof createIncidentScene>
let failedAt: number
beforeEach(async () => {
  scene = createIncidentScene()
  failedAt = scene.now()
  scene.failNode('ash')
  await scene.pass(100)
})

const states = () => scene.incidents().map(({ state }) => state)
const guests = () =>
  scene.incidents().flatMap((incident) => incident.guests.map(({ name, state }) => `${name} ${state}`))
function recover() {
  scene.bootNode('ash')
  for (const vmid of [101, 102]) scene.start(vmid)
}

test('a failed node begins one incident, with the guests that ran on it', () => {
  expect(scene.incidents()).toMatchObject([
    {
      state: 'active',
      severity: 'critical',
      startedAt: failedAt,
      failures: ['node/ash'],
      guests: [{ vmid: 101 }, { vmid: 102 }],
    },
  ])
})

test('an incident keeps its identity while nothing changes', async () => {
  const [before] = scene.incidents()
  await scene.pass(600)
  expect(scene.incidents()).toHaveLength(1)
  expect(scene.incidents()[0]).toBe(before)
})

test('an incident is resolved once everything has worked for a while, and ends when the last guest came back', async () => {
  const backAt = scene.now()
  recover()
  await scene.pass(calmSec)
  expect(states()).toEqual(['active'])
  await scene.pass(10)
  expect(scene.incidents()).toMatchObject([{ state: 'resolved', endedAt: backAt }])
  expect(guests()).toEqual(['photos back', 'wiki back'])
})

test('a guest that stays off leaves its incident partly resolved', async () => {
  scene.bootNode('ash')
  scene.start(101)
  await scene.pass(1200)
  expect([states(), guests()]).toEqual([['partly-resolved'], ['photos back', 'wiki down']])
})

test('a guest that HA starts elsewhere is back, while the incident goes on', async () => {
  scene.start(101, { node: 'beech' })
  await scene.pass(600)
  expect(scene.incidents()).toMatchObject([
    { state: 'active', guests: [{ state: 'back', movedTo: 'beech', isMovedByHa: true }, { until: null }] },
  ])
})

test('a node that returns without any of its guests closes the incident, but does not resolve it', async () => {
  scene.bootNode('ash')
  for (const vmid of [101, 102]) scene.setGuest(vmid, null)
  await scene.pass(600)
  expect([states(), guests()]).toEqual([['closed'], ['photos removed', 'wiki removed']])
})

test.each([
  ['the cluster cannot be read', { isReadable: false }],
  ['everything is being shut down', { isShutDown: true }],
])('no incident ends while %s', async (_, status) => {
  Object.assign(scene.status, status)
  recover()
  await scene.pass(600)
  expect(states()).toEqual(['active'])
})

test('an incident that has ended is kept for 31 days', async () => {
  recover()
  await scene.pass(600)
  const endAgo = (days: number) =>
    scene.setIncidents(scene.incidents().map((incident) => ({ ...incident, updatedAt: scene.now() - days * 86_400 })))
  scene.status.findings.clear()
  endAgo(30)
  await scene.pass(5)
  expect(states()).toEqual(['resolved'])
  endAgo(31)
  await scene.pass(5)
  expect(states()).toEqual([])
})
