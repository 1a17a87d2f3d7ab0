import { describe, expect, test } from 'vitest'
import {
  plannedActionsOf,
  administratorPermissions,
  configured,
  recordedTaskResult,
  planFromRecording,
  version,
  type PlanOverrides,
} from './testing/plan.ts'
import { recordingOf, responseTimeOf } from './testing/recordings.ts'
import type { StuckQuery } from './testing/stuck.ts'
import {
  createReplayObserver,
  resourceRowFromStatus,
  type ClusterObservation,
  type RecordedMoment,
} from './testing/world.ts'

/** Plans changes at recorded moments, and compares them with what PVE actually did. */

describe('a shutdown that the guest ignores', () => {
  const waiting: RecordedMoment = {
    resources: 'single-cluster-resources',
    series: /^(single-(?!cluster-tasks)|stuck-shutdown-(vm-pending|cluster-tasks$))/,
    node: 'pve1',
    inferred: [resourceRowFromStatus('stuck-shutdown-vm-status')],
    at: responseTimeOf(recordingOf('stuck-shutdown-vm-status')) + 40,
  }
  const rescue = (more: Partial<Parameters<typeof planFromRecording>[1]> = {}) =>
    planFromRecording(createReplayObserver().look(waiting), {
      runbook: 'guest-rescue',
      input: { vmid: 104, after: 'off' },
      vmid: '104',
      answers: ['stuck-shutdown-node-tasks-active', 'stuck-shutdown-vm-status', 'stuck-shutdown-vm-pending'],
      ha: [],
      ...more,
      // The configuration is the recorded list of pending values, the version that of all recordings.
      inferred: { qemuConfig: { name: 'stuck01', memory: '32' }, nodeVersion: version, ...more.inferred },
    })

  test('started by the same user: one call overrules it, as in the recording', async () => {
    const plan = await rescue()
    expect(plan.blockedBy).toEqual([])
    expect(plan.lines).toEqual(expect.arrayContaining(['ok task', 'ok way', 'ok own', 'ok answers']))
    expect(plan.missing).toEqual([])
    expect(plan.steps[1]?.act).toMatchObject({
      method: 'POST',
      path: '/nodes/pve1/qemu/104/status/stop',
      parameters: { 'overrule-shutdown': '1' },
    })
    expect(recordedTaskResult('stop-overrule-shutdown')).toBe('OK')
  })

  test('started by another user: Sys.Modify on the node is missing, without which PVE ignored the request and failed', async () => {
    const op = { '/vms/104': { 'VM.PowerMgmt': 1, 'VM.Audit': 1 }, '/nodes/pve1': { 'Sys.Audit': 1 } }
    const plan = await rescue({ user: 'op@pve', rights: op })
    expect(plan.missing).toEqual(['/nodes/pve1 Sys.Modify'])
    expect(plan.lines).not.toContain('ok own')
    expect(recordedTaskResult('stop-overrule-shutdown-other-user')).toMatch(/got timeout/)
  })

  test('on a release before 8.2: two calls, the waiting task first', async () => {
    const plan = await rescue({ inferred: { nodeVersion: { ...version, version: '8.1.4', release: '8.1' } } })
    expect(plannedActionsOf(plan)).toMatchObject([
      ['look-again', { kind: 'look' }],
      ['end-task', { method: 'DELETE', path: expect.stringMatching(/^\/nodes\/pve1\/tasks\/UPID.*qmshutdown/) }],
      ['stop', { path: '/nodes/pve1/qemu/104/status/stop', parameters: {} }],
      ['stays-off', { kind: 'look' }],
    ])
  })

  test.each(['stop', 'shutdown', 'reset', 'reboot'] as const)('a plain %s is sent to the rescue', async (action) => {
    const plan = await rescue({ runbook: 'guest-power', input: { vmid: 104, action } })
    expect(plan.blockedBy).toEqual(['task'])
    expect(plan.checks.find(({ id }) => id === 'task')?.says.key).toBe('power.shutdown-waits')
  })
})

describe('a cluster without quorum', () => {
  const minority = () => {
    const world = createReplayObserver()
    world.look({ resources: 'cl-minority-from-pve2-resources', series: /^cl-minority-from-pve2-/, node: 'pve2' })
    return world.look({
      resources: 'cl-minority2-from-pve2-resources',
      series: /^cl-minority2-from-pve2-/,
      node: 'pve2',
    })
  }
  const of = (runbook: string, vmid: number, status: 'running' | 'stopped', more: PlanOverrides = {}) =>
    planFromRecording(minority(), {
      runbook,
      input: { vmid },
      vmid: String(vmid),
      answers: ['noquorum-get-nodes-pve2-qemu-202-config'],
      ...more,
      inferred: {
        nodeTasks: [],
        qemuPending: [],
        qemuStatus: { vmid, status, qmpstatus: status, 'running-qemu': '10.0.13', ha: { managed: 0 } },
        storageContent: [],
        ...more.inferred,
      },
    })

  test('a delete is refused: PVE accepted it, destroyed the disks and failed', async () => {
    expect(recordingOf('noquorum-vm-delete').status).toBe(200)
    expect(JSON.stringify(recordingOf('noquorum-vm-delete-tasklog').body)).toContain('Permission denied')
    const plan = await of('guest-delete', 202, 'stopped')
    expect(plan.blockedBy).toEqual(['quorum'])
    expect(plan.steps).toEqual([])
  })

  test('a start is refused, and a shutdown and a stop are not: they worked', async () => {
    expect(recordingOf('noquorum-vm-start').reason).toContain('no quorum')
    expect((await of('guest-power', 202, 'stopped', { input: { vmid: 202, action: 'start' } })).blockedBy).toEqual([
      'quorum',
    ])
    const config = { inferred: configured({ name: 'c', memory: '32' }) }
    for (const action of ['shutdown', 'stop'] as const) {
      const plan = await of('guest-power', 200, 'running', { ...config, input: { vmid: 200, action } })
      expect(plan.blockedBy, action).toEqual([])
      expect(JSON.stringify(recordingOf(`noquorum-vm-${action}-tasklog`).body)).toContain('TASK OK')
    }
  })
})

describe('a guest under HA', () => {
  const at = (step: string): RecordedMoment => ({
    resources: `${step}-resources`,
    series: /^ha-.*-(cluster-status|status-current|ha-resources|cluster-tasks|resources)$/,
    node: 'pve5',
  })
  const look = (...steps: string[]): ClusterObservation => {
    const world = createReplayObserver()
    return steps.map((step) => world.look(at(step))).at(-1) ?? world.look(at('ha-before'))
  }
  const of = (
    from: ClusterObservation,
    vmid: number,
    options: Omit<PlanOverrides, 'vmid'> & Pick<StuckQuery, 'answers'>,
  ) =>
    planFromRecording(from, {
      runbook: 'guest-power',
      input: { vmid, action: 'shutdown' },
      ...options,
      vmid: String(vmid),
      inferred: {
        nodeTasks: [],
        ...configured({ name: 'ha', memory: '32' }),
        nodeVersion: version,
        ...options.inferred,
      },
    })
  const managed = (vmid: number, state: string) => ({
    qemuStatus: { vmid, status: 'running', qmpstatus: 'running', 'running-qemu': '10.0.13', ha: { managed: 1, state } },
  })

  test('is shut down through HA, and the plan says that this ends in a stop', async () => {
    const plan = await of(look('ha-add-first-w4'), 510, { answers: [], inferred: managed(510, 'started') })
    expect(plan.blockedBy).toEqual([])
    expect(plan.lines).toContain('ok ha')
    expect(plan.impact).toMatchObject({ data: 'unsaved-work', says: { key: 'power.ha-shutdown-forces' } })
  })

  test('that ignores the shutdown: two calls, and no overruling, which PVE refuses for HA', async () => {
    const waiting = look('ha-shutdown-dead-w0', 'ha-shutdown-dead-during')
    const plan = await planFromRecording(waiting, {
      runbook: 'guest-rescue',
      input: { vmid: 512, after: 'off' },
      vmid: '512',
      answers: ['ha-shutdown-dead-tasks-active'],
      inferred: { ...configured({ name: 'ha', memory: '32' }), ...managed(512, 'request_stop'), nodeVersion: version },
    })
    expect(plan.blockedBy).toEqual([])
    expect(plan.steps.map(({ id }) => id)).toEqual(['look-again', 'end-task', 'stop', 'stays-off'])
    expect(plan.checks.find(({ id }) => id === 'way')?.says.key).toBe('rescue.by-ha')
  })

  test('in the error state only accepts clearing that state, which needs Sys.Console', async () => {
    const failed = look('ha-error-after-commands-w0')
    const answers = ['ha-error-current']
    const input = { vmid: 513, action: 'start' }
    expect((await of(failed, 513, { answers, input })).blockedBy).toEqual(['ha'])
    const { 'Sys.Console': _, ...rest } = administratorPermissions['/']
    const permissions = { '/': rest }
    const clear = { runbook: 'ha-clear-error', input: { vmid: 513, wanted: 'started' }, answers }
    const plan = await of(failed, 513, clear)
    expect(plan).toMatchObject({ blockedBy: [], missing: [] })
    expect(plannedActionsOf(plan)).toMatchObject([
      ['disable', { method: 'PUT', path: '/cluster/ha/resources/vm%3A513', parameters: { state: 'disabled' } }],
      ['wanted', { method: 'PUT', parameters: { state: 'started' } }],
    ])
    expect((await of(failed, 513, { ...clear, rights: permissions })).missing).toEqual(['/ Sys.Console'])
    // The recorded result, two seconds after the service was disabled.
    const hasError = (name: string) => JSON.stringify(recordingOf(name).body).includes('"hastate":"error"')
    expect(['ha-error-after-commands-w0-resources', 'ha-error-disabled-w1-resources'].map(hasError)).toEqual([
      true,
      false,
    ])
  })
})

describe('a guest that was stopped by a full storage', () => {
  /** Neither the cluster's status nor configurations were recorded in this story. The guests were created like this. */
  const disk = (vmid: number) => ({ name: 'full', scsi0: `small:${vmid}/vm-${vmid}-disk-0.qcow2,size=64M` })
  const of = (step: string, vmid: number, action: string) =>
    planFromRecording(
      createReplayObserver().look({
        resources: `io-error${step}-resources`,
        series: new RegExp(`^io-error${step}-(resources|storage-list)$`),
        node: 'pve8',
        configs: { [vmid]: disk(vmid) },
      }),
      {
        runbook: 'guest-power',
        input: { vmid, action },
        vmid: String(vmid),
        answers: [`io-error${step}-current`],
        inferred: { nodeTasks: [], ...configured(disk(vmid)) },
      },
    )

  test('ignores a shutdown, would lose data in a reset, and may be stopped', async () => {
    expect(recordedTaskResult('io-error-reboot')).toMatch(/got timeout/)
    for (const action of ['shutdown', 'reboot', 'reset', 'pause', 'start'])
      expect((await of('', 800, action)).blockedBy, action).toEqual(['state'])
    expect((await of('', 800, 'stop')).blockedBy).toEqual([])
  })

  test('is resumed once space was freed; before that, the plan warns that it would pause again', async () => {
    expect((await of('', 800, 'resume')).lines).toContain('warning storage')
    const freed = await of('-freed-not-resumed', 810, 'resume')
    expect(freed.blockedBy).toEqual([])
    expect(freed.lines).not.toContain('warning storage')
  })
})
