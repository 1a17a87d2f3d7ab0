import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../../../../testing/steward.ts'
import { cluster, openWorld, openWorldOf, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, gib, nas, thin } from '../safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const jobs = async (): Promise<{ id: string }[]> =>
  JSON.parse((await world.root.get(`/api/clusters/${cluster}/pve/cluster/replication`)).text).data

test('a job is added, edited, paused, run and removed', async () => {
  world = await openWorld('two-nodes')
  const id = '103-0'
  const succeeds = async (runbook: string, input: object, more = {}) =>
    expect((await world.run(runbook, input, more)).state).toBe('succeeded')
  await succeeds('replication-create', { vmid: 103, target: 'pve1', rate: 50, comment: 'wiki' })
  await succeeds('replication-edit', { id, schedule: 'mon..fri 22:00', rate: null, enabled: false })
  const job = (await jobs()).find((candidate) => candidate.id === id)
  expect(job).toMatchObject({ schedule: 'mon..fri 22:00', comment: 'wiki', disable: 1 })
  expect(job).not.toHaveProperty('rate')
  expect(failedChecksOf(await world.plan('replication-run', { id }))).toEqual(['block replication.paused'])
  await succeeds('replication-edit', { id, enabled: true })
  await succeeds('replication-run', { id })
  await succeeds('replication-remove', { id }, { confirm: 'wiki' })
  await eventually(async () => !(await jobs()).some((candidate) => candidate.id === id), 'the job to be gone')
})

test('the plan refuses what PVE would refuse, or could not replicate', async () => {
  const zfs = { type: 'zfspool', content: 'images,rootdir', total: 400 * gib }
  const container = (vmid: number, config: object) => ({
    vmid,
    node: 'a',
    type: 'lxc',
    config: { rootfs: `tank:subvol-${vmid}-disk-0,size=4G`, ...config },
  })
  world = await openWorldOf({
    cluster: { name: 'pair' },
    nodes: [{ name: 'a' }, { name: 'b' }],
    storages: [thin, nas, { ...zfs, id: 'tank' }, { ...zfs, id: 'fast', nodes: ['a'] }],
    guests: [
      container(101, { mp0: '/srv/media,mp=/media' }),
      container(102, { mp0: '/srv/media,mp=/media,replicate=0' }),
      container(103, { mp0: 'fast:subvol-103-disk-1,mp=/db,size=4G' }),
      container(104, { rootfs: 'local-lvm:vm-104-disk-0,size=4G' }),
      container(105, { rootfs: 'nas:105/vm-105-disk-0.raw,size=4G' }),
    ],
  })
  const checks = async (vmid: number, target = 'b') =>
    failedChecksOf(await world.plan('replication-create', { vmid, target }))
  expect(await checks(101)).toEqual(['block replication.unsupported'])
  expect(await checks(102)).toEqual(['warning replication.skipped'])
  expect(await checks(102, 'a')).toEqual(['block replication.same-node'])
  expect(await checks(103)).toEqual(['block replication.no-storage'])
  expect(await checks(104)).toEqual(['block replication.unsupported'])
  expect(await checks(105)).toEqual(['block replication.no-volumes'])
  // PVE would run this every hour at minute 22.
  await expect(world.plan('replication-create', { vmid: 102, target: 'b', schedule: 'mon..fri 22' })).rejects.toThrow(
    /schedule/,
  )
})

test('a replica that may be the only copy is not deleted', async () => {
  world = await openWorld('three-nodes-one-dead')
  expect(failedChecksOf(await world.plan('replication-remove', { id: '302-0' }))).toContain(
    'block replication.only-copy',
  )
  expect((await world.plan('replication-remove', { id: '302-0', keep: true })).blocked).toBe(false)
})

test('a removal that waits for a node can be changed to keep the replica', async () => {
  world = await openWorld('three-nodes-one-dead')
  const input = { id: '302-0', keep: true }
  await callAsRoot(world.simulator, { method: 'DELETE', path: `/cluster/replication/${input.id}`, args: {} })
  expect(await world.run('replication-remove', input)).toMatchObject({ state: 'succeeded' })
  expect(await jobs()).toContainEqual(expect.objectContaining({ id: input.id, remove_job: 'local' }))
  expect(failedChecksOf(await world.plan('replication-remove', input))).toContain('block replication.removing')
})

test('a job that fails again is not reported as replicated', async () => {
  world = await openWorld('worn')
  const { data }: { data: { id: string; fail_count: number }[] } = JSON.parse(
    (await world.root.get(`/api/clusters/${cluster}/pve/nodes/yew/replication`)).text,
  )
  const run = await world.run('replication-run', { id: data.find((job) => job.fail_count > 0)?.id })
  expect(run.steps[0]?.problem?.key).toBe('replication.failed')
})
