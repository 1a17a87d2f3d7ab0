import { pveNotificationsPath } from '@steward/contracts'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { tryNewInstallation } from '../saved-settings/reconnect.ts'
import { callAsRoot, clusterStatusOf, eventually, passTime } from '../../testing/steward.ts'
import { testBoardId, testPin, testTile } from '../../boards/testing/helpers.ts'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { readSchedule, saveHourly } from '../../changes/schedules/testing.ts'
import { hasRebuilt } from './follower.ts'

const password = 'steward-demo'

const criticalCauses = ({ steward }: RunWorld) =>
  [...(steward.registry.get(cluster).sharedFindings()?.values() ?? [])].filter(
    ({ state, under, severity }) => state === 'open' && under === null && severity === 'critical',
  )

async function reinstall(world: RunWorld, node: string): Promise<void> {
  await world.root.call('saveNodeSettings', { params: { cluster, node } })
  await world.simulator.event('node-reinstall', { node, renameCards: true })
  const isSighted = async () => (await clusterStatusOf(world.root, cluster)).reinstalled
  await eventually(() => passTime(world, 15).then(isSighted), 'the new installation', { withinSec: 1 })
}

describe('a single node that was reinstalled', () => {
  const atNode = { params: { cluster, node: 'attic' } }
  let world: RunWorld
  let fingerprint = ''
  let schedule = 0
  beforeAll(async () => {
    world = await openWorld('single-node', 1)
    const { root } = world
    schedule = (await saveHourly(world, { kind: 'start', guests: { all: true } })).id
    await root.call('createRestoreTestToken', { params })
    await root.call('createBackupToken', { params })
    const address = await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
    await world.run('pve-notifications', { url: `${address}${pveNotificationsPath(cluster)}` })
    const tiles = [testTile('a', 'Home', '100', { actions: ['restart'] })]
    await root.call('saveBoard', {
      params: { board: testBoardId },
      body: { name: 'Hall', locale: 'en', notices: [], tiles, version: 0, pin: testPin },
    })
    await root.call('makeBoardAccess', { params: { board: testBoardId, cluster } })
    await callAsRoot(world.simulator, {
      method: 'POST',
      path: '/access/users',
      args: { userid: 'deputy@pve', password },
    })
    await callAsRoot(world.simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path: '/', users: 'deputy@pve', roles: 'Administrator' },
    })
  })
  afterAll(() => world.end())

  test('is named as the cause, and its root’s password alone connects nobody', async () => {
    const [stranger, deputy] = [world.steward.browser(), world.steward.browser()]
    await deputy.signIn(cluster, 'deputy@pve')
    expect(await world.root.call('readReinstallation', { params })).toEqual({ state: 'none' })
    await reinstall(world, 'attic')
    expect(criticalCauses(world)).toMatchObject([{ rule: 'node-reinstalled', params: { context: 'alone' } }])
    const found = await world.root.call('readReinstallation', { params })
    expect(found).toMatchObject({ node: 'attic', isConfirmed: false })
    fingerprint = found.state === 'reinstalled' ? found.fingerprint : ''
    const request = { params, body: { fingerprint, password } }
    expect((await stranger.refusal('reconnectNode', request)).code).toBe('signed-out')
    expect((await deputy.refusal('reconnectNode', request)).code).toBe('proof-needed')
    await expect(stranger.signIn(cluster)).rejects.toThrow(/certificate-changed|pve-away/)
  })

  test('is refused under another name', async () => {
    const { host = '', port = 0 } = world.simulator.nodes[0] ?? {}
    const attempt = tryNewInstallation(
      'cellar',
      { host, port, fingerprint },
      { username: 'root', realm: 'pam', password },
    )
    await expect(attempt).rejects.toMatchObject({ reason: { key: 'node-renamed' } })
  })

  test('is connected with the code from the log, also after a wrong fingerprint and password', async () => {
    const former = world.root
    const owner = (world.root = world.steward.browser())
    await owner.call('useTerminalCode', {
      body: { code: /connects it again: ([\w-]+)/.exec(world.steward.log())?.[1] ?? '' },
    })
    expect((await owner.refusal('readSavedSettings', { ...atNode, query: {} })).code).toBe('forbidden')
    const refusalOf = async (body: object) =>
      (await owner.refusal('reconnectNode', { params, body: { fingerprint, password, ...body } })).code
    expect(await refusalOf({ fingerprint: fingerprint.replaceAll(/\w/g, '0') })).toBe('certificate-changed')
    expect(await refusalOf({ password: 'mistyped' })).toBe('sign-in-refused')
    expect((await owner.call('reconnectNode', { params, body: { fingerprint, password } })).ok).toBe(true)
    expect((await former.call('readSession')).session).toBeNull()
  })

  test('keeps its former settings and its problem, also after a restart with the former token in the environment', async () => {
    await world.restart()
    await world.root.signIn(cluster)
    await passTime(world, 40)
    await passTime(world, 40)
    expect((await world.root.call('saveNodeSettings', atNode)).copies).toHaveLength(2)
    expect((await world.steward.registry.get(cluster).installations.toRebuild('attic', true))?.guests).toHaveLength(4)
    expect((await world.root.call('readRecoveryPlan', atNode)).isFormer).toBe(true)
    expect(criticalCauses(world)).toMatchObject([
      { rule: 'node-reinstalled', repairs: [{ path: 'nodes/attic/rebuild' }] },
    ])
  })

  test('gets Steward’s tokens back, while schedules stay paused until they are resumed', async () => {
    const { broken, paused } = await world.root.call('resumeNodeSchedules', atNode)
    expect([broken.map(({ kind }) => kind), paused.length]).toEqual([
      ['restore-test', 'backups', 'schedule', 'board', 'notifications'],
      1,
    ])
    expect(await world.root.call('renewOwnAccess', atNode)).toMatchObject({
      broken: [{ kind: 'notifications' }],
      paused,
    })
    const audit = await world.root.call('listAudit', { query: {} })
    expect(audit.filter(({ action }) => action === 'token-renewed')).toHaveLength(3)
    await world.root.call('resumeNodeSchedules', atNode)
    await passTime(world, 10)
    expect((await readSchedule(world, schedule)).paused).toBeNull()
  })
})

test('a reinstalled member is the cause of its outage, and only its schedules are paused', async () => {
  const world = await openWorld('healthy', 1)
  onTestFinished(() => world.end())
  const endpoints = world.simulator.nodes.map(({ name, host, port }) => ({ node: name, host, port }))
  await world.root.call('updateConnection', { params, body: { endpoints } })
  const { rows } = await world.root.call('listGuests', { params })
  const [first = '', , lost = ''] = endpoints.map(({ node }) => node)
  for (const node of [first, lost]) {
    const vmids = rows.flatMap((guest) => (guest.node === node && !guest.template ? guest.vmid : []))
    await saveHourly(world, { kind: 'start', guests: { vmids } })
  }
  await reinstall(world, lost)
  await passTime(world, 10)
  expect(criticalCauses(world)).toMatchObject([
    { rule: 'node-reinstalled', repairs: [{ path: `nodes/${lost}/rebuild` }] },
  ])
  expect((await world.root.call('listSchedules', { params })).map(({ paused }) => paused !== null)).toEqual([
    false,
    true,
  ])
  const body = { fingerprint: world.simulator.nodes[0]?.fingerprint ?? '', password }
  expect((await world.root.refusal('reconnectNode', { params, body })).code).toBe('not-found')
})

test('only a successful rebuild of this installation ends the problem', () => {
  const run = { cluster, state: 'succeeded', input: { node: 'attic' }, endedAt: 20 } as const
  const changes = [{}, { state: 'failed' }, { input: { node: 'cedar' } }, { endedAt: 5 }, { cluster: 'other' }] as const
  expect(changes.map((change) => hasRebuilt({ ...run, ...change }, cluster, { node: 'attic', since: 10 }))).toEqual([
    true,
    false,
    false,
    false,
    false,
  ])
})
