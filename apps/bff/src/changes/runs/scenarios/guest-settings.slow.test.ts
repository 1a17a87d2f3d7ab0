import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { RunPlan } from '@steward/contracts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

const folder = { vmid: 107, folder: '/srv/my media', path: '/media', owners: 'user', userInside: 33 }
const written = ({ steps }: RunPlan) => steps.flatMap(({ change }) => change.map(({ what, to }) => `${what}: ${to}`))
const blocks = ({ checks }: RunPlan) => checks.flatMap(({ id, level }) => (level === 'block' ? [id] : []))

describe('on PVE 9.2', () => {
  let world: RunWorld
  beforeAll(async () => {
    world = await openWorld('home-lab', 50)
  })
  afterAll(() => world.end())

  test('a folder of the node gets an idmap, and no command changes its owners', async () => {
    const plan = await world.plan('guest-folder', folder)
    expect(written(plan)).toEqual(['mp0: /srv/my media,mp=/media,idmap=u:33:1000:1;g:33:1000:1'])
    expect(plan.checks.filter(({ command }) => command !== undefined)).toEqual([])
  })

  test('folders, devices and all features but nesting need root@pam', async () => {
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const needsRoot = async (runbook: string, input: object) =>
      (await world.plan(runbook, { vmid: 107, ...input }, lena)).needsRoot
    expect(await needsRoot('guest-folder', folder)).toBe(true)
    expect(await needsRoot('guest-container-device', { path: '/dev/net/tun' })).toBe(true)
    expect(await needsRoot('guest-features', { fuse: true })).toBe(true)
    expect(await needsRoot('guest-features', { nesting: false })).toBe(false)
  })

  test('a path cannot add options to its line, or leave its folder', async () => {
    for (const path of ['/srv,idmap=passthrough', '/srv/../etc', 'srv', '/'])
      await expect(world.plan('guest-folder', { ...folder, folder: path })).rejects.toThrow(/bad-input/)
  })

  test('a folder never replaces a mount point that has a volume', async () => {
    await world.run('guest-disk-add', { vmid: 102, storage: 'local-lvm', gib: 1, path: '/data' })
    expect(blocks(await world.plan('guest-folder', { ...folder, vmid: 102, key: 'mp0' }))).toEqual(['key'])
  })

  test('a change with a reboot leaves nothing pending, and is refused as a whole for a stopped guest', async () => {
    const run = await world.run('guest-config', { vmid: 105, memory: 8192, reboot: true })
    expect(run.steps.map(({ id, state }) => `${id} ${state}`)).toEqual(['change done', 'reboot done'])
    expect(run.told).toBeNull()
    expect(blocks(await world.plan('guest-config', { vmid: 111, memory: 4096, reboot: true }))).toEqual(['state'])
  })

  const linesOf = async (vmid: number) => {
    const { guests } = await world.simulator.ask<{ guests: { vmid: number; config: object; pending: object }[] }>(
      '/world',
    )
    const guest = guests.find((candidate) => candidate.vmid === vmid)
    return { ...guest?.config, ...guest?.pending } as Record<string, string>
  }
  const undo = async ({ id }: { id: number }) => {
    await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
    return (await world.settled(id)).state
  }

  test.each([
    ['guest-disk-detach', { disk: 'scsi0' }, 'order=net0'],
    ['guest-network-remove', { nic: 'net0' }, 'order=scsi0'],
  ])('%s shows the shorter boot order, and its undo restores the former one', async (runbook, input, shorter) => {
    await world.simulator.event('guest-set', { vmid: 111, config: { boot: 'order=scsi0;net0' } })
    expect(written(await world.plan(runbook, { vmid: 111, ...input }))).toContain(`boot: ${shorter}`)
    const run = await world.run(runbook, { vmid: 111, ...input })
    expect((await linesOf(111))['boot']).toBe(shorter)
    expect(await undo(run)).toBe('undone')
    expect((await linesOf(111))['boot']).toBe('order=scsi0;net0')
  })

  test('a new setting that waits for the next start of a container can be undone, or removed', async () => {
    const input = { vmid: 107, set: { searchdomain: 'example.org' } }
    await world.simulator.event('guest-set', { vmid: 102, config: { features: null } })
    const before = await linesOf(102)
    expect(before).not.toHaveProperty('features')
    expect(await undo(await world.run('guest-features', { vmid: 102, fuse: true }))).toBe('undone')
    expect(await linesOf(102)).toEqual(before)
    expect((await world.run('guest-config', input)).told).toMatchObject({ key: 'config.waits' })
    expect((await world.run('guest-config', { vmid: 107, remove: ['searchdomain'] })).state).toBe('succeeded')
    expect(await linesOf(107)).not.toHaveProperty('searchdomain')
  })

  test('a stopped guest stays stopped when it is added to HA', async () => {
    expect(written(await world.plan('guest-ha', { vmid: 111, managed: true }))).toEqual(['vm:111: stopped'])
  })
})

test('before PVE 9.2, the plan of a folder names the UID on the node and shows the command', async ({
  onTestFinished,
}) => {
  const world = await openWorld('home-lab', 50, ['--pve', '8.4'])
  onTestFinished(() => world.end())
  const plan = await world.plan('guest-folder', folder)
  expect(written(plan)).toEqual(['mp0: /srv/my media,mp=/media'])
  expect(plan.checks.find(({ id }) => id === 'owners')).toMatchObject({
    says: { params: { uid: '100033' } },
    command: "chown -R 100033:100033 '/srv/my media'",
  })
})
