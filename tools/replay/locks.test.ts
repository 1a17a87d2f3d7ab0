import { describe, expect, test } from 'vitest'
import { findingSummary } from './testing/findings.ts'
import { recordingOf, responseTimeOf } from './testing/recordings.ts'
import { diagnoseStuckFromRecordings, type StuckQuery } from './testing/stuck.ts'
import {
  createReplayObserver,
  resourceRowFromStatus,
  type ClusterObservation,
  type RecordedMoment,
} from './testing/world.ts'

/** Replays locks, waiting shutdowns and their owners, for VMs and containers (docs/dev/pve-behaviour.md §5). */

/**
 * No list of resources was recorded with the locked guest, so its row is made from its `status/current`. The node, its
 * storages and its task list, without a running task, are those of the same node when it was empty.
 */
const locked = (status: string, lock: string): RecordedMoment => ({
  resources: 'single-cluster-resources',
  series: /^single-/,
  node: 'pve1',
  inferred: [{ ...resourceRowFromStatus(status), lock }],
  at: responseTimeOf(recordingOf(status)),
})
/** Observes the same lock twice, twelve minutes apart, as a running Steward would. */
function standing(moment: RecordedMoment): ClusterObservation {
  const world = createReplayObserver()
  world.look(moment)
  return world.look({ ...moment, at: (moment.at ?? 0) + 720 })
}
const locksOf = ({ findings }: ClusterObservation) =>
  findings.filter(({ rule }) => /lock|half-made|mounted|hibernated/.test(rule)).map(findingSummary)
/** The configuration was recorded only for the lock "backup". The guest is the same with another lock. */
const askOf = (from: ClusterObservation, lock: string, more: Partial<StuckQuery> = {}) =>
  diagnoseStuckFromRecordings(from, {
    vmid: '105',
    answers: ['lock-backup-vm-status'],
    ha: [],
    ...more,
    inferred: {
      nodeTasks: [],
      qemuConfig: { name: 'backup01', memory: '32', scsi0: 'local:105/vm-105-disk-0.qcow2,size=4M', lock },
      ...more.inferred,
    },
  })

const recorded = [
  { lock: 'backup', status: 'lock-backup-vm-status' },
  { lock: 'migrate', status: 'lock-migrate-status' },
  { lock: 'rollback', status: 'lock-rollback-status' },
  { lock: 'snapshot', status: 'lock-snapshot-status' },
  { lock: 'snapshot-delete', status: 'lock-snapshot-delete-status' },
  { lock: 'create', status: 'lock-create-status' },
] as const
/** Locks that were set in the recorded cluster without being recorded, or that are in PVE's schema. */
const named = ['clone', 'import', 'suspending'] as const
const making = new Set(['create', 'clone', 'import'])

describe('a config lock without an owner', () => {
  test('the recorded status values appear in the row', () => {
    for (const { lock, status } of recorded.filter((entry) => entry.lock !== 'migrate'))
      expect(resourceRowFromStatus(status).lock, status).toBe(lock)
  })

  test.each([...recorded, ...named.map((lock) => ({ lock, status: 'lock-backup-vm-status' }))])(
    '$lock is left over after ten minutes, and not before',
    async ({ lock, status }) => {
      const moment = locked(status, lock)
      expect(locksOf(createReplayObserver().look(moment))).toEqual([])
      const look = standing(moment)
      expect(locksOf(look)).toEqual([
        making.has(lock) ? 'warning guest-half-made guest/105/lock' : 'warning lock-left-over guest/105/lock',
      ])
      const reply = await askOf(look, lock)
      expect(reply).toMatchObject({
        verdict: making.has(lock) ? 'half-made' : 'left-over-lock',
        params: { lock, seconds: 720 },
        missing: [],
      })
    },
  )

  test('it is not called left over if other users’ tasks are hidden, and the answer says so', async () => {
    const look = standing(locked('lock-backup-vm-status', 'backup'))
    const reply = await askOf(look, 'backup', { rights: { '/vms/105': { 'VM.Audit': 1 } } })
    expect(reply).toMatchObject({ verdict: 'cannot-tell', missing: ['others-tasks'], fix: null })
  })

  test('suspended is a hibernated guest: no alarm, and nothing to unlock', async () => {
    const look = standing({
      ...locked('suspend-todisk-status', 'suspended'),
    })
    expect(locksOf(look)).toEqual([])
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '110',
      answers: ['suspend-todisk-status', 'suspend-todisk-config'],
      inferred: { nodeTasks: [] },
      ha: [],
    })
    expect(reply).toMatchObject({ verdict: 'hibernated', fix: 'resume-hibernated', missing: [] })
  })
})

describe('a backup', () => {
  const during: RecordedMoment = {
    resources: 'single-cluster-resources',
    series: /^(single-(?!cluster-tasks)|vzdump-during-cluster-tasks)/,
    node: 'pve1',
    inferred: [resourceRowFromStatus('vzdump-during-status')],
    at: responseTimeOf(recordingOf('vzdump-during-cluster-tasks')),
  }

  test('running: its lock is held by a running task, which is named', async () => {
    const world = createReplayObserver()
    world.look(during)
    const look = world.look({ ...during, at: (during.at ?? 0) + 720 })
    expect(locksOf(look)).toEqual([])
    const task = [...look.clusterState.tasks.values()].find(
      ({ state, type }) => state === 'running' && type === 'vzdump',
    )
    // The node's own list was not recorded at this moment. It has the same task, with the token in the user's name.
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '121',
      answers: ['vzdump-during-status'],
      inferred: {
        nodeTasks: [
          {
            upid: task?.id,
            node: 'pve1',
            type: 'vzdump',
            id: '121',
            user: 'root@pam!full',
            starttime: task?.startedAt,
            status: 'RUNNING',
          },
        ],
        qemuConfig: { name: 'b', memory: '32', lock: 'backup' },
      },
      ha: [],
    })
    expect(reply).toMatchObject({
      verdict: 'held-by-task',
      params: { type: 'vzdump', user: 'root@pam!full' },
      forecast: { will: 'refused', why: 'locked' },
    })
  })

  test('killed: the same lock is left over', () => {
    const killed: RecordedMoment = {
      ...during,
      series: /^(single-(?!cluster-tasks)|vzdump-killed-cluster-tasks)/,
      inferred: [resourceRowFromStatus('stale-lock-backup-running-vm-status')],
      at: responseTimeOf(recordingOf('stale-lock-backup-running-vm-status')),
    }
    expect(locksOf(standing(killed))).toContain('warning lock-left-over guest/121/lock')
  })
})

describe('a migration', () => {
  // The list of tasks equals the previous one, so it was not recorded.
  const during4: RecordedMoment = {
    resources: 'more-migrate-running-online-local-during-4-resources',
    series: /^more-migrate-running-online-local-during-[0-4]-/,
    node: 'pve5',
    // The list only has guests, so the nodes are taken from a minute earlier.
    inferred: ['pve5', 'pve6', 'pve7'].map((node) => ({
      id: `node/${node}`,
      type: 'node',
      node,
      status: 'online',
      uptime: 9000,
      maxcpu: 4,
    })),
  }

  test('the guest is on its new node and still locked, the task runs on the old one: it is held, not left over', async () => {
    const world = createReplayObserver()
    world.look(during4)
    const look = world.look({ ...during4, at: responseTimeOf(recordingOf(during4.resources)) + 720 })
    expect(look.clusterState.guests.get('521')).toMatchObject({ node: 'pve6', lock: 'migrate' })
    expect(locksOf(look)).toEqual([])
    // The new node was not asked. Its only task was the start of the guest, which had ended.
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '521',
      answers: [],
      inferred: {
        nodeTasks: [],
        qemuConfig: { name: 'mig-run', memory: '32', lock: 'migrate' },
        qemuStatus: { vmid: 521, status: 'running', qmpstatus: 'running', 'running-qemu': '10.0.13', lock: 'migrate' },
      },
      ha: [],
    })
    expect(reply).toMatchObject({ verdict: 'held-by-task', params: { type: 'qmigrate' } })
    expect(reply.stations.find(({ name }) => name === 'task')?.evidence).toMatch(/^UPID:pve5:.*:qmigrate:521:/)
  })
})

describe('a shutdown that the guest ignores', () => {
  const waiting = (later: number): RecordedMoment => ({
    resources: 'single-cluster-resources',
    series: /^(single-(?!cluster-tasks)|stuck-shutdown-(vm-pending|cluster-tasks$))/,
    node: 'pve1',
    inferred: [resourceRowFromStatus('stuck-shutdown-vm-status')],
    at: responseTimeOf(recordingOf('stuck-shutdown-vm-status')) + later,
  })
  const ask = (look: ClusterObservation) =>
    diagnoseStuckFromRecordings(look, {
      vmid: '104',
      answers: ['stuck-shutdown-node-tasks-active', 'stuck-shutdown-vm-status'],
      // The configuration is the recorded list of pending values, without an agent.
      inferred: { qemuConfig: { name: 'stuck01', memory: '32', scsi0: 'local:104/vm-104-disk-0.qcow2,size=4M' } },
      ha: [],
    })

  test('at first it only waits, without a finding', async () => {
    const look = createReplayObserver().look(waiting(0))
    expect(look.findings.map(findingSummary).join()).not.toContain('shutdown-stuck')
    expect(await ask(look)).toMatchObject({ verdict: 'shutting-down', params: { user: 'root@pam!full' } })
  })

  test('then it is the finding, and the answer names its owner and the disabled agent, but no lock file to delete', async () => {
    const look = createReplayObserver().look(waiting(120))
    expect(look.findings.map(findingSummary)).toContain('warning shutdown-stuck guest/104')
    const reply = await ask(look)
    expect(reply).toMatchObject({
      verdict: 'guest-ignores-request',
      params: { type: 'qmshutdown', user: 'root@pam!full' },
      fix: 'end-waiting-shutdown',
      missing: [],
    })
    expect(reply.stations.find(({ name }) => name === 'agent')).toMatchObject({ state: 'cause', say: 'off' })
  })

  test('a QEMU that answers at once without its own fields is not frozen', async () => {
    // The recorded answer has no QMP fields and took 47 ms. With a frozen QEMU, PVE waits three seconds.
    const look = createReplayObserver().look(waiting(0))
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '104',
      answers: ['stuck-shutdown-vm-status'],
      inferred: { nodeTasks: [], qemuConfig: { name: 'stuck01', memory: '32' } },
      ha: [],
    })
    expect(reply.verdict).toBe('not-stuck')
  })
})

describe('containers', () => {
  const at = (status: string, lock: string | undefined): RecordedMoment => ({
    resources: 'lxc-resources',
    series: /^lxc-(resources|config)$/,
    node: 'pve8',
    inferred: [{ ...resourceRowFromStatus(status), lock }],
    at: responseTimeOf(recordingOf(status)),
  })
  const ask = (look: ClusterObservation, vmid: string, more: Partial<StuckQuery> = {}) =>
    diagnoseStuckFromRecordings(look, {
      vmid,
      ha: [],
      answers: [],
      ...more,
      inferred: { nodeTasks: [], ...more.inferred },
    })

  test('running: nothing blocks it, and PVE may wait twice the timeout', async () => {
    const look = createReplayObserver().look(at('lxc-status-current', undefined))
    const reply = await ask(look, '851', { answers: ['lxc-status-current', 'lxc-config'] })
    expect(reply).toMatchObject({ forecast: { will: 'likely', why: 'container', waitsSec: 120 }, missing: [] })
    expect(reply.stations.find(({ name }) => name === 'agent')?.say).toBe('container')
    expect(reply.stations.find(({ name }) => name === 'lock')?.say).toBe('none')
  })

  test.each([
    ['running', 'lxc-lock-running-current', '851'],
    ['stopped', 'lxc-lock-stopped-current', '853'],
  ])('%s and locked: left over, and to be unlocked in a shell', async (_, status, vmid) => {
    const look = standing(at(status, 'backup'))
    expect(locksOf(look)).toContain(`warning lock-left-over guest/${vmid}/lock`)
    const reply = await ask(look, vmid, {
      answers: [status],
      inferred: { lxcConfig: { hostname: 'ct', lock: 'backup' } },
    })
    expect(reply).toMatchObject({ verdict: 'left-over-lock', params: { lock: 'backup' }, missing: [] })
  })

  test('mounted is a state, not a stale lock', async () => {
    // "pct mount" was not recorded. This is the same container with the lock that PVE’s schema names.
    const look = standing(at('lxc-lock-stopped-current', 'mounted'))
    expect(locksOf(look).filter((text) => text.includes('/853'))).toEqual([])
    const reply = await ask(look, '853', {
      answers: ['lxc-lock-stopped-current'],
      inferred: { lxcConfig: { hostname: 'ct', lock: 'mounted' } },
    })
    expect(reply).toMatchObject({ verdict: 'mounted-container', fix: 'unmount-container' })
  })

  test('a shutdown that init ignores is waited for, and its owner is named', async () => {
    const from = createReplayObserver().look(at('lxc-status-current', undefined))
    // This node's list was not recorded while the task ran. The task is that of the recorded log.
    const reply = await ask(from, '851', {
      answers: ['lxc-status-current', 'lxc-config'],
      inferred: {
        nodeTasks: [
          {
            upid: 'UPID:pve8:000012A9:000CA78E:6B031628:vzshutdown:851:root@pam!full:',
            node: 'pve8',
            type: 'vzshutdown',
            id: '851',
            user: 'root@pam!full',
            starttime: from.now - 40,
            status: 'RUNNING',
          },
        ],
      },
    })
    expect(reply).toMatchObject({ verdict: 'waiting-shutdown', params: { type: 'vzshutdown', seconds: 40 } })
  })
})
