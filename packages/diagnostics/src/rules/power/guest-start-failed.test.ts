import { expect, test } from 'vitest'
import {
  config,
  findingsOf,
  guest,
  keyedTestReadings,
  now,
  paramsOf,
  testReading,
  subjectsOf,
  task,
} from '../../testing/inputs.ts'
import { guestStartFailed } from './guest-start-failed.ts'

const failed = task({ subject: '101', state: 'failed', exit: 'start failed: org.qemu…', startedAt: now - 600 })
const off = testReading([guest(101, { state: 'stopped' })])

test('accepts a failure that was followed by a successful start', () => {
  const later = task({ subject: '101', startedAt: now - 60 })
  expect(subjectsOf(guestStartFailed, { tasks: testReading([failed, later]), guests: off })).toEqual([])
})

test('ignores starts of running guests and on the wrong node, and guests that were stopped since', () => {
  const tries = ['VM 101 already running', "Configuration file 'nodes/birch/qemu-server/101.conf' does not exist"]
  for (const exit of tries)
    expect(subjectsOf(guestStartFailed, { tasks: testReading([{ ...failed, exit }]), guests: off }), exit).toEqual([])
  const stopped = task({ type: 'qmshutdown', subject: '101', startedAt: now - 60 })
  expect(subjectsOf(guestStartFailed, { tasks: testReading([failed, stopped]), guests: off })).toEqual([])
})

test('reports a guest whose last start failed and that is off', () => {
  expect(subjectsOf(guestStartFailed, { tasks: testReading([failed]), guests: off })).toEqual(['guest/101'])
  expect(paramsOf(guestStartFailed, { tasks: testReading([failed]), guests: off })).toMatchObject({
    error: 'start failed: org.qemu…',
  })
})

test('ignores running guests, templates, old failures and cancelled starts', () => {
  expect(subjectsOf(guestStartFailed, { tasks: testReading([failed]), guests: testReading([guest(101)]) })).toEqual([])
  expect(
    subjectsOf(guestStartFailed, {
      tasks: testReading([failed]),
      guests: testReading([guest(101, { state: 'stopped', template: true })]),
    }),
  ).toEqual([])
  expect(
    subjectsOf(guestStartFailed, { tasks: testReading([{ ...failed, startedAt: now - 100 * 3600 }]), guests: off }),
  ).toEqual([])
  expect(
    subjectsOf(guestStartFailed, { tasks: testReading([{ ...failed, exit: 'received interrupt' }]), guests: off }),
  ).toEqual([])
})

test('shows a dash for a task without a final message', () => {
  expect(paramsOf(guestStartFailed, { tasks: testReading([{ ...failed, exit: null }]), guests: off })).toMatchObject({
    error: '–',
  })
})

test('includes the problem of a disabled storage only if that is the cause', () => {
  const includedAfter = (exit: string) =>
    findingsOf(guestStartFailed, {
      tasks: testReading([{ ...failed, exit }]),
      guests: off,
      guestConfigs: keyedTestReadings({ 101: config({ scsi0: 'ssd:vm-101-disk-0' }) }),
    })[0]?.includes
  expect(includedAfter("storage 'ssd' is disabled")).toContain('storage-disabled-in-use:storage/ssd')
  expect(includedAfter('VM is locked (backup)')).not.toContain('storage-disabled-in-use:storage/ssd')
})
