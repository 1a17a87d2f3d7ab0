import { describe, expect, test } from 'vitest'
import { withSafetyChecks } from '../engine/safety-guards.ts'
import { outputLookupFor } from '../engine/record.ts'
import type { GuestNow, LiveTask, PveReader } from '../pve-reader.ts'
import { readerWith, type ReaderOverrides } from '../reader/testing.ts'
import type { Step } from '../step.ts'
import { restoreStep } from './backup/restore.ts'
import { guestDelete } from './delete.ts'
import { guestForceStop } from './power/force-stop.ts'
import { powerStep } from './power/step.ts'
import { guestExistsCheck } from '../shared/guest/checks.ts'
import { guest } from './testing/guest.ts'

const waiting: LiveTask = { upid: 'UPID:one', type: 'qmshutdown', id: '101', user: 'lena@pve', startedAt: 1 }

function lookAt(now: GuestNow | null, tasks: readonly LiveTask[] = [waiting]): PveReader {
  const pve: ReaderOverrides = {
    guest: { find: async () => now },
    node: { activeTasks: async () => tasks },
    cluster: { quorate: async () => true },
  }
  return readerWith(pve)
}

test('a process that a backup has started does not count as a running guest', () => {
  const readings = { quorate: true, self: false, stuck: null }
  const said = (now: GuestNow) => guestExistsCheck({ ...readings, guest: now }).says.key
  expect(said(guest)).toBe('check.guest-running')
  expect(said({ ...guest, qmp: 'prelaunch', lock: 'backup' })).toBe('check.guest-process-only')
  expect(said({ ...guest, status: 'stopped', qmp: 'stopped' })).toBe('check.guest-off')
})

const stepOf = (steps: readonly Step[], id: string): Step => {
  const step = steps.find((candidate) => candidate.id === id)
  if (!step) throw new Error(`no step ${id}`)
  return step
}

const forceStopStep = (overrule: boolean, id: string) => {
  const readings = {
    guest,
    quorate: true,
    self: false,
    stuck: null,
    waiting,
    others: [],
    own: true,
    overrule,
    agentOn: false,
  }
  return stepOf(guestForceStop.steps({ vmid: 101, after: 'off' }, readings, outputLookupFor({ steps: [] })), id)
}

describe.each([
  [true, 'overrule'],
  [false, 'stop'],
])('forcing a hung guest off (one call: %s)', (overrule, id) => {
  const step = forceStopStep(overrule, id)

  test('happens while it still hangs as it did in the plan', async () => {
    expect(await step.guard?.(lookAt({ ...guest, uptime: 5600 }))).toBeNull()
  })

  test('does not happen if the guest was started again while the run waited', async () => {
    expect(await step.guard?.(lookAt({ ...guest, uptime: 90 }))).toMatchObject({ key: 'rescue.started-anew' })
  })

  test('does not happen if the guest has moved or was removed', async () => {
    expect(await step.guard?.(lookAt({ ...guest, node: 'beech' }))).toMatchObject({ key: 'power.moved' })
    expect(await step.guard?.(lookAt(null))).toMatchObject({ key: 'power.gone' })
  })
})

test('one call does not end a later attempt by another user', async () => {
  const later = { ...waiting, upid: 'UPID:two', user: 'mia@pve' }
  expect(await forceStopStep(true, 'overrule').guard?.(lookAt(guest, [later]))).toMatchObject({
    key: 'rescue.other-task',
  })
})

test('a VMID that belongs to another guest by now is not deleted', async () => {
  const off = { ...guest, status: 'stopped', qmp: null, uptime: 0 }
  const readings = { guest: off, quorate: true, self: false, stuck: null, strayDisks: [] }
  const step = stepOf(guestDelete.steps({ vmid: 101 }, readings, outputLookupFor({ steps: [] })), 'destroy')
  expect(await step.guard?.(lookAt(off))).toBeNull()
  expect(await step.guard?.(lookAt({ ...off, name: 'database' }))).toMatchObject({ key: 'delete.changed' })
})

test('a failed hibernation leaves a lock, so the run never reports that nothing has changed', () => {
  expect(powerStep('hibernate', guest).atomic).toBe(false)
  expect(powerStep('start', guest).atomic).toBe(true)
})

test('a restored guest is not removed while another guest uses its disk, or without quorum', async () => {
  const step = restoreStep(guest, 'nas:backup/vzdump-qemu-101-2026_12_01-00_00_00.vma.zst', { contents: null })
  const undo = withSafetyChecks([step], {})[0]?.undo
  const pve = (users: number[], quorate = true) =>
    readerWith(lookAt(guest), {
      self: { vmid: null, node: null },
      cluster: { quorate: async () => quorate },
      guest: {
        config: async () => ({ digest: 'd1', pending: {}, values: { scsi0: 'nas:101/vm-101-disk-0.qcow2,size=8G' } }),
      },
      storage: { usersOf: async () => users, unreadGuests: async () => [] },
    })
  const guard = async (users: number[], quorate = true) =>
    typeof undo === 'object' && 'act' in undo ? undo.guard?.(pve(users, quorate)) : 'there is no way back'
  expect(await guard([101, 102])).toMatchObject({ key: 'storage.in-use', params: { vmids: '102' } })
  expect(await guard([101])).toBeNull()
  expect(await guard([101], false)).toMatchObject({ key: 'delete.no-quorum' })
})
