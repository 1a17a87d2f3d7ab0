import { globSync, readFileSync } from 'node:fs'
import type { RunReply } from '@steward/contracts'
import { assert, expect, onTestFinished, test, vi } from 'vitest'
import { callAsRoot, clusterStatusOf, eventually, passTime } from '../../../testing/steward.ts'
import type { WorldDump } from '../testing/harness-rig.ts'
import { guestPassword, nodeWithGuests, nodeWithNetwork } from '../testing/rebuild-worlds.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../testing/world.ts'

const node = 'attic'
const password = 'steward-demo'
const consent = { confirm: node }

const shell = async ({ simulator }: RunWorld, line: string) =>
  (await simulator.ask<{ output: string }>('/terminal', { node, line })).output
const guestsIn = async ({ simulator }: RunWorld) => (await simulator.ask<WorldDump>('/world')).guests
const statesIn = async (world: RunWorld) =>
  Object.fromEntries((await guestsIn(world)).map(({ vmid, state }) => [vmid, state]))
const decide = ({ root }: RunWorld, { id }: RunReply, what: 'give-up' | 'confirm') =>
  root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })

async function open(description: object): Promise<RunWorld> {
  const world = await openWorldOf({ ...description, access: {} })
  onTestFinished(() => world.end())
  return world
}

async function reinstall(world: RunWorld): Promise<void> {
  const { root, simulator } = world
  // Backups are only listed once root has signed in.
  await passTime(world, 15)
  await passTime(world, 15)
  await root.call('saveNodeSettings', { params: { cluster, node } })
  await simulator.event('node-reinstall', { node, renameCards: true })
  const isSighted = async () => (await clusterStatusOf(root, cluster)).reinstalled
  await eventually(() => passTime(world, 15).then(isSighted), 'the new installation')
  const found = await root.call('readReinstallation', { params })
  assert(found.state === 'reinstalled')
  await root.call('reconnectNode', { params, body: { fingerprint: found.fingerprint, password } })
  Object.assign(simulator, await simulator.ask<object>('/state'))
  await passTime(world, 15)
}

/** Sends the manual commands, until the run stops or asks whether the network works. */
function follow(world: RunWorld, id: number): Promise<RunReply> {
  const sent = new Set<string>()
  return eventually(async () => {
    await passTime(world, 2)
    const run = await world.read(id)
    for (const command of run.manual?.commands ?? [])
      if (command.kind === 'node' && !sent.has(command.line)) {
        sent.add(command.line)
        await shell(world, command.line)
      }
    return (run.endedAt !== null || run.state === 'needs-attention' || run.may.confirm) && run
  }, `run ${id}`)
}

async function rebuild(world: RunWorld, choices: object = {}): Promise<RunReply> {
  return follow(world, (await world.start('node-rebuild', { node, ...choices }, consent)).id)
}

test('a configuration comes back as it was, while its password stays out of all records', async () => {
  const world = await open(nodeWithGuests)
  const readConfig = () => shell(world, 'cat /etc/pve/nodes/attic/lxc/101.conf')
  const before = await readConfig()
  expect(before).toContain(guestPassword)
  await reinstall(world)
  const request = { runbook: 'node-rebuild', input: { node } }
  const exported = []
  for (const form of ['shell', 'curl', 'ansible', 'python'] as const)
    exported.push(await world.root.call('exportRun', { params, body: { ...request, form } }))
  const from = Math.floor(world.steward.clock.now() / 1000) + 3600
  await expect(
    world.start(request.runbook, request.input, { ...consent, planned: { from, until: from + 600 } }),
  ).rejects.toThrow('Start it now')

  const run = await rebuild(world)
  expect(run.state, JSON.stringify(run.problem)).toBe('succeeded')
  expect(await readConfig()).toBe(before)
  expect(await statesIn(world)).toEqual({ 100: 'running', 101: 'running' })
  const stored = globSync(`${world.steward.dataDir}/*.{db,sqlite}*`)
    .map((file) => readFileSync(file, 'latin1'))
    .join()
  const audit = await world.root.call('listAudit', { query: {} })
  expect(stored.includes('guests-configs-1')).toBe(true)
  expect(JSON.stringify(exported)).toContain('SAVED_CONFIG_101')
  const records = Object.entries({ stored, exported, audit, log: world.steward.log() })
  expect(records.flatMap(([name, record]) => (JSON.stringify(record).includes(guestPassword) ? name : []))).toEqual([])

  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/password', args: { userid: 'lena@pve', password } })
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  expect((await lena.refusal('readRun', { params: { cluster, run: String(run.id) } })).code).toBe('run-unknown')
  expect(JSON.stringify(await lena.call('listRuns', { params }))).not.toContain('node-rebuild')
})

const cipassword = '$5$salt$hash'
const env = 'TZ=UTC\0DB_PASSWORD=one, two\0CACHE=redis://app:three@db'
const withSecrets = {
  ...nodeWithGuests,
  guests: [
    {
      vmid: 100,
      node,
      name: 'web',
      config: { scsi0: 'data:100/vm-100-disk-0.raw,size=8G', cipassword },
      snapshots: [{ name: 'before' }],
    },
    {
      vmid: 101,
      node,
      name: 'db',
      type: 'lxc',
      config: { rootfs: 'data:101/vm-101-disk-0.raw,size=8G', env, description: 'token=four\n' },
    },
  ],
}

/** Keeps the saves from using root's session, until the result is called. */
function hideSessions({ steward }: RunWorld): () => void {
  const spy = vi.spyOn(steward.registry.get(cluster), 'signedInWith').mockReturnValue(null)
  return () => spy.mockRestore()
}

async function expectSecretsAfterRebuild(world: RunWorld): Promise<void> {
  const readFiles = () =>
    shell(world, 'cat /etc/pve/nodes/attic/qemu-server/100.conf /etc/pve/nodes/attic/lxc/101.conf')
  const before = await readFiles()
  expect(before).toMatch(/cipassword: \$5\$salt[^]*token=four[^]*DB_PASSWORD=one, two/)
  await reinstall(world)
  expect((await rebuild(world)).state).toBe('succeeded')
  expect(await readFiles()).toBe(before)
  expect(await statesIn(world)).toEqual({ 100: 'running', 101: 'running' })
}

test('secrets that the report redacts are read when an administrator signs in, and kept while nobody is', async () => {
  const world = await open(withSecrets)
  const unread = async () =>
    (await world.root.call('readSavedSettings', { params: { cluster, node }, query: {} })).unread
  const showSessions = hideSessions(world)
  await world.root.call('saveNodeSettings', { params: { cluster, node } })
  expect(await unread()).toEqual(['100: cipassword', '101: DB_PASSWORD', '101: CACHE'])
  showSessions()
  await eventually(async () => (await passTime(world, 30).then(unread)).length === 0, 'the next save')
  hideSessions(world)
  await world.simulator.event('guest-set', { vmid: 101, config: { memory: 256 } })
  await expectSecretsAfterRebuild(world)
})

test('a secret that was never saved comes from the newest backup, or its guest stays off', async () => {
  const world = await open(withSecrets)
  const showSessions = hideSessions(world)
  await reinstall(world)
  showSessions()
  const run = await rebuild(world)
  const [vm, container] = await guestsIn(world)
  expect(vm).toMatchObject({ state: 'running', config: { cipassword } })
  expect(container).toMatchObject({ state: 'stopped', config: { env: 'TZ=UTC', description: 'token=four\n' } })
  const held = [{ key: 'rebuild.hold-secrets', params: { names: 'DB_PASSWORD, CACHE' } }]
  expect(run.rebuild?.guests[1]?.obstacles).toEqual(held)
  expect((await world.plan('node-rebuild', { node })).rebuild?.guests[1]?.obstacles).toEqual(held)
})

test('a password that has changed since the newest backup is not set back', async () => {
  const world = await open({ ...withSecrets, guests: [{ ...withSecrets.guests[0], snapshots: [] }] })
  const showSessions = hideSessions(world)
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/nodes/{node}/vzdump',
    args: { node, vmid: '100', storage: 'data' },
  })
  await passTime(world, 600)
  await world.simulator.event('guest-set', { vmid: 100, config: { cipassword: '$5$salt$newer' } })
  await reinstall(world)
  showSessions()
  const run = await rebuild(world)
  const [vm] = await guestsIn(world)
  expect(vm?.state).toBe('stopped')
  expect(vm?.config).not.toHaveProperty('cipassword')
  expect(run.rebuild?.guests[0]?.obstacles).toEqual([{ key: 'rebuild.hold-secrets', params: { names: 'cipassword' } }])
})

async function applyNetwork() {
  const world = await open({ ...nodeWithGuests, ...nodeWithNetwork, guests: nodeWithGuests.guests.slice(2) })
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/nodes/attic/config',
    args: { description: 'Under the roof' },
  })
  await reinstall(world)
  const hasMtu = async () => (await shell(world, 'cat /etc/network/interfaces')).includes('mtu 1400')
  const first = await rebuild(world)
  expect([first.may.confirm, await hasMtu()]).toEqual([true, true])
  async function expectSecondToFinish() {
    const second = await rebuild(world)
    await decide(world, second, 'confirm')
    expect((await follow(world, second.id)).state).toBe('succeeded')
    await passTime(world, 120)
    expect(await hasMtu()).toBe(true)
    expect(await shell(world, 'cat /etc/pve/local/config')).toBe('#Under the roof\n')
  }
  return { world, first, hasMtu, expectSecondToFinish }
}

test('the node takes back a network that nobody confirms, and a second rebuild finishes', async () => {
  const { world, first, hasMtu, expectSecondToFinish } = await applyNetwork()
  await passTime(world, 120)
  expect(await hasMtu()).toBe(false)
  const stopped = await world.settled(first.id)
  expect(stopped.problem?.key).toBe('rebuild.network-returned')
  if (stopped.may.giveUp) await decide(world, stopped, 'give-up')
  await expectSecondToFinish()
})

test('a damaged backup holds back only its guest, which a second rebuild restores from an older one', async () => {
  const world = await open(nodeWithGuests)
  await world.simulator.event('backups-damage', { vmid: 100, newest: 1 })
  await reinstall(world)
  const [, older] = (await world.plan('node-rebuild', { node })).rebuild?.guests[0]?.backups ?? []
  assert(older)
  const first = await rebuild(world)
  expect(first.steps.flatMap(({ id, state }) => (state === 'failed' ? id : []))).toEqual(['backups-restore-100'])
  expect(await statesIn(world)).toEqual({ 100: 'stopped', 101: 'running' })
  if (first.may.giveUp) await decide(world, first, 'give-up')

  const second = await rebuild(world, { archives: [older.volid] })
  expect(second.state, JSON.stringify(second.problem)).toBe('succeeded')
  expect(second.rebuild?.guests[0]).toMatchObject({ vmid: 100, isBack: true, backup: older })
  expect(await statesIn(world)).toEqual({ 100: 'running', 101: 'running' })
})
