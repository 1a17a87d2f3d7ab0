import { afterEach, beforeEach, expect, test } from 'vitest'
import { eventually } from '../../../../testing/steward.ts'
import { setUpSsh } from '../../testing/ssh.ts'
import { openWorldOf, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, thin } from './testing.ts'

let world: RunWorld
beforeEach(async () => {
  const config = { scsi0: 'local-lvm:vm-101-disk-0,size=8G' }
  const guests = [
    { vmid: 101, node: 'pve', config },
    { vmid: 102, node: 'pve', run: 'stopped' },
  ]
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin], guests }, { pve: '9.2' })
})
afterEach(() => world.end())

const stop = { vmid: 101, action: 'stop' }
const hold = (vmid: number) => world.simulator.event('guest-lock-file-hold', { vmid, seconds: 1e6, command: 'rsync' })

test('a foreign process that holds the lock file blocks changes to the guest, and is named', async () => {
  await Promise.all([hold(101), hold(102), setUpSsh(world, 'pve')])
  for (const [runbook, input] of [
    ['guest-power', stop],
    ['guest-snapshot', { vmid: 101, name: 'before' }],
    ['guest-config', { vmid: 101, cores: 1 }],
    ['guest-delete', { vmid: 102 }],
  ] as const)
    expect(checkOf(await world.plan(runbook, input), 'check.lock-file-held'), runbook).toMatchObject({
      level: 'block',
      says: { params: { command: 'rsync', pid: 4711 } },
    })
  expect(failedChecksOf(await world.plan('guest-power', { vmid: 102, action: 'stop' }))).toEqual([])
})

test('PVE’s own clean-up blocks nothing, because a run waits for it', async () => {
  await world.simulator.event('guest-cleanup-wait', { vmid: 101, seconds: 1e6 })
  await setUpSsh(world, 'pve')
  expect(failedChecksOf(await world.plan('guest-power', stop))).toEqual([])
})

test('without SSH access, a plan warns after a task has timed out on the lock file', async () => {
  await hold(101)
  expect(failedChecksOf(await world.plan('guest-power', stop))).toEqual([])
  expect((await world.run('guest-power', stop)).state).toBe('failed')
  await eventually(async () => {
    world.steward.clock.jump(10)
    return failedChecksOf(await world.plan('guest-power', stop)).includes('warning check.lock-file-timed-out')
  }, 'the warning')
})
