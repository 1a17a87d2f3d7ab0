import type { RunReply } from '@steward/contracts'
import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../../../../testing/steward.ts'
import { cluster, openWorldOf, params, pressKey, type RunWorld } from '../../testing/world.ts'
import { nas, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())

const password = 'a-long-password'
const rootfs = 'local-lvm:vm-101-disk-0,size=1G'
const move = { first: 'shutdown', runbook: 'guest-disk-move', input: { vmid: 101, disk: 'rootfs', storage: 'fast' } }
const nodeShutdown = { first: 'disarm-ha', runbook: 'node-power', input: { node: 'pve2', command: 'shutdown' } }

const decide = (id: number | null | undefined, what: 'cancel' | 'retry') =>
  world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })
const guestNow = async () => (await world.simulator.ask<{ guests: object[] }>('/world')).guests[0]
const offersOf = ({ next }: RunReply) => next.map(({ runbook }) => runbook)

const ended = (id: number, seconds = 10) =>
  eventually(async () => {
    await passTime(world, seconds)
    const run = await world.read(id)
    return run.endedAt === null ? null : run
  }, `run ${id} to end`)

async function hasSent(id: number, part: number): Promise<boolean> {
  const child = (await world.read(id)).runs[part]
  return child !== undefined && (await world.read(child.id)).log.some(({ kind }) => kind === 'answer')
}

/** Returns once the first part has sent its call. PVE's time stands still, so that part cannot end by itself. */
async function begin(input: object, user?: 'kim@pve'): Promise<number> {
  world = await openWorldOf({
    cluster: { name: 'lab' },
    nodes: [{ name: 'pve1' }, { name: 'pve2' }, { name: 'pve3' }],
    storages: [nas, thin, { ...thin, id: 'fast' }],
    guests: [
      { vmid: 101, name: 'web', node: 'pve2', type: 'lxc', config: { rootfs } },
      { vmid: 102, name: 'db', node: 'pve1', config: { scsi0: 'nas:102/vm-102-disk-0.raw,size=1G' } },
    ],
    ha: { resources: [{ sid: 'vm:102' }] },
    access: {
      users: [{ userid: 'kim@pve', password }],
      acl: [{ path: '/', ugid: 'kim@pve', roleid: 'Administrator' }],
    },
  })
  const browser = user ? world.steward.browser() : world.root
  if (user) await browser.signIn(cluster, user, password)
  await world.simulator.ask('/time/stop', {})
  const { runbook, hash, confirm } = await world.plan('prepared-change', input, browser)
  const body = { runbook, input, hash, key: pressKey(), ...(confirm !== null && { confirm }) }
  const { id } = await browser.call('startRun', { params, body })
  await eventually(() => hasSent(id, 0), 'the first call')
  return id
}

test.each([
  ['starting the guest', move, 'guest-power'],
  ['arming HA', nodeShutdown, 'ha-arm'],
])('after a cancel, %s is offered', async (_, input, offer) => {
  const id = await begin(input)
  await decide(id, 'cancel')
  const run = await ended(id)
  expect(run).toMatchObject({ state: 'cancelled', runs: { length: 1 } })
  expect(offersOf(run)).toEqual([offer])
})

test('if the node dies, the change is not made, and starting the guest is offered', async () => {
  const id = await begin(move)
  await world.simulator.event('node-power-off', { node: 'pve2' })
  const run = await ended(id)
  expect(run.state).toBe('partly')
  expect(offersOf(run)).toEqual(['guest-power'])
  expect(await guestNow()).toMatchObject({ config: { rootfs } })
})

test('if its user loses access, the change waits, and an administrator can cancel it', async () => {
  const id = await begin(move, 'kim@pve')
  const args = { path: '/', users: 'kim@pve', roles: 'Administrator', delete: 1 }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  await eventually(async () => {
    await passTime(world, 10)
    return (await world.read(id)).runs[0]?.state === 'needs-attention'
  }, 'the refusal')
  await decide(id, 'cancel')
  const run = await ended(id)
  expect(run).toMatchObject({ state: 'cancelled', runs: { length: 1 } })
  expect(offersOf(run)).toEqual(['guest-power'])
  expect(await guestNow()).toMatchObject({ state: 'stopped', config: { rootfs } })
})

test('HA is armed again after a shutdown that only succeeds when it is retried', async () => {
  const id = await begin(nodeShutdown)
  await world.simulator.advance(20)
  await eventually(() => {
    world.steward.clock.jump(1)
    return hasSent(id, 1)
  }, 'the shutdown')
  const { node } = nodeShutdown.input
  await world.simulator.event('node-shutdown-abort', { node })
  await world.simulator.advance(120)
  const failed = await ended(id, 100)
  expect(offersOf(failed)).toEqual(['ha-arm'])

  await world.simulator.event('node-power-off', { node })
  await world.simulator.advance(30)
  await decide(failed.runs[1]?.id, 'retry')
  await eventually(async () => {
    await passTime(world, 10)
    const runs = await world.root.call('listRuns', { params })
    return runs.some(({ runbook, state }) => runbook === 'ha-arm' && state === 'succeeded')
  }, 'HA to be armed')
  expect((await world.read(id)).state).toBe('succeeded')
})
