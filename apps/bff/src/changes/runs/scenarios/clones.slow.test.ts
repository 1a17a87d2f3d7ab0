import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

type Guest = { vmid: number; node: string; state: string; config: Record<string, unknown> }
const guests = async () => (await world.simulator.ask<{ guests: Guest[] }>('/world')).guests
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const template = 900

test('all settings arrive in each clone (1)', async () => {
  const input = {
    vmid: template,
    name: 'web-##',
    count: 3,
    first: 300,
    cores: 3,
    memory: 3072,
    gib: 40,
    tags: ['Web', 'test'],
    user: 'lena',
    keys: [key],
    password: 'correct horse',
    ip: '192.168.1.60/24',
    gateway: '192.168.1.1',
    nameserver: '192.168.1.1',
  }
  const run = await world.run('guest-clones', input)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const { steps } = await world.read(run.runs[0]?.id ?? 0)
  expect(steps.flatMap(({ change }) => change)).toContainEqual({ what: 'tags', from: null, to: 'web;test' })
  expect(run.runs[0]?.told).toMatchObject({
    // There is no answer while the system inside boots.
    key: 'clone.sign-in-soon',
    params: { line: expect.stringMatching(/^ssh lena@[\d.]+$/) },
  })
  const made = (await guests()).filter(({ vmid }) => vmid >= 300 && vmid < 303)
  expect(made.map(({ config }) => config['name'])).toEqual(['web-01', 'web-02', 'web-03'])
  for (const [at, { config, state }] of made.entries()) {
    expect(state).toBe('running')
    expect(config).toMatchObject({
      ciuser: 'lena',
      tags: 'test;web',
      ipconfig0: `ip=192.168.1.${60 + at}/24,gw=192.168.1.1`,
      nameserver: '192.168.1.1',
    })
    expect([config['cores'], config['memory']].map(String)).toEqual(['3', '3072'])
    expect(decodeURIComponent(String(config['sshkeys']))).toBe(key)
    expect(config).toHaveProperty('cipassword')
    expect(String(config['scsi0'])).toContain('size=40G')
  }
})

test('an address of another guest is refused before anything is created', async () => {
  await eventually(async () => {
    world.steward.clock.jump(5)
    const plan = await world.plan('guest-clones', { vmid: template, name: 'db', ip: '192.168.1.61/24', keys: [key] })
    return plan.checks.some(({ id, level }) => id === 'address' && level === 'block')
  }, 'the addresses of the new clones to be known')
})

test('an address that another device uses is named, and numbers that a run will use are left free for it', async () => {
  // Both got their address by DHCP, so no configuration contains it.
  world.steward.scan()
  const input = { vmid: template, name: 'next', ip: '192.168.1.124/24', count: 2, keys: [key], start: false }
  await eventually(async () => {
    const { rows } = await world.root.call('listGuests', { params })
    return (
      ['192.168.1.124', '192.168.1.125'].every((ip) => rows.some(({ address }) => address?.text === ip)) || undefined
    )
  }, 'the addresses of both guests')
  const { checks } = await world.plan('guest-clones', input)
  expect(checks).toContainEqual({
    id: 'reported',
    level: 'warning',
    says: {
      key: 'clone.address-reported',
      params: { addresses: expect.stringMatching(/\.124 \(\d+\), .*\.125 \(\d+\)/) },
    },
  })
  const later = (ip: string) => world.plan('guest-clones', { ...input, name: 'later', ip })
  const before = await later('192.168.1.125/24')
  expect(before.busyWith).toBeNull()
  const { id } = await world.start('guest-clones', input)
  const beside = await later('192.168.1.140/24')
  expect(Number(beside.steps[0]?.id)).toBeGreaterThan(Number(before.steps[0]?.id) + 1)
  // Two users use the same range: the second one waits, or is refused once the first has saved its addresses.
  const { busyWith, checks: against } = await later('192.168.1.125/24')
  const isTaken = against.some((check) => check.id === 'address' && check.level === 'block')
  expect(busyWith === id || isTaken).toBe(true)
  await world.settled(id)
})

test('the plan shows an address without a gateway, and the present size of a disk that grows', async () => {
  const input = { vmid: template, name: 'alone', ip: '192.168.1.160/24', gib: 40, keys: [key] }
  const plan = await world.plan('guest-clones', input)
  expect(plan.checks).toContainEqual(expect.objectContaining({ id: 'gateway', level: 'warning' }))
  expect(plan.steps.flatMap(({ change }) => change)).toContainEqual({ what: 'scsi0', from: '3 GiB', to: '40 GiB' })
  const { checks } = await world.plan('guest-clones', { ...input, gateway: '192.168.1.1' })
  expect(checks.map(({ id }) => id)).not.toContain('gateway')
})

test("the plan for a new name says which name the guest's system will use", async () => {
  const { checks } = await world.plan('guest-config', { vmid: 300, name: 'shop.lan' })
  expect(checks).toContainEqual({
    id: 'hostname',
    level: 'warning',
    says: expect.objectContaining({ key: 'rename.cloud-init', params: { host: 'shop' } }),
  })
  const more = await world.plan('guest-config', { vmid: 300, cores: 1 })
  expect(more.checks.map(({ id }) => id)).not.toContain('hostname')
})

test('a guest without any way to sign in is refused (3)', async () => {
  const plan = await world.plan('guest-clones', { vmid: template, name: 'shut' })
  expect(plan.checks).toContainEqual(expect.objectContaining({ id: 'access', level: 'block' }))
})

test('a container also gets its own address, and never keeps that of its source', async () => {
  const run = await world.run('guest-clones', {
    vmid: 901,
    name: 'ct',
    first: 320,
    ip: '192.168.1.90/24',
    start: false,
    keepHostKeys: true,
  })
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const again = await world.run('guest-clones', {
    vmid: 320,
    name: 'ct-copy',
    first: 321,
    start: false,
    keepHostKeys: true,
  })
  expect(again, JSON.stringify(again)).toMatchObject({ state: 'succeeded' })
  // The clone may already be in use, so it cannot be removed with one press.
  expect((await world.read(run.runs[0]?.id ?? 0)).may.undo).toBe(false)
  const [first, second] = (await guests()).filter(({ vmid }) => vmid === 320 || vmid === 321)
  expect(first?.config['net0']).toContain('ip=192.168.1.90/24')
  expect(second?.config['net0']).toContain('ip=dhcp')
  const macOf = (guest: Guest | undefined) => /hwaddr=([^,]+)/.exec(String(guest?.config['net0']))?.[1]
  expect(macOf(first)).toBeDefined()
  expect(macOf(second)).not.toBe(macOf(first))
})

test("several clones wait for PVE's locks, and each starts when its disk has grown (8, 9)", async () => {
  const input = { vmid: template, name: 'many', count: 6, first: 340, copy: 'full', gib: 40, keys: [key] }
  const run = await world.run('guest-clones', input)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const { steps } = await world.read(run.runs[0]?.id ?? 0)
  expect(steps.map(({ id }) => id)).toEqual(['copy', 'configure', 'grow', 'start'])
  const made = (await guests()).filter(({ vmid }) => vmid >= 340 && vmid < 346)
  expect(made.map(({ config }) => String(config['scsi0']))).toEqual(made.map(() => expect.stringContaining('size=40G')))
})

test('after a failure the other clones remain, and the failed one continues from its last step', async () => {
  const { id } = await world.start('guest-clones', {
    vmid: 901,
    name: 'part',
    count: 3,
    first: 350,
    start: false,
    keepHostKeys: true,
  })
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).runs.some(({ state }) => state === 'succeeded')
  }, 'the first clone to be made')
  await world.simulator.event('guest-set', { vmid: 901, lock: 'backup' })
  const run = await world.settled(id)
  expect(run.state).toBe('partly')
  await world.simulator.event('guest-set', { vmid: 901, lock: null })
  const again = (await world.read(id)).result.remainder
  const more = await world.run(again?.runbook ?? '', again?.input)
  expect(more, JSON.stringify(more)).toMatchObject({ state: 'succeeded' })
  const names = (await guests()).filter(({ vmid }) => vmid >= 350 && vmid < 353).map(({ config }) => config['hostname'])
  expect(names).toEqual(['part-1', 'part-2', 'part-3'])
})

test('a clone that a user fixes counts for the whole run', async () => {
  const input = {
    vmid: template,
    name: 'fails-to-start',
    count: 1,
    first: 370,
    user: 'lena',
    keys: [key],
    ip: '192.168.1.95/24',
  }
  const run = await world.run('guest-clones', input)
  expect(run).toMatchObject({ state: 'partly', problem: { params: { failed: 1, count: 1 } } })
  const [child] = run.runs
  expect(child?.state).toBe('needs-attention')
  await world.simulator.event('guest-set', { vmid: 370, config: { name: 'fixed' } })
  const params = { cluster: 'cluster', run: String(child?.id) }
  await world.root.call('decideRun', { params, body: { what: 'retry' } })
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(run.id)).state === 'succeeded'
  }, 'the whole to be done')
})

test('no clone is planned for a node that cannot read its disks (10)', async () => {
  const { checks } = await world.plan('guest-clones', { vmid: 101, name: 'away', target: 'birch' })
  expect(checks).toContainEqual(expect.objectContaining({ id: 'target', level: 'block' }))
})

test('cloud-init settings can be corrected later and reach the drive that the guest reads (7)', async () => {
  const [guest] = (await guests()).filter(({ vmid }) => vmid === 300)
  const input = { vmid: 300, user: 'otto', ip: '192.168.1.91/24' }
  const run = await world.run('guest-cloudinit-settings', input)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded', next: [{ runbook: 'guest-power' }] })
  const drive = `/api/clusters/cluster/pve/nodes/${guest?.node}/qemu/300/cloudinit/dump`
  expect((await world.root.get(`${drive}?type=user`)).text).toContain('user: otto')
  expect((await world.root.get(`${drive}?type=network`)).text).toContain('192.168.1.91')
})
