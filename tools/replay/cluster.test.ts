import { describe, expect, test } from 'vitest'
import { confirmedFindings, findingSummary } from './testing/findings.ts'
import { diagnoseStuckFromRecordings } from './testing/stuck.ts'
import { createReplayObserver, type RecordedMoment } from './testing/world.ts'

/**
 * Replays a real cluster's responses about quorum, nodes and the QDevice, and checks the findings
 * (docs/dev/pve-behaviour.md §6).
 */

const of = (prefix: string, node: string, more: Partial<RecordedMoment> = {}): RecordedMoment => ({
  resources: `${prefix}-resources`,
  series: new RegExp(`^${prefix}-`),
  node,
  ...more,
})

describe('a cluster of three', () => {
  test('healthy: no finding, because a single link is normal at home', () => {
    const look = createReplayObserver().look(of('cl-healthy-from-pve3', 'pve3'))
    expect(look.findings.map(findingSummary)).toEqual([])
    expect(look.outcomes.filter((outcome) => outcome.state === 'crashed')).toEqual([])
  })

  test('majority: the lost node is one finding with its consequences, immediately and five minutes later', () => {
    const world = createReplayObserver()
    world.look(of('cl-healthy-from-pve3', 'pve3'))
    for (const prefix of ['cl-majority-from-pve3', 'cl-majority-after5min-from-pve3']) {
      const { findings } = world.look(of(prefix, 'pve3'))
      expect(findings.map(findingSummary)).toEqual([
        'critical node-offline node/pve2',
        'warning votes-fragile cluster/votes, under node-offline',
      ])
    }
  })

  test('majority: the state of a guest on the lost node is unknown, and nothing is proven about it', async () => {
    const world = createReplayObserver()
    world.look(of('cl-healthy-from-pve3', 'pve3'))
    const look = world.look(of('cl-majority-from-pve3', 'pve3'))
    const reply = await diagnoseStuckFromRecordings(look, { vmid: '200', answers: [] })
    expect(reply).toMatchObject({ verdict: 'node-away', params: { node: 'pve2' }, forecast: { will: 'unknown' } })
  })

  test('in the minority, the lost quorum is the only finding, with the absent nodes as its consequences', () => {
    const world = createReplayObserver()
    world.look(of('cl-minority-from-pve2', 'pve2'))
    const { findings, clusterState } = world.look(of('cl-minority2-from-pve2', 'pve2'))
    expect(confirmedFindings(findings).map(findingSummary)).toEqual([
      'critical quorum-lost cluster/quorum',
      'critical node-offline node/pve3, under quorum-lost',
      'critical node-offline node/pve4, under quorum-lost',
    ])
    expect(clusterState.quorum).toMatchObject({ present: 1, needed: 2, expected: 3 })
  })

  test('in the minority, a stopped guest cannot start without quorum, but a running one could be shut down', async () => {
    const world = createReplayObserver()
    const look = world.look(of('cl-minority-from-pve2', 'pve2'))
    // This node's configuration and active tasks were not recorded, so a plain configuration and no tasks are assumed.
    const inferred = { nodeTasks: [], qemuConfig: { name: 'c', memory: '32' }, qemuStatus: {} }
    const stopped = await diagnoseStuckFromRecordings(look, {
      vmid: '202',
      answers: [],
      inferred: { ...inferred, qemuStatus: { vmid: 202, status: 'stopped', qmpstatus: 'stopped' } },
    })
    expect(stopped).toMatchObject({ verdict: 'no-quorum', params: { present: 1, needed: 2 }, fix: 'restore-quorum' })
    const running = await diagnoseStuckFromRecordings(look, {
      vmid: '200',
      answers: [],
      inferred: {
        ...inferred,
        qemuStatus: { vmid: 200, status: 'running', qmpstatus: 'running', 'running-qemu': '10.0.13' },
      },
    })
    expect(running.forecast).toMatchObject({ will: 'likely', why: 'acpi' })
  })

  test('corosync stopped on one node: a split, and no wrong count where the queried node did not list its peers', () => {
    // Only the HA status of pve2 was recorded, so the present nodes are unknown.
    const { findings, clusterState } = createReplayObserver().look(
      of('cl-corosync-stopped-pve4-from-pve2', 'pve2', {
        others: [{ node: 'pve4', series: /^cl-corosync-stopped-pve4-from-pve4-/ }],
      }),
    )
    expect(clusterState.quorum).toMatchObject({ state: 'split', present: null, expectedLowered: false })
    const lines = findings.map(findingSummary)
    expect(lines).toContain('critical quorum-split cluster/quorum')
    // The node is up, because it answers.
    expect(lines.join()).not.toContain('node-offline')
    expect(lines.join()).not.toContain('expected-votes-lowered')
  })

  test('corosync stopped, queried through that node: it reports all others as online, and is not trusted', () => {
    const { findings, clusterState } = createReplayObserver().look(of('cl-corosync-stopped-pve4-from-pve4', 'pve4'))
    expect(clusterState.quorum).toMatchObject({ state: 'lost', present: null, needed: 2 })
    expect(findings.map(findingSummary)).toContain('critical quorum-lost cluster/quorum')
  })

  test('pmxcfs down or the node dead: the others see an absent node either way', () => {
    for (const prefix of ['cl-pmxcfs-down-pve4-from-pve2', 'cl-pve4-dead-from-pve2'])
      expect(createReplayObserver().look(of(prefix, 'pve2')).findings.map(findingSummary)).toContain(
        'critical node-offline node/pve4',
      )
  })

  test('healed: no finding from the split remains', () => {
    for (const node of ['pve2', 'pve3']) {
      const { findings } = createReplayObserver().look(of(`cl-healed-from-${node}`, node))
      expect(findings.filter(({ rule }) => /quorum|offline|votes/.test(rule))).toEqual([])
    }
  })

  test('a removed node whose guests are still listed is a ghost, not an absent node', () => {
    const { findings, clusterState } = createReplayObserver().look(of('cl-after-delnode-from-pve2', 'pve2'))
    const lines = findings.map(findingSummary)
    expect(lines).toContain('warning node-ghost node/pve4')
    expect(lines.join()).not.toContain('node-offline')
    expect(clusterState.guests.get('220')).toMatchObject({ state: 'unknown', unknown: 'node-offline' })
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', expected: 2 })
  })
})

const dying = (step: string): RecordedMoment => ({
  resources: `two-node-${step}-resources`,
  series: /^two-node-(before|t\d+|expected1-t\d+|after-delnode-t\d+)-/,
  node: 'pve2',
})

describe('a cluster of two, one of which dies', () => {
  test('in the first seconds PVE does not know yet; then quorum and node are one finding', () => {
    const world = createReplayObserver()
    expect(world.look(dying('before')).findings.map(findingSummary).join()).not.toMatch(/quorum-lost|node-offline/)
    expect(world.look(dying('t001')).clusterState.quorum.state).toBe('quorate')
    const { findings } = world.look(dying('t006'))
    expect(findings.map(findingSummary)).toContain('critical node-offline node/pve3, under quorum-lost')
    expect(confirmedFindings(findings).map(findingSummary)).toContain('critical quorum-lost cluster/quorum')
  })

  test('its task is listed as running while it is away, and is grouped under it', async () => {
    const world = createReplayObserver()
    for (const step of ['before', 't010', 't060']) world.look(dying(step))
    const look = world.look(dying('t360'))
    const tasks = look.findings.filter(({ rule }) => rule === 'task-unconfirmed')
    expect(tasks.length).toBeGreaterThan(0)
    expect(new Set(tasks.map(({ under }) => under === 'quorum-lost'))).toEqual(new Set([true]))
    expect(look.findings.some(({ rule }) => rule === 'shutdown-stuck')).toBe(false)
    const reply = await diagnoseStuckFromRecordings(look, { vmid: '211', answers: [] })
    expect(reply).toMatchObject({ verdict: 'task-unconfirmed', params: { type: 'qmshutdown', node: 'pve3' } })
  })

  test('with expected votes set to 1 the node is quorate, although the status call still says no', () => {
    const world = createReplayObserver()
    for (const step of ['before', 't360', 'expected1-t01']) world.look(dying(step))
    const { findings, clusterState } = world.look(dying('expected1-t40'))
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', statusIsStale: true, expectedLowered: true })
    const lines = findings.map(findingSummary)
    expect(lines).toContain('warning expected-votes-lowered cluster/expected-votes')
    expect(lines).toContain('notice quorum-status-stale cluster/status')
    expect(lines.join()).not.toContain('quorum-lost')
  })

  test('after delnode one node alone has its quorum, and the removed one is a ghost', () => {
    const world = createReplayObserver()
    world.look(dying('before'))
    const { findings, clusterState } = world.look(dying('after-delnode-t08'))
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', present: 1, expected: 1 })
    const lines = findings.map(findingSummary)
    expect(lines).toContain('warning node-ghost node/pve3')
    expect(lines.join()).not.toMatch(/quorum-lost|two-nodes|node-offline/)
    // PVE no longer knows the names of the node's guests, but Steward does.
    expect(
      new Set(
        [...clusterState.guests.values()].filter((guest) => guest.node === 'pve3').map(({ name }) => name !== null),
      ),
    ).toEqual(new Set([true]))
  })

  test('the removed node, powered on again, sees its old cluster without quorum', () => {
    const { clusterState } = createReplayObserver().look(of('two-node-removed-back-from-pve3', 'pve3'))
    expect(clusterState.quorum).toMatchObject({ state: 'lost', present: 1, expected: 2 })
    expect(clusterState.nodes.get('pve2')?.state).toBe('offline')
  })
})

/**
 * No list of resources was recorded in this story: the nodes come from `/nodes`, and there are no guests. A storage is
 * added, which shows that the caller may see storages.
 */
const device = (step: string, more: Partial<RecordedMoment> = {}): RecordedMoment => ({
  resources: `qdevice-${step}-nodes`,
  series: new RegExp(`^qdevice-(before|after-setup|${step})-(?!from-)`),
  node: 'pve10',
  inferred: [
    {
      id: 'storage/pve10/local',
      type: 'storage',
      node: 'pve10',
      storage: 'local',
      status: 'available',
      disk: 1,
      maxdisk: 9,
    },
  ],
  ...more,
})
const linesOf = (step: string, more: Partial<RecordedMoment> = {}) => createReplayObserver().look(device(step, more))

describe('two nodes with a QDevice', () => {
  test('without it: reports that one failure stops the cluster', () => {
    const { findings, clusterState } = linesOf('before')
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', present: 2, mayFail: 0, qdevice: null })
    expect(findings.map(findingSummary)).toContain('warning two-nodes-without-qdevice cluster/qdevice')
  })

  test('connected: three votes, one may fail, no finding', () => {
    for (const step of ['after-setup', 'all-back']) {
      const { findings, clusterState } = linesOf(step)
      expect(clusterState.quorum).toMatchObject({ state: 'quorate', present: 3, expected: 3, mayFail: 1 })
      expect(findings.map(findingSummary)).toEqual([])
    }
  })

  test('one node down: still quorate, and the next failure stops the cluster', () => {
    const { findings, clusterState } = linesOf('node-down-t12')
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', present: 2, expected: 3, mayFail: 0 })
    const lines = findings.map(findingSummary)
    expect(lines).toContain('warning node-offline node/pve11')
    expect(lines).toContain('warning votes-fragile cluster/votes, under node-offline')
    expect(lines.join()).not.toContain('quorum-lost')
  })

  test('its server gone while both nodes are up: the device is the finding, and no further failure is tolerated', () => {
    // This moment was not recorded. It combines the earlier state of both nodes with the QDevice's state after its
    // server was lost.
    const { findings, clusterState } = linesOf('all-back', {
      instead: { clusterConfigQdevice: 'qdevice-node-and-qnetd-down-t30-qdevice' },
    })
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', present: 2, expected: 3, mayFail: 0 })
    const found = findings.map(findingSummary)
    expect(found.filter((text) => text.startsWith('warning qdevice-disconnected'))).toHaveLength(1)
    expect(found).toContain('warning votes-fragile cluster/votes, under qdevice-disconnected')
    expect(found.join()).not.toMatch(/quorum-lost|two-nodes-without/)
  })

  test('its server and one node gone: no quorum, although the status call still says so', () => {
    const { findings, clusterState } = linesOf('node-down-t12', {
      instead: {
        clusterStatus: 'qdevice-node-and-qnetd-down-t03-cluster-status',
        clusterHaStatus: 'qdevice-node-and-qnetd-down-t03-ha-status',
        clusterConfigQdevice: 'qdevice-node-and-qnetd-down-t03-qdevice',
      },
    })
    expect(clusterState.quorum).toMatchObject({ state: 'lost', statusIsStale: true, present: 1, needed: 2 })
    const found = findings.map(findingSummary)
    expect(found).toContain('critical quorum-lost cluster/quorum')
    expect(found).toContain('warning node-offline node/pve11, under quorum-lost')
    expect(found.join()).toContain('qdevice-disconnected')
    expect(found.join()).not.toContain('two-nodes-without-qdevice')
  })

  test('only the queried node’s daemon stopped: it reports no QDevice, and no other source knows better', () => {
    // PVE answers `{}`, as in a cluster without a QDevice.
    const { clusterState } = linesOf('daemon-stopped', {
      instead: { clusterConfigQdevice: 'qdevice-removed-qdevice' },
    })
    expect(clusterState.quorum).toMatchObject({ state: 'quorate', qdevice: null })
  })

  test('removed again: no missing QDevice is reported', () => {
    const { findings, clusterState } = linesOf('removed')
    expect(clusterState.quorum.qdevice).toBe(null)
    expect(findings.map(findingSummary).join()).not.toContain('qdevice-disconnected')
  })
})
