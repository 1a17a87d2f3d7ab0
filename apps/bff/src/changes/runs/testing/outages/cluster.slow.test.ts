import { expect, onTestFinished, test } from 'vitest'
import { callAsRoot, guestsOf } from '../../../../testing/steward.ts'
import { cluster, openWorld, params } from '../world.ts'
import { openLab } from './lab.ts'

async function open() {
  const world = await openWorld('healthy')
  onTestFinished(() => world.end())
  return { world, lab: await openLab(world) }
}

test('HA is disarmed while a member gets another address', async () => {
  const { lab } = await open()
  await callAsRoot(lab.simulator, { method: 'POST', path: '/cluster/ha/resources', args: { sid: 'vm:101' } })
  await lab.within(30, async () => null)
  const { checks } = await lab.plan('node-address', { node: 'beech', name: 'vmbr0', cidr: '192.168.1.99/24' })
  const way = checks.flatMap(({ waysOut = [] }) => waysOut).find(({ kind }) => kind === 'steps')
  expect(way, JSON.stringify(checks)).toBeDefined()
  const { runs } = await lab.carryOut(Object(way))
  expect(runs.map(({ runbook, state }) => `${runbook} ${state}`)).toEqual([
    'ha-disarm succeeded',
    'node-address succeeded',
    'ha-arm succeeded',
  ])
})

test('a member gets another address and stays in its cluster', async () => {
  const { lab } = await open()
  const { checks } = await lab.plan('network-edit', { node: 'beech', name: 'vmbr0', cidr: '192.168.1.99/24' })
  const run = await lab.carryOut(Object(checks.find(({ level }) => level === 'block')?.instead))
  expect(run).toMatchObject({ runbook: 'node-address', state: 'succeeded', problem: null })
  expect((await lab.truth()).nodes[1]).toMatchObject({ name: 'beech', ip: '192.168.1.99', quorate: true })
  for (const path of ['/cluster/config/nodes', '/nodes/beech/network', '/nodes/ash/hosts'])
    expect(JSON.stringify(await callAsRoot(lab.simulator, { method: 'GET', path }))).not.toMatch(/168\.1\.12|vmbr0:0/)
})

test('a dead node’s guests keep their disks and its outage its start, after a restart of Steward', async () => {
  const { world, lab } = await open()
  // Another node could tell the disks of guests that are in a backup job.
  await callAsRoot(lab.simulator, { method: 'DELETE', path: '/cluster/backup/backup-nightly' })
  await lab.within(70, async () => null)
  await lab.simulator.event('node-power-off', { node: 'beech' })
  await lab.until('the loss', async () => (await lab.stateOf('beech')) === 'offline')
  const readLoss = () => world.root.call('readNodeLoss', { params: { ...params, node: 'beech' } })
  const { since, guests } = await readLoss()
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  expect((await guestsOf(world.root, cluster)).map(({ name }) => name)).toContain('paperless')
  expect(await readLoss()).toMatchObject({ since, guests: guests.map(({ local }) => ({ local })) })
  const { checks } = await world.plan('guest-start-elsewhere', { vmid: 104, target: 'ash' })
  expect(checks.find(({ id }) => id === 'disks')?.says.key).toBe('elsewhere.disks')
})

test('an outage of all nodes keeps its start over a restart of Steward, so that its message is not delayed', async () => {
  const { world, lab } = await open()
  const awaySince = async () => {
    const { connection } = await world.root.call('readCluster', { params })
    return connection.state === 'away' && connection.since
  }
  const cookie = world.root.cookie()
  for (const { name } of lab.simulator.nodes) await lab.simulator.event('node-power-off', { node: name })
  const since = await lab.until('the outage', awaySince)
  await lab.within(20, async () => null)
  await world.restart(world.steward.clock)
  world.root = world.steward.browser(cookie)
  expect(await lab.until('the first failed attempt', awaySince)).toBe(since)
})
