import { createApi, createTransport } from '@steward/pve-client'
import { afterEach, describe, expect, test } from 'vitest'
import { eventually } from '../../../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, gib, nas, waitForProblem, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

const kernel = [{ Package: 'proxmox-kernel-7.0.20-1-pve-signed', Version: '7.0.20-1' }]

describe('stopping a node', () => {
  const twoNodes = (connected: boolean, ha = true) =>
    open({
      cluster: { name: 'lab', qdevice: { host: '10.0.0.9', connected } },
      nodes: [{ name: 'pve1' }, { name: 'pve2', updates: kernel }],
      storages: [nas],
      guests: [{ vmid: 101, name: 'web', node: 'pve1', config: { scsi0: 'nas:101/vm-101-disk-0.raw,size=32G' } }],
      ...(ha && { ha: { resources: [{ sid: 'vm:101' }] } }),
    })
  const reboot = { node: 'pve2', command: 'reboot' }

  test('is blocked if HA would reset another node, in every runbook that stops one', async () => {
    await twoNodes(false)
    const { id } = await waitForProblem(world, 'qdevice-disconnected')
    const plans = [
      await world.plan('node-power', reboot),
      await world.plan('node-power', { node: 'pve2', command: 'shutdown' }),
      await world.plan('node-update', { node: 'pve2' }),
      await world.plan('cluster-update', {}),
    ]
    for (const plan of plans) {
      expect(plan, plan.runbook).toMatchObject({ blocked: true, mayOverride: ['ha-reset:pve2'] })
      expect(checkOf(plan, 'safety.ha-resets')).toMatchObject({
        says: { params: { nodes: 'pve1', names: 'web' } },
        problem: { id },
      })
    }
    expect(plans[0]?.impact).toMatchObject({ downtime: 'restart', data: 'unsaved-work' })
  })

  test('is allowed with the vote of a QDevice', async () => {
    await twoNodes(true)
    await eventually(async () => (await world.root.call('readCluster', { params })).quorum.qdevice, 'the QDevice')
    expect(failedChecksOf(await world.plan('node-power', reboot))).toEqual([])
  })

  test('is blocked in a batch that loses quorum as a whole, unless that is overridden', async () => {
    await twoNodes(true)
    await eventually(async () => (await world.root.call('readCluster', { params })).quorum.qdevice, 'the QDevice')
    const input = { runs: ['pve1', 'pve2'].map((node) => ({ runbook: 'node-power', input: { ...reboot, node } })) }
    const override = ['ha-reset:pve1', 'ha-reset:pve2']
    expect(await world.plan('many', input)).toMatchObject({ blocked: true, mayOverride: override })
    const body = { runbook: 'many' as const, input, override }
    expect(await world.root.call('planRun', { params, body })).toMatchObject({ blocked: false })
  })

  test('only warns about quorum without HA', async () => {
    await twoNodes(false, false)
    await waitForProblem(world, 'qdevice-disconnected')
    expect(failedChecksOf(await world.plan('node-power', reboot))).toEqual(['warning node-power.quorum-goes'])
  })
})

describe('Ceph', () => {
  const names = ['pve1', 'pve2', 'pve3']
  const withCeph = ({
    osdsDown = 0,
    flags = [] as string[],
    servers = [] as string[],
    health = {},
    managers = names,
  } = {}) =>
    open({
      cluster: { name: 'lab' },
      nodes: [...names, 'pve4'].map((name) => ({ name })),
      storages: [{ id: 'ceph', type: 'rbd', content: 'images', total: 900 * gib }],
      guests: [{ vmid: 101, name: 'web', node: 'pve1', config: { scsi0: 'ceph:vm-101-disk-0,size=32G' } }],
      ceph: {
        health: 'HEALTH_OK',
        ...health,
        flags,
        hosts: names.map((node) => ({
          node,
          osds: 1,
          monitor: true,
          manager: managers.includes(node),
          metadataServer: servers.includes(node),
          osdsDown: node === 'pve3' ? osdsDown : 0,
        })),
      },
    })
  const reboot = (node: string) => ({ node, command: 'reboot' })

  test('keeps a node from being retired while it has daemons, also stopped ones', async () => {
    await withCeph({ osdsDown: 1, servers: ['pve3'] })
    expect(checkOf(await world.plan('node-retire', { node: 'pve3' }), 'retire.ceph')).toMatchObject({
      level: 'block',
      says: { params: { names: 'osd.2, mds.pve3, mgr.pve3, mon.pve3' } },
    })
    expect(await world.plan('node-retire', { node: 'pve4' })).toMatchObject({ blocked: false })
  })

  test('keeps the firewall off until it has a rule', async () => {
    await withCeph()
    expect(checkOf(await world.plan('firewall-switch', { enable: true }), 'firewall.cuts-disks')).toMatchObject({
      level: 'block',
      instead: { runbook: 'firewall-rule-create', input: { macro: 'Ceph' } },
    })
  })

  async function hasNoout() {
    const transport = createTransport({ endpoints: world.simulator.nodes.filter(({ name }) => name === 'pve1') })
    const api = createApi(transport, { kind: 'token', token: world.simulator.readingToken.trim() })
    const { data } = await api.call('cephFlag', { flag: 'noout' })
    await transport.close()
    return data === 1
  }
  async function rebooted(node: string) {
    const { id } = await world.start('node-power', reboot(node), { confirm: node })
    // A reboot is recognised by an uptime that is shorter than Steward's wait, so Steward's clock must not lag.
    await eventually(async () => {
      await world.simulator.advance(5)
      world.steward.clock.jump(10)
      return (await world.read(id)).endedAt !== null
    }, 'the reboot')
    return world.read(id)
  }

  test.each([
    [['pve1'], 'block'],
    [['pve1', 'pve2'], 'ok'],
  ])('with metadata servers on %o, the reboot of the first is: %s', async (servers, level) => {
    await withCeph({ servers })
    const { checks } = await world.plan('node-power', reboot('pve1'))
    expect(checks.find(({ says }) => says.key.startsWith('safety.ceph'))?.level).toBe(level)
  })

  test('is asked whether a node may stop, and a node that it does not need may', async () => {
    await withCeph({ osdsDown: 1 })
    expect(failedChecksOf(await world.plan('node-power', reboot('pve2')))).toEqual(['block safety.ceph-unsafe'])
    expect(failedChecksOf(await world.plan('node-power', reboot('pve4')))).toEqual([])
    expect((await world.plan('node-power', reboot('pve3'))).blocked).toBe(false)
  })

  test.each([
    ['HEALTH_ERR', 'OSD_SCRUB_ERRORS', ['block safety.ceph-errors']],
    ['HEALTH_WARN', 'POOL_FULL', ['block safety.ceph-errors']],
    ['HEALTH_WARN', 'BLUESTORE_SLOW_OP_ALERT', []],
  ])('with %s and %s, a reboot has the checks %o', async (status, check, expected) => {
    await withCeph({ health: { health: status, checks: [check] } })
    expect(failedChecksOf(await world.plan('node-power', reboot('pve2')))).toEqual(expected)
  })

  test('has noout during a reboot, which ends after its recovery', async () => {
    await withCeph()
    const run = await rebooted('pve2')
    expect(run.steps.map(({ id, state }) => `${id} ${state}`)).toEqual([
      'noout done',
      'reboot done',
      'ceph done',
      'noout-end done',
    ])
    expect(await hasNoout()).toBe(false)
    expect(failedChecksOf(await world.plan('node-power', reboot('pve3')))).toEqual([])
  })

  test('is still known without a manager, and keeps its nodes from stopping', async () => {
    await withCeph({ managers: [] })
    expect(failedChecksOf(await world.plan('node-power', reboot('pve2')))).toEqual(['block ceph.no-manager'])
    expect(failedChecksOf(await world.plan('node-power', reboot('pve4')))).toEqual([])
    expect(checkOf(await world.plan('node-retire', { node: 'pve3' }), 'retire.ceph')).toMatchObject({
      says: { params: { names: 'osd.2, mon.pve3' } },
    })
    expect((await world.plan('cluster-shutdown', {})).steps.map(({ id }) => id)).toContain('noout')
  })

  test('warns of a pool that keeps several copies on a node', async () => {
    await open({
      cluster: { name: 'lab' },
      nodes: names.map((name) => ({ name })),
      storages: [thin],
      guests: [{ vmid: 101, name: 'web', node: 'pve3' }],
      ceph: { health: 'HEALTH_OK', osds: 4, failureDomain: 'osd' },
    })
    expect(failedChecksOf(await world.plan('node-power', reboot('pve1')))).toEqual(['warning ceph.copies-on-one-node'])
    expect(failedChecksOf(await world.plan('node-power', reboot('pve2')))).toEqual([])
  })

  test('loses noout after a cancel although its only manager is gone', async () => {
    await withCeph({ managers: ['pve2'] })
    const { id } = await world.start('node-power', reboot('pve2'), { confirm: 'pve2' })
    await eventually(async () => (await world.read(id)).steps[1]?.state === 'doing', 'the reboot')
    await world.simulator.event('ceph-daemon-stop', { daemon: 'mgr.pve2' })
    await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
    expect((await world.settled(id)).state).toBe('cancelled')
    expect(await hasNoout()).toBe(false)
  })

  /** Both plans are made before either is started. */
  async function rebootTogether() {
    const nodes = ['pve2', 'pve3']
    const plans = await Promise.all(nodes.map((node) => world.plan('node-power', reboot(node))))
    expect(plans.map(({ blocked }) => blocked)).toEqual([false, false])
    return Promise.allSettled(nodes.map((node) => world.start('node-power', reboot(node), { confirm: node })))
  }

  test('loses only one node to two reboots that start at the same moment', async () => {
    await withCeph({ flags: ['noout'] })
    // A step reads the node's uptime between its last check and its call.
    for (const node of ['pve2', 'pve3'])
      await world.simulator.event('latency', { path: `/nodes/${node}/status`, ms: 1000 })
    const ids = (await rebootTogether()).flatMap((start) => (start.status === 'fulfilled' ? start.value.id : []))
    const runs = await eventually(async () => {
      const now = await Promise.all(ids.map((id) => world.read(id)))
      return now.every(({ steps }) => steps[0]?.state !== 'waiting') && now
    }, 'both checks')
    expect(runs.map(({ steps }) => String(steps[0]?.state)).toSorted()).toEqual(['doing', 'failed'])
  })

  test('lets one change own noout, so that no other clears it', async () => {
    await withCeph()
    expect((await rebootTogether()).map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
  })

  test('lets no reboot rely on a noout that another change is going to clear', async () => {
    await withCeph()
    const { id } = await world.start('node-power', reboot('pve2'), { confirm: 'pve2' })
    await eventually(hasNoout, 'noout')
    const { mayOverride: override = [] } = await world.plan('node-power', reboot('pve3'))
    const body = { runbook: 'node-power' as const, input: reboot('pve3'), override }
    expect(await world.root.call('planRun', { params, body })).toMatchObject({ busyWith: id })
  })

  test('keeps a noout that was set before', async () => {
    await withCeph({ flags: ['noout'] })
    expect(await rebooted('pve2')).toMatchObject({ state: 'succeeded' })
    expect(await hasNoout()).toBe(true)
  })

  test('loses noout when the change is cancelled', async () => {
    await withCeph()
    const { id } = await world.start('node-power', reboot('pve2'), { confirm: 'pve2' })
    await eventually(hasNoout, 'noout')
    await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
    expect((await world.settled(id)).state).toBe('cancelled')
    expect(await hasNoout()).toBe(false)
  })
})

describe('updates', () => {
  const withNode = (node: object) =>
    open(
      { nodes: [{ name: 'pve', ...node }], storages: [thin], guests: [{ vmid: 101, name: 'web', node: 'pve' }] },
      '8.4',
    )

  test('never include a major upgrade, not even by an override', async () => {
    await withNode({ updates: [{ Package: 'pve-manager', OldVersion: '8.4.14', Version: '9.2.11' }] })
    for (const runbook of ['node-update', 'cluster-update']) {
      const plan = await world.plan(runbook, runbook === 'node-update' ? { node: 'pve' } : {})
      expect([plan.blocked, plan.mayOverride]).toEqual([true, undefined])
      expect(checkOf(plan, 'safety.major-upgrade')?.command).toBe('pve8to9 --full')
    }
  })
})
