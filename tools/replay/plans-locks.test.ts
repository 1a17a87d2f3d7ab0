import { describe, expect, test } from 'vitest'
import { configured, pendingRowsOf, recordedTaskResult, planFromRecording, type PlanOverrides } from './testing/plan.ts'
import { dataOf, recordingOf, responseTimeOf } from './testing/recordings.ts'
import {
  createReplayObserver,
  resourceRowFromStatus,
  type ClusterObservation,
  type RecordedMoment,
} from './testing/world.ts'

/** Plans changes for locked guests at recorded moments, and compares them with what PVE actually did. */

/** The empty node with the locked guest; see locks.test.ts. */
const locked = (status: string, lock: string): RecordedMoment => ({
  resources: 'single-cluster-resources',
  series: /^single-/,
  node: 'pve1',
  inferred: [{ ...resourceRowFromStatus(status), lock }],
  at: responseTimeOf(recordingOf(status)),
})
function standing(moment: RecordedMoment): ClusterObservation {
  const world = createReplayObserver()
  world.look(moment)
  return world.look({ ...moment, at: (moment.at ?? 0) + 720 })
}
/** The configuration has the same lock as the list. */
const lockLine = (look: ClusterObservation, vmid: number): Record<string, string> => {
  const lock = look.clusterState.guests.get(String(vmid))?.lock ?? null
  return lock === null ? {} : { lock }
}
const on = (look: ClusterObservation, runbook: string, vmid: number, status: string, more: PlanOverrides = {}) =>
  planFromRecording(look, {
    runbook,
    input: { vmid },
    vmid: String(vmid),
    answers: [status],
    ha: [],
    ...more,
    inferred: {
      nodeTasks: [],
      qemuSnapshots: [],
      ...configured({ name: 'g', memory: '32', ...lockLine(look, vmid) }),
      ...more.inferred,
    },
  })

describe('a config lock', () => {
  const stale = () => standing(locked('lock-backup-vm-status', 'backup'))

  test('is proven to have no owner, and is cleared with the digest using root’s ticket', async () => {
    const plan = await on(stale(), 'guest-clear-lock', 105, 'lock-backup-vm-status')
    expect(plan).toMatchObject({ blockedBy: [], needsRoot: true })
    expect(plan.lines).toContain('ok owner')
    expect(plan.steps[0]?.act).toMatchObject({
      method: 'PUT',
      path: '/nodes/pve1/qemu/105/config',
      parameters: { delete: 'lock', skiplock: '1', digest: 'd1' },
    })
  })

  test('is not called ownerless where the tasks of others are hidden', async () => {
    const permissions = { '/vms/105': { 'VM.Audit': 1 } }
    const plan = await on(stale(), 'guest-clear-lock', 105, 'lock-backup-vm-status', { rights: permissions })
    expect(plan.blockedBy).toEqual(['others-tasks'])
  })

  test.each(['create', 'clone', 'import'])(
    '"%s" is half made: deleting it is planned, unlocking is not',
    async (lock) => {
      const look = standing(locked('lock-create-status', lock))
      const status = 'lock-create-status'
      const vmid = Number([...look.clusterState.guests.values()].find((guest) => guest.lock === lock)?.vmid)
      const inferred = { qemuStatus: { vmid, status: 'stopped', qmpstatus: 'stopped', lock } }
      expect((await on(look, 'guest-clear-lock', vmid, status, { inferred })).blockedBy).toEqual(['half-made'])
      const removal = await on(look, 'guest-delete', vmid, status, { inferred })
      expect(removal.blockedBy).toEqual([])
      expect(removal.steps.map(({ id }) => id)).toEqual(['clear', 'destroy'])
    },
  )

  test('"suspended" is not cleared as a lock: the guest is resumed, or its state discarded after typing its name', async () => {
    const look = standing(locked('suspend-todisk-status', 'suspended'))
    const config = dataOf('qemuConfig', recordingOf('suspend-todisk-config'))
    const inferred = { qemuConfig: config, qemuPending: pendingRowsOf(config) }
    expect((await on(look, 'guest-clear-lock', 110, 'suspend-todisk-status', { inferred })).blockedBy).toEqual(['lock'])
    const discard = await on(look, 'guest-discard-hibernation', 110, 'suspend-todisk-status', { inferred })
    expect(discard).toMatchObject({ blockedBy: [], needsRoot: false, impact: { data: 'lost' } })
    expect(discard.confirm).not.toBeNull()
    expect(discard.steps[0]?.act).toMatchObject({ method: 'PUT', parameters: { delete: 'vmstate' } })
    const input = { vmid: 110, action: 'start' }
    const start = await on(look, 'guest-power', 110, 'suspend-todisk-status', { inferred, input })
    expect(start.blockedBy).toEqual([])
  })

  test.each([
    ['shutdown', 'lock-backup-running-shutdown'],
    ['stop', 'lock-backup-running-stop'],
    ['reset', 'lock-backup-running-reset'],
  ] as const)('of a running guest stops a %s before PVE refuses it', async (action, recorded) => {
    expect(recordedTaskResult(recorded)).toBe('VM is locked (backup)')
    const look = standing(locked('lock-backup-running-vm-status', 'backup'))
    const input = { vmid: 105, action }
    const plan = await on(look, 'guest-power', 105, 'lock-backup-running-vm-status', { input })
    expect(plan.blockedBy).toEqual(['lock'])
  })

  test('on a stopped guest blocks a start, but not a stop, which has nothing to do', async () => {
    const stop = { input: { vmid: 105, action: 'stop' } }
    expect((await on(stale(), 'guest-power', 105, 'lock-backup-vm-status', stop)).blockedBy).toEqual([])
    expect(recordedTaskResult('lock-backup-stop-stopped')).toBe('OK')
    const start = { input: { vmid: 105, action: 'start' } }
    expect((await on(stale(), 'guest-power', 105, 'lock-backup-vm-status', start)).blockedBy).toEqual(['lock'])
    expect(recordedTaskResult('lock-backup-start')).toBe('VM is locked (backup)')
  })
})

describe('a running backup', () => {
  const upid = 'UPID:pve1:00001460:0004B0D7:6B0301C4:vzdump:121:root@pam!full:'
  const during: RecordedMoment = {
    resources: 'single-cluster-resources',
    series: /^(single-(?!cluster-tasks)|vzdump-during-cluster-tasks)/,
    node: 'pve1',
    inferred: [resourceRowFromStatus('vzdump-during-status')],
    at: responseTimeOf(recordingOf('vzdump-during-cluster-tasks')),
  }
  // The node's own list was not recorded at this moment. It has the task of the recorded log, with the token in the
  // user's name.
  const living = (look: ClusterObservation) => [
    {
      upid,
      node: 'pve1',
      type: 'vzdump',
      id: '121',
      user: 'root@pam!full',
      starttime: look.now - 10,
      status: 'RUNNING',
    },
  ]
  const plan = (runbook: string, more: PlanOverrides = {}) => {
    const look = standing(during)
    return on(look, runbook, 121, 'vzdump-during-status', { ...more, inferred: { nodeTasks: living(look) } })
  }

  test('keeps its lock, and its owner is named', async () => {
    const refused = await plan('guest-clear-lock')
    expect(refused.blockedBy).toEqual(['owner'])
    expect(refused.checks.find(({ id }) => id === 'owner')?.says).toEqual({
      key: 'lock.held',
      params: { lock: 'backup', type: 'vzdump', user: 'root@pam!full' },
    })
  })

  test('is stopped through the API by an authorized user, and by a signal by the user who started it', async () => {
    const polite = await plan('guest-end-task', { input: { vmid: 121, upid } })
    expect(polite).toMatchObject({ blockedBy: [], missing: [] })
    expect(polite.steps[0]?.act).toMatchObject({
      method: 'POST',
      path: '/nodes/pve1/vzdump',
      parameters: { stop: '1' },
    })
    const permissions = { '/': { 'VM.Audit': 1, 'VM.Backup': 1 } }
    const own = await plan('guest-end-task', { input: { vmid: 121, upid }, rights: permissions })
    expect(own.missing).toEqual([])
    expect(own.steps[0]?.act).toMatchObject({ method: 'DELETE' })
    const others = await plan('guest-end-task', { input: { vmid: 121, upid }, rights: permissions, user: 'op@pve' })
    expect(others.missing).toEqual(['/nodes/pve1 Sys.Modify'])
  })
})

describe('containers', () => {
  const at = (status: string, lock: string): RecordedMoment => ({
    resources: 'lxc-resources',
    series: /^lxc-(resources|config)$/,
    node: 'pve8',
    inferred: [{ ...resourceRowFromStatus(status), lock }],
    at: responseTimeOf(recordingOf(status)),
  })
  const of = (status: string, vmid: number, more: PlanOverrides & { lock?: string } = {}) => {
    const { lock = 'backup', ...rest } = more
    return planFromRecording(standing(at(status, lock)), {
      runbook: 'guest-clear-lock',
      input: { vmid },
      vmid: String(vmid),
      answers: [status],
      ha: [],
      ...rest,
      inferred: {
        nodeTasks: [],
        lxcConfig: { hostname: 'ct', lock, digest: 'd1' },
        lxcPending: pendingRowsOf({ hostname: 'ct', lock, digest: 'd1' }),
        ...rest.inferred,
      },
    })
  }

  test('are unlocked in a shell of their node: PVE refused every call', async () => {
    expect(recordingOf('lxc-unlock-ticket-skiplock').status).toBe(400)
    const plan = await of('lxc-lock-running-current', 851)
    expect(plan).toMatchObject({ blockedBy: [], needsRoot: false })
    expect(plan.steps[0]?.act).toEqual({ kind: 'shell', node: 'pve8', command: 'pct unlock 851', by: 'hand' })
  })

  test('that are mounted are unmounted, which takes the lock away', async () => {
    const current = { ...Object(dataOf('lxcStatus', recordingOf('lxc-lock-stopped-current'))), lock: 'mounted' }
    const plan = await of('lxc-lock-stopped-current', 853, { lock: 'mounted', inferred: { lxcStatus: current } })
    expect(plan.blockedBy).toEqual([])
    expect(plan.steps[0]?.act).toEqual({ kind: 'shell', node: 'pve8', command: 'pct unmount 853', by: 'hand' })
  })

  test('with a lock are not restarted: PVE shut one down and could not start it', async () => {
    expect(recordedTaskResult('lxc-lock-running-reboot')).toMatch(/startup for container '851' failed/)
    const more = { runbook: 'guest-power', input: { vmid: 851, action: 'reboot' } }
    expect((await of('lxc-lock-running-current', 851, more)).blockedBy).toEqual(['lock', 'restart'])
  })
})
