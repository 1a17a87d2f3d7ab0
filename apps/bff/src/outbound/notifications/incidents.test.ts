import { expect, test } from 'vitest'
import { markedAsSeen } from '../../health/incidents/advance-incidents.ts'
import { clampIncidentTimes } from '../../health/incidents/clamp-times.ts'
import { createOutageScene } from './testing/outage-scene.ts'

type Scene = ReturnType<typeof createOutageScene>
const last = ({ inbox }: Scene) => inbox.messages.at(-1)
const states = (scene: Scene) => scene.incidents().map(({ state }) => state)
const route = (more: object) => ({ route: { clusters: [], areas: [], tags: [], ...more } })

function crash(scene: Scene, vmid: number, name: string) {
  scene.setGuest(vmid, { state: 'io-error', downSince: scene.now() })
  scene.open(`guest-io-error:guest/${vmid}`, { name })
}
function recover(scene: Scene, vmid: number) {
  scene.setGuest(vmid, { state: 'running', downSince: null })
  scene.resolve(`guest-io-error:guest/${vmid}`)
}

test('a node’s power loss is three messages: the failure, HA’s recovery, and the end with its cause', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  expect(await scene.pass(180)).toEqual(['ash is offline'])
  expect(last(scene)?.lines).toContain('Unavailable: photos, wiki')
  scene.start(101, { node: 'cedar' })
  expect(await scene.pass(420)).toEqual(['ash is offline · HA started photos on cedar after 3 min'])
  scene.bootNode('ash')
  expect(await scene.pass(60)).toEqual([])
  scene.start(102)
  expect(await scene.pass(3600)).toEqual(['Resolved: ash is offline'])
  expect(last(scene)?.lines).toEqual([
    'From 20:00 UTC to 20:11 UTC (11 min)',
    'Cause: ash rebooted unexpectedly (booted at 20:10 UTC)',
    'HA started photos on cedar after 3 min',
    'Back after 11 min: wiki',
    'Cluster: home',
  ])
  expect(scene.inbox.messages.map(({ incident }) => [incident?.id, incident?.state])).toEqual(
    ['active', 'active', 'resolved'].map((state) => [scene.incidents()[0]?.id, state]),
  )
})

async function leaveWikiOff(scene: Scene) {
  scene.failNode('ash')
  await scene.pass(120)
  scene.bootNode('ash')
  scene.start(101)
  scene.open('guest-lost-with-node:guest/102', { name: 'wiki', node: 'ash' })
  return scene.pass(3600)
}

test('an incident lasts until its last guest works, and says which one is still off', async () => {
  const scene = createOutageScene()
  expect(await leaveWikiOff(scene)).toEqual(['Still off after the outage: wiki'])
  expect(states(scene)).toEqual(['partly-resolved'])
  scene.start(102)
  scene.resolve('guest-lost-with-node:guest/102')
  expect(await scene.pass(600)).toEqual(['Resolved: ash is offline'])
})

test('a guest that is marked as seen or removed ends its incident, and its problem begins no other', async () => {
  const seen = createOutageScene()
  await leaveWikiOff(seen)
  seen.setIncidents(seen.incidents().map((incident) => markedAsSeen(incident, { at: seen.now(), by: 'lena@pve' })))
  expect(await seen.pass(600)).toEqual(['Closed: ash is offline'])
  expect(states(seen)).toEqual(['closed'])

  const removed = createOutageScene()
  await leaveWikiOff(removed)
  removed.setGuest(102, null)
  removed.resolve('guest-lost-with-node:guest/102', { unseenSince: removed.now() })
  await removed.pass(600)
  expect(last(removed)?.lines).toContain('No longer in the cluster: wiki')
})

test('a second outage of a node is another incident, and the end of the first is not sent during it', async () => {
  const scene = createOutageScene()
  scene.failNode('beech')
  await scene.pass(120)
  scene.status.isDelivering = false
  scene.bootNode('beech')
  for (const vmid of [103, 104]) scene.start(vmid)
  await scene.pass(300)
  scene.failNode('beech')
  scene.status.isDelivering = true
  expect(await scene.pass(300)).toEqual(['beech is offline'])
  expect(states(scene)).toEqual(['resolved', 'active'])
  scene.bootNode('beech')
  for (const vmid of [103, 104]) scene.start(vmid)
  expect(await scene.pass(300)).toEqual(['Resolved: beech is offline', 'Resolved: beech is offline'])
})

test('an unrelated failure during an incident gets its own, and a consequence does not', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  await scene.pass(120)
  crash(scene, 103, 'dns')
  expect(await scene.pass(120)).toEqual(['dns paused: I/O error'])
  scene.status.upstream.set('storage/nas', ['guest/102']).set('guest/104', ['storage/nas'])
  scene.open(
    'storage-unavailable:storage/nas',
    { storage: 'nas', nodes: 'beech' },
    { severity: 'critical', impact: 'outage' },
  )
  crash(scene, 104, 'films')
  await scene.pass(10)
  expect(scene.incidents().map(({ guests }) => guests.map(({ name }) => name))).toEqual([
    ['photos', 'wiki', 'films'],
    ['dns'],
  ])
})

test('a second node that fails is always sent, also when the update has been used', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  await scene.pass(180)
  scene.start(101, { node: 'cedar' })
  await scene.pass(180)
  scene.failNode('beech')
  scene.open('quorum-lost:cluster/quorum', { present: 1, expected: 3, needed: 2 })
  for (const node of ['ash', 'beech'])
    scene.change(`node-offline:node/${node}`, { under: 'quorum-lost:cluster/quorum' })
  expect(await scene.pass(600)).toEqual(['No quorum: 1 of 3 votes'])
  expect(last(scene)?.lines).toContain('Unavailable: dns, films, wiki')
  expect(states(scene)).toEqual(['active'])
})

test('guests that fail alike and together share their messages', async () => {
  const scene = createOutageScene()
  crash(scene, 101, 'photos')
  crash(scene, 102, 'wiki')
  await scene.pass(20)
  crash(scene, 103, 'dns')
  await scene.pass(120)
  for (const vmid of [101, 102, 103]) recover(scene, vmid)
  await scene.pass(120)
  expect(scene.inbox.messages.map(({ title }) => title)).toEqual([
    'photos paused: I/O error · 2 problems',
    'photos paused: I/O error · 3 problems',
    'Resolved: photos paused: I/O error',
  ])
})

test('a time-out wakes nobody unless it lasts', async () => {
  const scene = createOutageScene()
  const id = 'node-api-silent:node/ash/api'
  const timeOut = () => scene.open(id, { node: 'ash', context: 'pmxcfs' }, { severity: 'critical', mayPass: true })
  timeOut()
  await scene.pass(60)
  scene.resolve(id)
  await scene.pass(600)
  expect([scene.inbox.messages, scene.incidents()]).toEqual([[], []])
  timeOut()
  expect(await scene.pass(90)).toEqual(['pmxcfs on ash does not respond'])
})

test('nothing ends while the cluster cannot be read, and guests that kept running were not down', async () => {
  const scene = createOutageScene()
  scene.status.isReadable = false
  scene.open('blind-away:cluster/home', { name: 'home' }, { impact: 'outage' })
  expect(await scene.pass(3600)).toEqual(['Cluster home is unreachable'])
  expect(last(scene)?.lines).toContain('State unknown: dns, films, photos, wiki')
  scene.status.findings.clear()
  expect(await scene.pass(600)).toEqual([])
  scene.status.isReadable = true
  expect(await scene.pass(120)).toEqual(['Resolved: Cluster home is unreachable'])
  expect(last(scene)?.lines).toContain('Not restarted: dns, films, photos, wiki')
})

test.each<[string, (scene: Scene) => void]>([
  ['removed', (scene) => scene.setGuest(103, null)],
  ['turned off', (scene) => scene.setGuest(103, { state: 'stopped', offOnPurpose: 'stopped-by-person' })],
])('the outage of a guest that is %s is closed, not resolved', async (_, end) => {
  const scene = createOutageScene()
  crash(scene, 103, 'dns')
  await scene.pass(120)
  end(scene)
  scene.resolve('guest-io-error:guest/103', { unseenSince: scene.now() })
  expect(await scene.pass(600)).toEqual(['Closed: dns paused: I/O error'])
})

test('a reboot that Steward has slept through is one message, with its time', async () => {
  const scene = createOutageScene()
  await scene.pass(10)
  Object.assign(scene.status, { isReadable: false, isDelivering: false })
  await scene.pass(600)
  Object.assign(scene.status, { isReadable: true, isDelivering: true })
  scene.bootNode('beech')
  for (const vmid of [103, 104]) scene.start(vmid)
  expect(await scene.pass(3600)).toEqual(['beech rebooted unexpectedly (20:10 UTC)'])
  expect(last(scene)?.lines).toContain('Back after 60 s: dns, films')
})

test('an outage that was over before the target could be reached is sent as a summary', async () => {
  const scene = createOutageScene()
  scene.status.isDelivering = false
  crash(scene, 103, 'dns')
  await scene.pass(300)
  recover(scene, 103)
  await scene.pass(300)
  scene.status.isDelivering = true
  expect(await scene.pass(300)).toEqual(['Resolved: dns paused: I/O error'])
  expect(last(scene)?.lines).toContain('Back after 5 min: dns')
})

test('a held message is not sent for a problem that the last reading did not show', async () => {
  const scene = createOutageScene()
  scene.status.isDelivering = false
  crash(scene, 103, 'dns')
  scene.open('storage-filling:storage/nas', { storage: 'nas', percent: 90 })
  await scene.pass(60)
  scene.status.isDelivering = true
  scene.status.fading.add('guest-io-error:guest/103').add('storage-filling:storage/nas')
  expect(await scene.pass(30)).toEqual([])
})

test('a target that is limited to a tag gets the outage of its guests, and their return', async () => {
  const scene = createOutageScene(route({ tags: ['family'] }))
  scene.failNode('ash')
  expect(await scene.pass(180)).toEqual(['Unavailable: photos'])
  expect(last(scene)?.lines).toEqual(['Cause: ash is offline', 'Cluster: home'])
  scene.start(101, { node: 'cedar' })
  expect(await scene.pass(180)).toEqual(['Working again: photos'])
  scene.bootNode('ash')
  scene.start(102)
  scene.failNode('beech')
  expect(await scene.pass(600)).toEqual([])
})

test('a target that is limited to an area gets the problems of that area', async () => {
  const scene = createOutageScene(route({ areas: ['storage'] }))
  scene.failNode('ash')
  expect(await scene.pass(120)).toEqual([])
  scene.status.upstream.set('storage/nas', ['guest/102'])
  scene.open('storage-unavailable:storage/nas', { storage: 'nas', nodes: 'beech', context: 'unused' })
  expect(await scene.pass(120)).toEqual(['Storage nas unavailable on beech'])
  scene.resolve('storage-unavailable:storage/nas')
  expect(await scene.pass(120)).toEqual(['Resolved: Storage nas unavailable on beech'])
})

test('a guest that keeps failing is reported three times, and then once it has worked for half an hour', async () => {
  const scene = createOutageScene()
  const id = 'guest-page-down:guest/103'
  for (let round = 0; round < 8; round += 1) {
    scene.setGuest(103, { pageCheck: { state: 'down', status: 502, since: scene.now() } })
    scene.open(id, { name: 'dns' })
    await scene.pass(180)
    scene.setGuest(103, { pageCheck: { state: 'up', status: 200, since: scene.now() } })
    scene.resolve(id)
    await scene.pass(180)
  }
  expect(scene.inbox.messages.map(({ severity }) => severity)).toEqual([
    'warning',
    'resolved',
    'warning',
    'resolved',
    'warning',
  ])
  expect(await scene.pass(1800)).toHaveLength(1)
  expect(states(scene)).toEqual(['resolved', 'resolved', 'resolved'])
})

test('a problem that was sent before it became an outage is not sent again, and its end is', async () => {
  const scene = createOutageScene()
  const id = 'storage-filling:storage/nas'
  scene.open(id, { storage: 'nas', percent: 97 }, { severity: 'critical' })
  expect(await scene.pass(120)).toHaveLength(1)
  scene.change(id, { impact: 'outage', params: { storage: 'nas', percent: 100 } })
  expect(await scene.pass(120)).toEqual([])
  scene.change(id, { impact: 'risk', params: { storage: 'nas', percent: 96 } })
  expect(await scene.pass(120)).toEqual(['Resolved: Storage nas is 100 % full'])
  expect(last(scene)?.lines).toContain('Still open: Storage nas is 96 % full')
  scene.resolve(id)
  expect(await scene.pass(120)).toHaveLength(1)
})

test('a second power cut is sent at once, also while the first one’s incident is still open', async () => {
  const scene = createOutageScene()
  const cut = () => scene.open('ups-on-battery:cluster/ups', { context: 'countdown', minutes: 5, runtime: 20 })
  cut()
  await scene.pass(300)
  scene.open('ups-shutdown-running:cluster/ups/shutdown', { run: 1 })
  scene.resolve('ups-on-battery:cluster/ups')
  await scene.pass(600)
  scene.resolve('ups-shutdown-running:cluster/ups/shutdown')
  await scene.pass(20)
  cut()
  expect(await scene.pass(10)).toEqual([expect.stringContaining('5 min')])
  expect(await scene.pass(200)).toEqual([])
})

test('another failure right after an outage has its own incident, without the former cause', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  await scene.pass(120)
  scene.bootNode('ash')
  for (const vmid of [101, 102]) scene.start(vmid)
  await scene.pass(20)
  scene.open('node-api-down:node/ash/api', { node: 'ash', service: 'pvedaemon' })
  await scene.pass(20)
  expect(scene.incidents()).toHaveLength(2)
  expect(last(scene)?.lines.join()).not.toMatch(/Cause|Began/)
})

test('services that stop on three nodes are each sent within a minute, and named once', async () => {
  const scene = createOutageScene()
  const pvestatd = { node: 'ash', service: 'pvestatd' }
  scene.open('node-statistics-stalled:node/ash/statistics', { ...pvestatd, context: 'stopped' })
  scene.open('node-service-down:node/ash/pvestatd', { ...pvestatd, state: 'dead', context: 'pvestatd' })
  for (const node of ['birch', 'cedar']) scene.open(`node-api-silent:node/${node}/api`, { node, service: 'pveproxy' })
  scene.change('node-api-silent:node/cedar/api', { since: scene.now() - 100 })
  expect(await scene.pass(50)).toHaveLength(3)
  const about = scene.inbox.messages.find(({ title }) => title.includes('pvestatd'))
  expect(about?.lines.join()).not.toContain('not running')
})

test('a stopped service that is found a second way is no news', async () => {
  const scene = createOutageScene()
  const pvestatd = { node: 'ash', service: 'pvestatd' }
  scene.open('node-statistics-stalled:node/ash/statistics', { ...pvestatd, context: 'stopped' })
  expect(await scene.pass(15)).toHaveLength(1)
  scene.open('node-service-down:node/ash/pvestatd', { ...pvestatd, state: 'dead' }, { severity: 'warning' })
  scene.change('node-statistics-stalled:node/ash/statistics', { under: 'node-service-down:node/ash/pvestatd' })
  expect(await scene.pass(120)).toEqual([])
})

test('a message about a further failure has it in its title', async () => {
  const scene = createOutageScene()
  scene.open('node-service-down:node/ash/corosync', { node: 'ash', service: 'corosync', state: 'dead' })
  await scene.pass(15)
  scene.failNode('ash')
  scene.resolve('node-offline:node/ash')
  scene.open(
    'quorum-split:cluster/quorum',
    { context: 'ha', nodes: 'ash' },
    { since: scene.now() - 20, impact: 'outage', under: 'node-service-down:node/ash/corosync' },
  )
  expect(await scene.pass(15)).toEqual([
    'corosync is not running on ash · Cluster is split: HA resets ash within a minute',
  ])
})

test('HA’s countdown is sent at once', async () => {
  const scene = createOutageScene()
  scene.failNode('ash')
  scene.open('quorum-lost:cluster/quorum', {}, { impact: 'outage' })
  await scene.pass(5)
  scene.change('node-offline:node/ash', { under: 'quorum-lost:cluster/quorum' })
  scene.change('quorum-lost:cluster/quorum', { params: { context: 'ha', nodes: 'beech', names: 'dns' } })
  expect(await scene.pass(15)).toEqual(['No quorum: HA resets beech within a minute'])
})

test('nodes that booted at different times are not given one boot time', async () => {
  const scene = createOutageScene()
  for (const node of ['ash', 'beech']) scene.failNode(node)
  scene.open('quorum-lost:cluster/quorum', {}, { impact: 'outage' })
  await scene.pass(120)
  scene.bootNode('ash')
  scene.resolve('quorum-lost:cluster/quorum')
  await scene.pass(180)
  scene.bootNode('beech')
  for (const vmid of [101, 102, 103, 104]) scene.start(vmid)
  await scene.pass(120)
  expect(last(scene)?.lines).toContain('Cause: ash, beech rebooted unexpectedly')
})

test('an incident ends after the clock was set back', async () => {
  const scene = createOutageScene()
  crash(scene, 101, 'photos')
  await scene.pass(120)
  recover(scene, 101)
  await scene.pass(10)
  const day = 86_400
  const ahead = (value: unknown) =>
    JSON.parse(JSON.stringify(value), (_, at) => (typeof at === 'number' && at > 1e9 ? at + day : at))
  scene.setIncidents(scene.incidents().map((incident) => clampIncidentTimes(ahead(incident), scene.now())))
  await scene.pass(120)
  expect(states(scene)).toEqual(['resolved'])
})
