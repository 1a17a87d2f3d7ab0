import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

type Guest = { vmid: number; state: string; config: Record<string, unknown>; snapshots: string[] }
const guests = async () => (await world.simulator.ask<{ guests: Guest[] }>('/world')).guests
const guestOf = async (vmid: number) => {
  const found = (await guests()).find((guest) => guest.vmid === vmid)
  if (!found) throw new Error(`no guest ${vmid}`)
  return found
}
const namesOn = async (vmid: number) => (await guestOf(vmid)).snapshots
const nameIn = (input: unknown) => (input as { name: string }).name
const label = 'before the new router'

async function save(vmids: readonly number[]) {
  const plan = await world.plan('save-point', { label, vmids })
  const run = await world.run('save-point', plan.input)
  return { plan, run, name: nameIn(plan.input) }
}

test('guests on two storages are saved together, and those without snapshots are named', async () => {
  const { plan, run, name } = await save([101, 105, 106, 900, 999])
  expect(plan.checks).toContainEqual({ id: '900/template', level: 'warning', says: { key: 'snapshot.template' } })
  expect(plan.checks).toContainEqual({ id: '999/exists', level: 'warning', says: { key: 'check.guest-missing' } })
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  expect(run.runs).toHaveLength(3)
  expect(await Promise.all([101, 105, 106].map(namesOn))).toEqual([[name], [name], [name]])
  expect(await namesOn(900)).toEqual([])
  const [row] = await world.root.call('listSavePoints', { params })
  expect(row).toMatchObject({ name, label, missing: [], unread: [] })
  expect(row?.guests.map(({ vmid }) => vmid)).toEqual([101, 105, 106])
  expect((row?.until ?? 0) - (row?.at ?? 0)).toBe(3 * 86_400)
  expect(run.next.map(({ runbook }) => runbook)).toEqual(['save-point-return', 'save-point-remove'])
})

test('all guests return to that moment, and those that ran are started again', async () => {
  const { name } = await save([101, 102, 111])
  const before = (await guestOf(101)).config['memory']
  const changed = await world.run('guest-config', { vmid: 101, memory: 1024 })
  expect(changed.state, JSON.stringify(changed)).toBe('succeeded')
  await world.run('guest-snapshot', { vmid: 102, name: 'of-a-person' })

  const input = { name, vmids: [101, 102, 111] }
  const plan = await world.plan('save-point-return', input)
  expect(plan).toMatchObject({ confirm: label, impact: { data: 'lost', downtime: 'restart' } })
  expect(plan.checks).toContainEqual({
    id: '101/settings',
    level: 'warning',
    says: { key: 'savepoint.settings-return', params: { settings: 'memory' } },
  })
  expect(plan.checks.filter(({ id }) => id.endsWith('/runs')).map(({ id }) => id)).toEqual(['101/runs', '102/runs'])
  await expect(world.start('save-point-return', input, { confirm: 'yes' })).rejects.toThrow()
  const run = await world.run('save-point-return', input, { confirm: label })
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const now = await Promise.all([101, 102, 111].map(guestOf))
  expect(now.map(({ state }) => state)).toEqual(['running', 'running', 'stopped'])
  expect(now[0]?.config['memory']).toEqual(before)

  const removed = await world.run('save-point-remove', input)
  expect(removed, JSON.stringify(removed)).toMatchObject({ state: 'succeeded' })
  expect(await namesOn(101)).not.toContain(name)
  expect((await world.root.call('listSavePoints', { params })).map((point) => point.name)).not.toContain(name)
  expect(await namesOn(102)).toEqual(['of-a-person'])
})

test('a guest that was stopped since is started, and notes by hand are not ascribed to the rollback', async () => {
  const { name } = await save([105])
  await world.run('guest-power', { vmid: 105, action: 'stop' }, { confirm: 'nextcloud' })
  await world.simulator.event('guest-set', { vmid: 105, config: { description: 'by hand' } })
  const input = { name, vmids: [105] }
  expect((await world.plan('save-point-return', input)).checks.map(({ id }) => id)).toContain('105/starts')
  await world.run('save-point-return', input, { confirm: label })
  expect((await guestOf(105)).state).toBe('running')
  const version = await eventually(async () => {
    const found = await world.root.call('readVersions', { params: { ...params, kind: 'guest' }, query: { id: '105' } })
    return found?.versions.find(({ changes }) => changes.some(({ key }) => key === 'description'))
  }, 'the notes to be read')
  expect(version.by).toBeNull()
})

test('a snapshot that a user has given such a name is never rolled back to or removed', async () => {
  const name = 'steward-20260101-120000'
  await world.run('guest-snapshot', { vmid: 103, name, description: 'mine' })
  for (const runbook of ['save-point-return', 'save-point-remove']) {
    const plan = await world.plan(runbook, { name, vmids: [103] })
    expect(plan.blocked).toBe(true)
    expect(plan.checks).toContainEqual(expect.objectContaining({ id: '103/foreign' }))
  }
})

test('if the snapshot of one guest fails in the middle, the change names it, and the others are saved', async () => {
  await world.simulator.event('guest-set', { vmid: 109, config: { hostname: 'fails-to-snapshot' } })
  const { run, name } = await save([107, 109])
  expect(run).toMatchObject({ state: 'partly', problem: { key: 'many.some-failed', params: { failed: 1, count: 2 } } })
  const failed = run.runs.filter(({ state }) => state !== 'succeeded')
  expect(failed.map(({ subject }) => subject.id)).toEqual(['109'])
  expect(await namesOn(107)).toContain(name)
  expect(await namesOn(109)).toEqual([])
  const listed = (await world.root.call('listSavePoints', { params })).find((point) => point.name === name)
  expect(listed).toMatchObject({ guests: [{ vmid: 107 }], missing: [{ vmid: 109 }] })
  // A later snapshot would not belong to that moment.
  expect(run.next.map(({ runbook }) => runbook)).toEqual(['save-point-return', 'save-point-remove'])
})

test('ZFS only rolls back to the newest snapshot: later save points go first, those of users stay', async () => {
  const disk = (vmid: number) => ({ scsi0: `tank:vm-${vmid}-disk-0,size=8G` })
  await world.simulator.ask('/world', {
    storages: [
      { id: 'tank', type: 'zfspool', content: 'images,rootdir', total: 1e12, used: 1e11, config: { pool: 'tank' } },
    ],
    guests: [201, 202].map((vmid) => ({
      vmid,
      type: 'qemu',
      node: 'alder',
      name: `on-zfs-${vmid}`,
      config: disk(vmid),
    })),
  })
  await eventually(async () => {
    world.steward.clock.jump(5)
    const { checks } = await world.plan('save-point', { label, vmids: [201, 202] })
    return checks[0]?.says.params?.['count'] === 2
  }, 'the new storage to be known')
  const { name } = await save([201, 202])
  await world.simulator.advance(2)
  world.steward.clock.jump(2)
  const { name: later } = await save([201, 202])
  await world.simulator.advance(2)
  await world.run('guest-snapshot', { vmid: 202, name: 'of-a-person' })

  const input = { name, vmids: [201, 202] }
  const { checks } = await world.plan('save-point-return', input)
  expect(checks).toContainEqual({
    id: '201/newer',
    level: 'warning',
    says: { key: 'savepoint.newer-removed', params: { snapshots: label } },
  })
  expect(checks).toContainEqual(expect.objectContaining({ id: '202/newest', level: 'warning' }))
  const { id } = await world.start('save-point-return', input, { confirm: label })
  const { commands } = await eventually(async () => (await world.read(id)).manual, 'the check for other snapshots')
  for (const command of commands) await world.simulator.ask('/terminal', command)
  const run = await world.settled(id)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  expect(await namesOn(201)).toEqual([name])
  expect(await namesOn(202)).toEqual([name, later, 'of-a-person'])
})

test('a snapshot that could not begin with the others is not taken at all', async () => {
  const { input } = await world.plan('save-point', { label, vmids: [101, 104] })
  // The child runs are still being planned when changes are paused.
  await world.simulator.event('latency', { path: '/snapshot', ms: 300 })
  const { id } = await world.start('save-point', input)
  await world.root.call('changeFreeze', { params, body: { frozen: true, reason: 'wait' } })
  await world.simulator.event('latency', { ms: 0 })
  await eventually(async () => (await world.read(id)).runs.length === 2, 'both child runs to wait')
  world.steward.clock.jump(120)
  await world.root.call('changeFreeze', { params, body: { frozen: false } })
  expect(await world.settled(id)).toMatchObject({ state: 'partly', problem: { key: 'many.all-failed' } })
  expect(await namesOn(104)).not.toContain(nameIn(input))
})

test('a save point is not planned for later', async () => {
  const from = Math.floor(world.steward.clock.now() / 1000) + 600
  const start = world.start('save-point', (await world.plan('save-point', { label, vmids: [101] })).input, {
    planned: { from, until: from + 600 },
  })
  await expect(start).rejects.toThrow(/cannot be scheduled/)
})

test('guests on a nearly full storage are refused, with the sizes', async () => {
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 93 })
  await eventually(async () => {
    world.steward.clock.jump(5)
    const plan = await world.plan('save-point', { label, vmids: [105] })
    const found = plan.checks.find(({ id }) => id === '105/room-nas')
    return plan.blocked && found?.says.params?.['free'] === 7
  }, 'the full storage to be known')
})
