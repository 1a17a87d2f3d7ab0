import { afterEach, expect, test } from 'vitest'
import { eventually, passTime } from '../../../../testing/steward.ts'
import { setUpSsh } from '../../testing/ssh.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { gib, nas, thin, waitForProblem } from '../safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const node = 'pve'
const pool = { vg: 'ssd', lv: 'guests', size: 40 * gib, used: 40 * gib, metadataSize: gib, metadataUsed: gib / 8 }
const description = {
  nodes: [
    { name: node, thinPools: [pool], kernel: '7.0.14-1-pve', kernels: ['7.0.2-1-pve', '7.0.9-1-pve', '7.0.14-1-pve'] },
  ],
  storages: [{ ...thin, total: pool.size, used: pool.used, config: { vgname: 'ssd', thinpool: 'guests' } }, nas],
  guests: [
    {
      vmid: 100,
      type: 'qemu',
      node,
      state: 'io-error',
      config: { name: 'web', scsi0: 'local-lvm:vm-100-disk-0,size=32G' },
    },
    {
      vmid: 101,
      type: 'lxc',
      node,
      state: 'running',
      config: { hostname: 'dns', rootfs: 'local-lvm:vm-101-disk-0,size=16G' },
    },
  ],
}

/** Sends each manual command of a run to the node's terminal. */
async function finishByHand(id: number) {
  const typed: string[] = []
  const ended = await eventually(async () => {
    await passTime(world, 3)
    const run = await world.read(id)
    const [command] = run.manual?.commands ?? []
    if (command?.kind === 'node' && !typed.includes(command.line)) {
      typed.push(command.line)
      await world.simulator.ask('/terminal', { node, line: command.line })
    }
    return run.state !== 'running' && run.state !== 'paused' && run
  }, 'the end of the run')
  return { ended, typed }
}

/** Ticks every proposal, and returns the commands that had to be typed. */
async function freeAll(query: { storage?: string }): Promise<string[]> {
  const { proposals } = await world.root.call('readSpace', { params: { cluster, node }, query })
  const { id } = await world.start(
    'free-space',
    { node, ...query, proposals: proposals.map((proposal) => proposal.id) },
    { confirm: node },
  )
  const { ended, typed } = await finishByHand(id)
  expect([
    ended.state,
    ended.steps.flatMap(({ problem }) => (problem && problem.key !== 'space.resumed' ? problem.key : [])),
  ]).toEqual(['succeeded', ['space.measured']])
  return typed.map((line) => line.split(' ', 2).join(' '))
}

test.each([
  ['by hand', ['lvextend --size', 'pct fstrim']],
  ['over SSH', []],
])('a full thin pool is repaired %s: its VM runs, and the problem is gone', async (way, typed) => {
  world = await openWorldOf(description)
  if (way === 'over SSH') await setUpSsh(world, 'pve')
  await waitForProblem(world, 'thin-pool-data-filling')
  expect(await freeAll({ storage: 'local-lvm' })).toEqual(typed)
  await eventually(async () => {
    const { rows } = await world.root.call('listFindings', { params })
    return !rows.some(({ rule, state }) => /filling|io-error/.test(rule) && state === 'open')
  }, 'the problems to end')
})

test('on a root disk, SSH only measures and empties the package cache', async () => {
  world = await openWorldOf(description)
  await setUpSsh(world, 'pve')
  await world.simulator.event('mount-point-fill', { node, storage: 'nas', bytes: 70 * gib })
  expect(await freeAll({})).toEqual(['journalctl --vacuum-size=200M', 'unshare -m', 'proxmox-boot-tool kernel'])
  expect((await world.root.call('readSpace', { params: { cluster, node }, query: {} })).proposals).toEqual([])
})

test('a user sees only their own guests, and cannot use the proposals of an administrator', async () => {
  const acl = [
    { path: '/vms/101', ugid: 'tom@pve', roleid: 'PVEVMUser' },
    { path: '/storage/local-lvm', ugid: 'tom@pve', roleid: 'PVEDatastoreUser' },
  ]
  world = await openWorldOf({
    ...description,
    access: { users: [{ userid: 'tom@pve', password: 'correct horse' }], acl },
  })
  await setUpSsh(world, 'pve')
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve', 'correct horse')
  const request = { params: { cluster, node }, query: { storage: 'local-lvm' } }
  const report = await tom.call('readSpace', request)
  expect(report).toMatchObject({ proposals: [], largest: [], runningGuests: ['dns'] })
  expect(JSON.stringify(report)).not.toMatch(/web|vm-100|ssd|overcommitted/)
  await expect(tom.call('readSpace', { ...request, query: { storage: 'nas' } })).rejects.toThrow('not-found')
  await expect(tom.call('readSpace', { ...request, query: {} })).rejects.toThrow('pve-refused')
  const proposals = (await world.root.call('readSpace', request)).proposals.map(({ id }) => id)
  expect(await world.plan('free-space', { node, ...request.query, proposals }, tom)).toMatchObject({
    blocked: true,
    steps: [],
  })
})

test('a file that a raw line of a container mounts is not proposed', async () => {
  const volumes = ['mounted', 'spare'].map((name) => ({
    name: `iso/${name}.img`,
    content: 'iso',
    format: 'iso',
    size: gib,
  }))
  const lxc = 'lxc.mount.entry: /mnt/pve/nas/template/iso/mounted.img srv/a none bind,create=file'
  world = await openWorldOf({
    nodes: [{ name: node }],
    storages: [thin, { ...nas, content: 'iso', volumes }],
    guests: [{ vmid: 101, type: 'lxc', node, config: { rootfs: 'local-lvm:vm-101-disk-0,size=1G', lxc } }],
  })
  const { proposals } = await world.root.call('readSpace', { params: { cluster, node }, query: { storage: 'nas' } })
  expect(proposals.map(({ title }) => title.params)).toEqual([{ file: 'spare.img' }])
})

test('a failed thin pool, which PVE lists as active and empty, is repaired from its problem', async () => {
  world = await openWorldOf({ ...description, guests: description.guests.slice(1) })
  await world.simulator.event('thin-pool-set', { node, pool: 'ssd/guests', data: 60, failed: true })
  const input = { node, pool: 'ssd/guests' }
  const { repairs } = await waitForProblem(world, 'storage-unavailable')
  expect(repairs?.[0]).toMatchObject({ runbook: 'thin-pool-repair', input })
  const { checks } = await world.plan('thin-pool-repair', input)
  expect(checks.flatMap(({ level, says }) => (level === 'block' ? says.key : []))).toEqual(['pool-repair.in-use'])
  await world.simulator.event('guest-set', { vmid: 101, state: 'stopped' })
  const { id } = await world.start('thin-pool-repair', input, { confirm: input.pool })
  expect((await finishByHand(id)).ended.state).toBe('succeeded')
  await eventually(async () => {
    await passTime(world, 5)
    const { rows } = await world.root.call('listFindings', { params })
    return !rows.some(({ rule, state }) => rule === 'storage-unavailable' && state === 'open')
  }, 'the problem to end')
})
