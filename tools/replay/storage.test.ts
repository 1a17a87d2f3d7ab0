import { describe, expect, test } from 'vitest'
import { findingSummary, confirmedFindings } from './testing/findings.ts'
import { diagnoseStuckFromRecordings } from './testing/stuck.ts'
import { createReplayObserver, type RecordedMoment } from './testing/world.ts'

/** Replays storages that hang or are full (docs/dev/pve-behaviour.md §8). */

const hanging = (step: string): RecordedMoment => ({
  resources: `dead-storage-${step}-resources`,
  // The answers about guests are those of the step. The node itself answers from a cache in all steps.
  series: new RegExp(`^dead-storage-(before|t\\d+|${step})-(?!current)`),
  node: 'pve9',
})

describe('a storage that hangs', () => {
  test('before: the only finding is a disabled agent', () => {
    expect(createReplayObserver().look(hanging('before')).findings.map(findingSummary)).toEqual([
      'notice guest-agent-off guest/900',
    ])
  })

  test('stalled metrics are reported while PVE still shows everything as running', () => {
    const world = createReplayObserver()
    for (const step of ['before', 't003', 't030']) {
      const { findings } = world.look(hanging(step))
      expect(findings.filter(({ severity }) => severity !== 'notice')).toEqual([])
    }
    // A minute without new metrics is enough for this finding.
    expect(world.look(hanging('t060')).findings.map(findingSummary)).toContain(
      'warning node-statistics-stalled node/pve9/statistics',
    )
    const { findings, clusterState } = world.look(hanging('t300'))
    expect(findings.map(findingSummary)).toContain('warning node-statistics-stalled node/pve9/statistics')
    expect(new Set([...clusterState.guests.values()].map((guest) => guest.unknown === 'statistics-stalled'))).toEqual(
      new Set([true]),
    )
    expect(findings.map(findingSummary).join()).not.toMatch(/storage-unavailable|guest-down|node-offline/)
  })

  test('five minutes later PVE forgets everything: one finding, even if the cluster status was never read', () => {
    const { findings, clusterState } = createReplayObserver().look(hanging('t345'))
    expect(findings.map(findingSummary)).toEqual(['warning node-statistics-unknown node/pve9/statistics'])
    expect(clusterState.nodes.get('pve9')).toMatchObject({ state: 'unknown', unknown: 'statistics-stalled' })
  })

  test('a start that waits for it is reported with its task and storage; one on another storage is unaffected', async () => {
    const world = createReplayObserver()
    for (const step of ['before', 't060']) world.look(hanging(step))
    const look = world.look(hanging('t300'))
    // The task list was recorded a minute later. The guests were created with these configurations.
    // The state of 901 could not be read, because the workers of the API are stuck. This node has no HA.
    const waiting = await diagnoseStuckFromRecordings(look, {
      vmid: '901',
      answers: ['dead-storage-tasks-active', 'dead-storage-t300-current-nas-off'],
      inferred: { qemuConfig: { name: 'nas-off', scsi0: 'nas:901/vm-901-disk-0.raw,size=8M' } },
      ha: [],
    })
    expect(waiting).toMatchObject({
      verdict: 'storage-hangs',
      params: { type: 'qmstart' },
      fix: 'free-hung-storage',
      missing: ['run-state'],
    })
    expect(waiting.stations.find(({ name }) => name === 'task')?.evidence).toMatch(/^UPID:pve9:.*:qmstart:901:/)
    const free = await diagnoseStuckFromRecordings(look, {
      vmid: '902',
      answers: ['dead-storage-tasks-active', 'dead-storage-t060-current-local'],
      inferred: { qemuConfig: { name: 'local', scsi0: 'local:902/vm-902-disk-0.qcow2,size=8M' } },
      ha: [],
    })
    expect(free.verdict).toBe('not-stuck')
  })

  test('when it answers again, nothing is left', () => {
    const world = createReplayObserver()
    for (const step of ['before', 't300', 't345']) world.look(hanging(step))
    for (const step of ['recovery-02', 'recovery-20'])
      expect(
        confirmedFindings(world.look(hanging(step)).findings).filter(({ severity }) => severity !== 'notice'),
      ).toEqual([])
  })
})

/**
 * Neither the cluster's status nor the configurations of 800 and 810 were recorded. The guests were created like this.
 */
const config = (vmid: number) => ({ name: 'full', scsi0: `small:${vmid}/vm-${vmid}-disk-0.qcow2,size=64M` })
const full = (step: string): RecordedMoment => ({
  resources: `io-error${step}-resources`,
  series: new RegExp(`^io-error${step}-(resources|storage-list)$`),
  node: 'pve8',
  configs: { 800: config(800), 810: config(810) },
})

describe('a guest whose storage is full', () => {
  test('the full storage is the finding, with the paused guest as its consequence', () => {
    const { findings } = createReplayObserver().look(full(''))
    expect(findings.filter(({ severity }) => severity === 'critical').map(findingSummary)).toEqual([
      'critical storage-filling storage/pve8/small',
      'critical guest-io-error guest/800, under storage-filling',
    ])
  })

  test('why: the storage is full; a shutdown may hang, and none was refused', async () => {
    const look = createReplayObserver().look(full(''))
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '800',
      answers: ['io-error-current'],
      inferred: { nodeTasks: [], qemuConfig: config(800) },
    })
    expect(reply).toMatchObject({
      verdict: 'storage-full',
      params: { storage: 'small' },
      fix: 'make-room-and-resume',
      forecast: { will: 'may-hang', why: 'io-error' },
    })
  })

  test('there is space again, but the guest was not resumed: the storage is no longer full, and the guest is still paused', async () => {
    const look = createReplayObserver().look(full('-freed-not-resumed'))
    expect(look.findings.filter(({ severity }) => severity === 'critical').map(findingSummary)).toEqual([
      'critical guest-io-error guest/810',
    ])
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '810',
      answers: ['io-error-freed-not-resumed-current'],
      inferred: { nodeTasks: [], qemuConfig: config(810) },
    })
    expect(reply).toMatchObject({ verdict: 'io-error', fix: 'make-room-and-resume' })
  })

  test('resumed: nothing is left', () => {
    const { findings } = createReplayObserver().look(full('-freed-resumed-11s'))
    expect(findings.filter(({ severity }) => severity !== 'notice')).toEqual([])
  })

  test('hibernating onto it leaves the lock "suspending" behind, without an owner', async () => {
    const world = createReplayObserver()
    const look = world.look({ resources: 'lxc-resources', series: /^lxc-resources$/, node: 'pve8' })
    expect(look.clusterState.guests.get('801')).toMatchObject({ state: 'running', lock: 'suspending' })
    const reply = await diagnoseStuckFromRecordings(look, {
      vmid: '801',
      answers: ['io-error-suspend-todisk-on-full-config', 'io-error-suspend-todisk-on-full-status'],
      // This node's tasks were only recorded at other times, but the hibernation had ended. The node has no cluster and
      // no HA.
      inferred: { nodeTasks: [] },
      ha: [],
    })
    expect(reply).toMatchObject({ verdict: 'left-over-lock', params: { lock: 'suspending' }, missing: [] })
  })
})
