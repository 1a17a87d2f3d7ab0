import { expect, test } from 'vitest'
import { createOutageScene } from './testing/outage-scene.ts'

test('an outage begins when its node was lost, and a cut-off node’s guests are down from its reset', async () => {
  const late = createOutageScene()
  late.failNode('ash')
  late.setNode('ash', { state: 'offline', downSince: late.now() - 80 })
  await late.pass(5)
  expect(late.incidents()[0]?.startedAt).toBe(late.now() - 85)

  const reset = createOutageScene()
  const cutAt = reset.now()
  reset.setNode('ash', { state: 'cut-off', downSince: cutAt })
  await reset.pass(65)
  reset.failNode('ash')
  reset.setNode('ash', { state: 'offline', downSince: cutAt })
  await reset.pass(5)
  expect(reset.incidents()[0]?.guests.map(({ since }) => since - cutAt)).toEqual([60, 60])
})

test('after a power cut, a guest is back once it has started again, although others are still awaited', async () => {
  const scene = createOutageScene()
  const guestStates = () => scene.incidents()[0]?.guests.map(({ state }) => state)
  scene.status.isShutDown = true
  scene.open('ups-shutdown-running:cluster/ups/shutdown', { run: 7 })
  await scene.pass(60)
  expect(guestStates()).toEqual(['down', 'down', 'down', 'down'])
  for (const vmid of [101, 102, 103, 104]) scene.setGuest(vmid, { state: 'stopped', offOnPurpose: 'stopped-by-person' })
  scene.resolve('ups-shutdown-running:cluster/ups/shutdown')
  await scene.pass(60)
  scene.start(101, { offOnPurpose: null })
  await scene.pass(5)
  expect(guestStates()).toEqual(['back', 'down', 'down', 'down'])
})

test('a guest that has worked between two failures of one incident is down since the second', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  await scene.pass(120)
  scene.start(101, { node: 'beech' })
  await scene.pass(120)
  const failedAt = scene.now()
  scene.failNode('beech')
  scene.open('quorum-lost:cluster/quorum', {}, { impact: 'outage' })
  await scene.pass(10)
  const photos = scene
    .incidents()
    .flatMap(({ guests }) => guests.filter(({ vmid, state }) => vmid === 101 && state === 'down'))
  expect(photos.map(({ since }) => since)).toEqual([failedAt])
})

test('the last node’s reset belongs to the loss of quorum, although nobody saw it offline', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  scene.open('quorum-lost:cluster/quorum', {}, { impact: 'outage' })
  await scene.pass(70)
  const lastSeenAt = scene.now() - 5
  scene.status.isReadable = false
  await scene.pass(90)
  scene.status.isReadable = true
  scene.bootNode('beech')
  await scene.pass(10)
  expect(scene.incidents()).toHaveLength(1)
  expect(scene.incidents()[0]?.guests.find(({ name }) => name === 'dns')?.since).toBe(lastSeenAt)
})

test('a service that runs again is not the cause of its node’s failure, and the first failed node is', async () => {
  const scene = createOutageScene()
  const [service, stalled] = ['node-service-down:node/ash/pvestatd', 'node-statistics-stalled:node/ash/statistics']
  scene.open(service, { node: 'ash', service: 'pvestatd' }, { severity: 'warning', impact: 'risk' })
  scene.open(stalled, { node: 'ash' })
  await scene.pass(90)
  scene.resolve(service)
  await scene.pass(10)
  scene.failNode('ash')
  scene.open('quorum-lost:cluster/quorum', {}, { impact: 'outage' })
  await scene.pass(120)
  expect(scene.incidents().map(({ cause }) => cause)).toEqual([service, 'node-offline:node/ash'])
  scene.bootNode('beech')
  await scene.pass(10)
  scene.bootNode('ash')
  await scene.pass(10)
  expect(scene.incidents().at(-1)?.cause).toBe('node-reset:node/ash/boot')
})
