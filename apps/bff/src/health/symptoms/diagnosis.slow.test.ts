import { afterAll, expect, test } from 'vitest'
import { cluster, openWorld, params } from '../../changes/runs/testing/world.ts'
import { eventually, passTime } from '../../testing/steward.ts'

const world = await openWorld('healthy')
afterAll(() => world.end())
const { root, simulator } = world

const card = (host: number) => `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:07:${host},ip=192.0.2.${host}/24,gw=192.0.2.1`
const container = (host: number, name: string) => ({
  vmid: 700 + host,
  name,
  node: simulator.nodes[0]?.name,
  type: 'lxc',
  config: { net0: card(host), nameserver: '192.0.2.53' },
})
const inVlan = (host: number, name: string, address: string) => ({
  ...container(host, name),
  config: { net0: `name=eth0,bridge=vmbr0,tag=40,${address}` },
})
await simulator.ask('/world', {
  guests: [
    container(53, 'resolver'),
    container(54, 'notes'),
    inVlan(61, 'router', 'ip=198.51.100.1/24'),
    inVlan(62, 'fixed', 'ip=198.51.100.2/24,gw=198.51.100.1'),
    inVlan(63, 'leased', 'ip=dhcp'),
  ],
  access: {
    users: [{ userid: 'kim@pve', password: 'steward-demo' }],
    acl: [754, 761, 762].map((vmid) => ({ path: `/vms/${vmid}`, ugid: 'kim@pve', roleid: 'PVEVMUser' })),
  },
})
for (const seconds of [60, 120]) await passTime(world, seconds)
const kim = world.steward.browser()
await kim.signIn(cluster, 'kim@pve')

const of = (vmid: number, query = {}) => ({ params: { cluster, vmid: String(vmid) }, query })
const warningsOf = async (runbook: string, input: object) =>
  (await world.plan(runbook, input)).checks.filter(({ level }) => level === 'warning').map(({ says }) => says)
const calls = async () =>
  (await simulator.ask<{ log: { path: string }[] }>('/requests')).log.map(({ path }) => path).join()

test('only a POST runs the script, and only its user can read the result', async () => {
  await simulator.ask('/requests/reset', {})
  const read = await root.call('readGuestDiagnosis', of(101))
  expect(read).toMatchObject({ isComplete: true, causes: [] })
  expect(read.notChecked.map(({ id }) => id)).toContain('inside')
  expect(await calls()).not.toMatch(/agent\/exec/)

  const { id } = await root.call('startGuestDiagnosis', { ...of(101), body: {} })
  await eventually(async () => (await root.call('readGuestDiagnosis', of(101, { id }))).isComplete, 'the slower checks')
  expect(await calls()).toMatch(/agent\/exec/)
  expect(await root.call('readGuestDiagnosis', of(101, { id }))).toMatchObject({
    causes: [],
    notChecked: [{ id: 'internet' }],
  })
  for (const vmid of [101, 754]) expect((await kim.refusal('readGuestDiagnosis', of(vmid, { id }))).status).toBe(404)
})

test('a hidden guest, a time in milliseconds and a target that is no host are refused', async () => {
  expect((await kim.refusal('readGuestDiagnosis', of(753))).status).toBe(404)
  expect((await root.refusal('readGuestDiagnosis', of(754, { at: Date.now() }))).status).toBe(400)
  expect((await root.refusal('startGuestDiagnosis', { ...of(754), body: { internetTarget: 'a b:1' } })).status).toBe(
    400,
  )
})

test('plans name the guests that lose DNS, and the faults of a changed card', async () => {
  const loss = { key: 'safety.takes-dns', params: { name: 'resolver', count: 1, names: 'notes' } }
  expect(await warningsOf('guest-power', { vmid: 753, action: 'shutdown' })).toEqual([loss])
  const warnings = await warningsOf('guest-network', { vmid: 753, nic: 'net0', bridge: 'vmbr0', connected: false })
  expect(warnings).toContainEqual(loss)
  expect(warnings.map((says) => says.params?.title)).toContain('net0 is disconnected')
})

test('a guest on DHCP may lose the gateway of its static neighbors', async () => {
  expect(await warningsOf('guest-power', { vmid: 761, action: 'shutdown' })).toEqual([
    { key: 'safety.may-take-gateway', params: { name: 'router', count: 2, names: 'fixed, leased' } },
  ])
})

test('a hidden guest on DHCP leaves no trace in that warning', async () => {
  const { checks } = await world.plan('guest-power', { vmid: 761, action: 'shutdown' }, kim)
  expect(checks.find(({ id }) => id === 'dependents-gateway')?.says).toEqual({
    key: 'safety.takes-gateway',
    params: { name: 'router', count: 1, names: 'fixed' },
  })
})

test('a stopped DNS guest is named to those who may see it, and its repair ends the cause', async () => {
  await world.run('guest-power', { vmid: 753, action: 'shutdown' })
  await passTime(world, 30)
  const hidden = await kim.call('readGuestDiagnosis', of(754))
  expect(hidden.causes).toMatchObject([{ title: { en: 'the DNS server, another guest, is down' }, repairs: [] }])
  expect(JSON.stringify(hidden)).not.toContain('resolver')
  const repair = (await root.call('readGuestDiagnosis', of(754))).causes[0]?.repairs[0]
  if (repair?.kind !== 'plan') throw new Error('no plan is offered')
  await world.run(repair.runbook, Object(repair.input))
  expect((await root.call('readGuestDiagnosis', of(754))).causes).toEqual([])
})

test('a guest is not called stopped by an old list while its node gives no answer about it', async () => {
  await world.run('guest-power', { vmid: 763, action: 'shutdown' })
  await passTime(world, 30)
  const causes = async () => (await root.call('readGuestDiagnosis', of(763))).causes.map(({ id }) => id)
  expect(await causes()).toEqual(['guest-stopped'])
  await simulator.event('garbage', { kind: 'not-json', path: '/lxc/763/' })
  expect(await causes()).toEqual([])
  await simulator.event('garbage', {})
})

test('a pulled cable shows after a check, for those who may see the node', async () => {
  const node = simulator.nodes[0]?.name ?? ''
  const request = { params: { cluster, node } }
  for (const on of [true, false]) {
    await simulator.event('cable-unplug', { node, port: 'enp2s0', on })
    const { ports } = await root.call('checkNodeLinks', request)
    expect(ports).toContainEqual(expect.objectContaining({ name: 'enp2s0', hasCarrier: !on }))
  }
  for (const route of ['readNodeLinks', 'checkNodeLinks'] as const)
    expect((await kim.refusal(route, request)).status).toBe(404)
})

test('a VLAN that cuts a guest off is undone, and one that works stays', async () => {
  await simulator.event('bridge-vlans-set', { node: simulator.nodes[0]?.name, bridge: 'vmbr0', vids: '20' })
  const move = (vlan: number) => ({ vmid: 754, nic: 'net0', bridge: 'vmbr0', vlan, undoIfUnreachable: true })
  expect(await warningsOf('guest-network', move(20))).toContainEqual({
    key: 'reach.address-moves',
    params: { address: '192.0.2.54' },
  })
  expect(await world.run('guest-network', move(20))).toMatchObject({ state: 'succeeded' })
  expect(await world.run('guest-network', move(30))).toMatchObject({ state: 'undone' })
})

test('the problem of a failing page opens with its cause', async () => {
  await world.run('guest-web-page', { vmid: 754, url: 'http://notes.home.arpa/' })
  await passTime(world, 60)
  await simulator.event('guest-set', { vmid: 754, config: { net0: `${card(54)},link_down=1` } })
  for (const seconds of [60, 60, 60]) await passTime(world, seconds)
  const problem = async () =>
    (await root.call('listFindings', { params })).rows.find(
      ({ rule, state }) => rule === 'guest-page-down' && state === 'open',
    )
  await eventually(problem, 'the problem')
  expect((await problem())?.params.because).toBe('net0 is disconnected')
})
