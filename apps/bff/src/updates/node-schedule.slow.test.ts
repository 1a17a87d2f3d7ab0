import type { ScheduleAction } from '@steward/contracts'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { callAsRoot, passTime } from '../testing/steward.ts'
import { mayUseSshOn } from '../users/access/actor.ts'
import { setUpSsh } from '../changes/runs/testing/ssh.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../changes/runs/testing/world.ts'
import { fire, hourly, saveHourly, scheduleParams } from '../changes/schedules/testing.ts'

let world: RunWorld
beforeEach(async () => {
  const updates = [{ Package: 'proxmox-kernel-7.0.20-1-pve-signed', Version: '7.0.20-1' }]
  world = await openWorldOf({
    cluster: { name: 'lab' },
    nodes: ['pve1', 'pve2', 'pve3'].map((name) => ({ name, updates })),
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [{ vmid: 101, name: 'web', node: 'pve2', config: { memory: '192' } }],
  })
  for (const node of ['pve2', 'pve3']) await setUpSsh(world, node)
})
afterEach(() => world.end())

const update = (...nodes: string[]): ScheduleAction => ({ kind: 'node-updates', nodes, runningGuests: 'shutdown' })
const updatesOf = (node: string) =>
  callAsRoot(world.simulator, { method: 'GET', path: `/nodes/${node}/apt/update`, args: {} })

test('only the confirmed nodes are updated, and only while they run confirmed guests', async () => {
  const { id } = await saveHourly(world, update('pve2'))
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve2/qemu', args: { vmid: 102, name: 'new' } })
  await passTime(world, 30)
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve2/qemu/102/status/start', args: {} })
  expect(await fire(world, id)).toMatchObject({
    state: 'failed',
    says: { key: 'schedule.unconfirmed', params: { names: 'new' } },
  })
  expect(await updatesOf('pve2')).toHaveLength(1)

  await saveHourly(world, update('pve2'), { id })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  expect([await updatesOf('pve2'), await updatesOf('pve3')]).toEqual([[], [expect.anything()]])
  expect(await fire(world, id)).toMatchObject({ state: 'nothing-to-do' })
})

test('another administrator can pause the schedule, but not create, edit or resume it', async () => {
  const blockOf = async (action: ScheduleAction, by = world.root) =>
    (await by.call('planSchedule', { params, body: hourly(world, action) })).checks.find(
      ({ level }) => level === 'block',
    )?.says.key
  expect(await blockOf(update('pve1'))).toBe('schedule.no-ssh')
  const { id, body } = await saveHourly(world, update('pve2'))
  const user = { userid: 'noor@pve', password: 'steward-demo' }
  await callAsRoot(world.simulator, { method: 'POST', path: '/access/users', args: user })
  const args = { path: '/', users: 'noor@pve', roles: 'Administrator' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  const noor = world.steward.browser()
  await noor.signIn(cluster, 'noor@pve')

  expect(await blockOf(update('pve2'), noor)).toBe('schedule.root-only')
  const forbidden = { status: 403, reason: { key: 'schedule-root-only' } }
  expect(await noor.refusal('saveSchedule', { params, body: { ...body, id } })).toMatchObject(forbidden)
  const at = { params: scheduleParams(id) }
  expect(await noor.call('pauseSchedule', { ...at, body: { paused: true } })).toMatchObject({ mayEdit: false })
  expect(await noor.refusal('pauseSchedule', { ...at, body: { paused: false } })).toMatchObject(forbidden)
})

test('no other token uses SSH access', () => {
  const token = { kind: 'token', scope: 'all' } as const
  const actors = [
    { ...token, owner: 'root@pam', sshNodes: ['pve2'] },
    { ...token, owner: 'root@pam', sshNodes: ['pve3'] },
    { ...token, owner: 'root@pam' },
    { ...token, owner: 'noor@pve', sshNodes: ['pve2'] },
    token,
  ]
  const allowed = actors.filter((actor) => mayUseSshOn({ user: 'root@pam!any', actor }, 'pve2'))
  expect(allowed).toEqual([actors[0]])
})
