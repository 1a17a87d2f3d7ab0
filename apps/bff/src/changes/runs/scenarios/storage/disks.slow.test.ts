import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually, passTime } from '../../../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { gib, waitForProblem } from '../safety/testing.ts'

const node = 'pve'
const at = { params: { cluster, node } }
const disk = (letter: string, more: object = {}) => ({
  devpath: `/dev/sd${letter}`,
  serial: letter.toUpperCase(),
  size: 500 * gib,
  type: 'hdd',
  health: 'PASSED',
  ...more,
})

let world: RunWorld
beforeAll(async () => {
  world = await openWorldOf({
    nodes: [
      {
        name: node,
        disks: [disk('a', { pool: 'rpool' }), disk('b', { pool: 'rpool' }), disk('c'), disk('d'), disk('e')],
        zfs: [{ name: 'rpool', size: 500 * gib, alloc: gib }],
      },
    ],
    storages: [
      { id: 'local-zfs', type: 'zfspool', content: 'images', total: 400 * gib, config: { pool: 'rpool/data' } },
    ],
    guests: [{ vmid: 100, type: 'qemu', node, config: { name: 'nas', scsi0: 'local-zfs:vm-100-disk-0,size=8G' } }],
  })
})
afterAll(() => world.end())

const commandOf = (id: number) =>
  eventually(async () => {
    const [command] = (await world.read(id)).manual?.commands ?? []
    return command?.kind === 'node' && command.line
  }, 'the manual step')

const waitUntilGone = (rule: string) =>
  eventually(async () => {
    await passTime(world, 20)
    const { rows } = await world.root.call('listFindings', { params })
    return !rows.some((row) => row.rule === rule && row.state === 'open')
  }, `the end of ${rule}`)

test('formatting cannot be scheduled, not even in a batch', async () => {
  const request = { runbook: 'disk-use', input: { node, serial: 'C', storage: 'new' } }
  const from = Math.ceil((await world.simulator.ask<{ now: number }>('/world')).now) + 600
  for (const { runbook, input } of [request, { runbook: 'many', input: { runs: [request] } }])
    await expect(world.start(runbook, input, { planned: { from, until: from + 600 } })).rejects.toThrow(
      'cannot be scheduled',
    )
})

test('new bad sectors are a problem until the disk is unplugged', async () => {
  await world.root.call('refreshDiskHealth', at)
  await passTime(world, 5)
  await world.simulator.event('disk-set', { node, serial: 'E', set: { badSectors: 8 } })
  expect((await world.root.call('readDisks', at)).disks.at(-1)?.health.badSectors).toBe(0)
  expect((await world.root.call('refreshDiskHealth', at)).disks.at(-1)?.health).toMatchObject({
    badSectors: 8,
    grownFrom: { count: 0 },
  })
  await waitForProblem(world, 'disk-sectors-growing')
  await world.simulator.event('disk-unplug', { node, serial: 'E' })
  await world.root.call('readDisks', at)
  await waitUntilGone('disk-sectors-growing')
})

test('a missing boot loader is found in the saved settings, which are renewed after its repair', async () => {
  await world.simulator.event('boot-loader-remove', { node, serial: 'B' })
  await world.root.call('saveNodeSettings', at)
  const input = { node, serial: 'B' }
  expect((await waitForProblem(world, 'boot-mirror-incomplete')).repairs?.[0]).toMatchObject({ input })
  const { id } = await world.start('disk-make-bootable', input)
  await world.simulator.ask('/terminal', { node, line: await commandOf(id) })
  await passTime(world, 120)
  await waitUntilGone('boot-mirror-incomplete')
})

test('a command that overwrites a disk is withdrawn when a guest gets that disk', async () => {
  const { id } = await world.start('zfs-disk-replace', { node, pool: 'rpool', old: 'B', serial: 'D' })
  await commandOf(id)
  await world.simulator.event('guest-set', { vmid: 100, config: { scsi1: '/dev/disk/by-id/ata-D' } })
  await passTime(world, 30)
  await eventually(async () => !(await world.read(id)).manual, 'the command to be withdrawn')
  expect((await world.read(id)).problem).toMatchObject({ key: 'disks.of-guest' })
})
