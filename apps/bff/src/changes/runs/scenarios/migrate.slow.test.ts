import { createApi, createTransport, signIn, type PveApi, type PveTransport } from '@steward/pve-client'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { unixSeconds, systemClock } from '../../../runtime/clock.ts'
import { eventually } from '../../../testing/steward.ts'
import { readTaskResult } from '../execute/wait-task.ts'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
let transport: PveTransport
let api: PveApi
beforeEach(async () => {
  world = await openWorld('healthy')
  const { nodes } = await world.simulator.ask<typeof world.simulator>('/state')
  transport = createTransport({ endpoints: nodes, now: () => systemClock.now() })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  api = createApi(transport, ticket.auth)
})
afterEach(async () => {
  await transport.close()
  await world.end()
})

const setGuest = (vmid: number, given: object) => world.simulator.event('guest-set', { vmid, ...given })

/** The result of the same call when it is sent to PVE without Steward. */
async function endsInPve(path: string, args: Record<string, string>): Promise<string> {
  const { data } = await api.callRaw({ method: 'POST', path, args })
  const end = await eventually(() => readTaskResult(api, String(data)), 'the task to end')
  return end.outcome
}

const local = 'local-lvm:vm-101-disk-0,size=1G'
const running = { online: '1', 'with-local-disks': '1' }

/** Each case in PVE's code is compared with PVE's behaviour: PVE accepts exactly the migrations that the plan allows. */
describe("a migration's plan predicts PVE's behaviour:", () => {
  test.each([
    ['a local disk with a snapshot, running', { config: { scsi0: local } }, 'snapshots', running],
    ['the same, off', { state: 'stopped', config: { scsi0: local } }, 'snapshots', {}],
  ])('%s', async (_, given, key, args) => {
    await setGuest(101, given)
    expect(await endsInPve('/nodes/ash/qemu/101/snapshot', { snapname: 'before' })).toBe('ok')
    const plan = await world.plan('guest-migrate', { vmid: 101, target: 'beech' })
    expect(plan.checks.filter(({ level }) => level === 'block').map(({ says }) => says.key)).toEqual([`migrate.${key}`])
    expect(await endsInPve('/nodes/ash/qemu/101/migrate', { target: 'beech', ...args })).toBe('failed')
  })

  test.each([
    ['a disc of its node', { ide2: 'local:iso/debian.iso,media=cdrom' }, 'local-iso'],
    ['a device of its node', { usb0: 'host=0951:1666' }, 'local-device'],
    ['a mapped device, running', { hostpci0: 'mapping=gpu' }, 'mapped-device'],
    ['a linked clone on a local storage', { scsi1: 'local-lvm:base-9-disk-0/vm-101-disk-1,size=1G' }, 'clone'],
    ['a local disk', { scsi0: local }, null],
    ['a drive of cloud-init', { ide2: 'local-lvm:vm-101-cloudinit,media=cdrom' }, null],
  ])('%s', async (_, config, key) => {
    await setGuest(101, { config })
    const plan = await world.plan('guest-migrate', { vmid: 101, target: 'beech' })
    const against = plan.checks.filter(({ level }) => level === 'block').map(({ says }) => says.key)
    expect(against).toEqual(key === null ? [] : [`migrate.${key}`])
    const outcome = await endsInPve('/nodes/ash/qemu/101/migrate', { target: 'beech', ...running })
    expect(outcome).toBe(key === null ? 'ok' : 'failed')
  })

  test('a container with a folder of its node', async () => {
    await setGuest(102, { config: { mp0: '/srv/data,mp=/data' } })
    const plan = await world.plan('guest-migrate', { vmid: 102, target: 'beech' })
    expect(plan.checks.find(({ level }) => level === 'block')?.says).toEqual({
      key: 'migrate.mount',
      params: { mount: 'mp0: /srv/data' },
    })
    expect(await endsInPve('/nodes/ash/lxc/102/migrate', { target: 'beech', restart: '1' })).toBe('failed')
  })
})

test('a migration that PVE aborts at once has failed, shows the reason, and blocks nothing', async () => {
  await world.simulator.event('peers-refuse', { node: 'beech' })
  const run = await world.run('guest-migrate', { vmid: 101, target: 'beech' })
  expect(run).toMatchObject({
    state: 'failed',
    problem: { params: { cause: 'ssh-failed' } },
    steps: [{ state: 'failed', words: "Can't connect to destination address using public key" }],
  })
  expect(run.startedAt).toBeLessThanOrEqual(unixSeconds(world.steward.clock))
  expect((await world.run('guest-power', { vmid: 101, action: 'stop' })).state).toBe('succeeded')
})

test("a container that was just moved can return while running, even if PVE's list is outdated", async () => {
  expect(await endsInPve('/nodes/ash/lxc/102/migrate', { target: 'beech', restart: '1' })).toBe('ok')
  const { data } = await api.call('clusterResources', { type: 'vm' })
  expect(data.find(({ vmid }) => vmid === 102)?.status).not.toBe('running')
  expect(await world.run('node-refill', { node: 'ash', vmids: [102], ha: false })).toMatchObject({
    state: 'succeeded',
  })
})

test('a VM with a device of its node cannot be hibernated, and the plan explains why', async () => {
  await setGuest(101, { config: { hostpci0: '0000:01:00.0' } })
  const plan = await world.plan('guest-power', { vmid: 101, action: 'hibernate' })
  expect(plan.checks.filter(({ level }) => level === 'block').map(({ says }) => says.key)).toEqual([
    'power.passthrough',
  ])
  const args = { todisk: '1' }
  await expect(api.callRaw({ method: 'POST', path: '/nodes/ash/qemu/101/status/suspend', args })).rejects.toThrow(
    'passed-through PCI device',
  )
})
