import { expect, test } from 'vitest'
import {
  config,
  findingsOf,
  keyedTestReadings,
  now,
  paramsOf,
  testReading,
  subjectsOf,
  task,
} from '../../testing/inputs.ts'
import { taskFailedRepeatedly } from './task-failed-repeatedly.ts'

const failed = (hoursAgo: number, more = {}) =>
  task({ id: `UPID:${hoursAgo}`, startedAt: now - hoursAgo * 3600, state: 'failed', exit: 'no such disk', ...more })
const found = (...tasks: ReturnType<typeof task>[]) => subjectsOf(taskFailedRepeatedly, { tasks: testReading(tasks) })

test('reports a task from a certain number of failures in a certain time', () => {
  expect(found(failed(1), failed(2))).toEqual([])
  expect(found(failed(1), failed(2), failed(24))).toEqual(['guest/100/qmstart'])
  expect(found(failed(1), failed(2), failed(25))).toEqual([])
  expect(paramsOf(taskFailedRepeatedly, { tasks: testReading([failed(1), failed(2), failed(3)]) })).toMatchObject({
    type: 'qmstart',
    about: '100',
    node: 'alder',
    count: 3,
    error: 'no such disk',
  })
})

test('accepts a task that has succeeded since', () => {
  expect(found(task({ startedAt: now - 60 }), failed(1), failed(2), failed(3))).toEqual([])
})

test('ignores cancelled tasks and consoles, and counts other guests and types separately', () => {
  expect(found(...[1, 2, 3].map((hours) => failed(hours, { exit: 'received interrupt' })))).toEqual([])
  expect(found(...[1, 2, 3].map((hours) => failed(hours, { type: 'vncproxy' })))).toEqual([])
  expect(found(...[1, 2, 3].map((hours) => failed(hours, { subject: String(hours) })))).toEqual([])
  expect(found(failed(1), failed(2), failed(3, { type: 'qmstop' }))).toEqual([])
})

test('assigns tasks without a guest to their node', () => {
  const update = { type: 'aptupdate', subject: '' }
  expect(found(failed(1, update), failed(2, update), failed(3, update))).toEqual(['node/alder/aptupdate'])
  expect(found(failed(1, update), failed(2, update), failed(3, { ...update, node: 'birch' }))).toEqual([])
})

test('counts failures without a message, but not unknown results', () => {
  expect(found(...[1, 2, 3].map((hours) => failed(hours, { exit: null })))).toHaveLength(1)
  expect(found(...[1, 2, 3].map((hours) => failed(hours, { state: 'unknown' })))).toEqual([])
})

test.each<[Record<string, string>, number]>([
  [{ scsi0: 'dir:100/vm-100-disk-0.raw' }, 1],
  [{ scsi0: 'dir:100/vm-100-disk-0.qcow2', ide2: 'dir:iso/a.iso,media=cdrom', unused0: 'dir:100/a.raw' }, 0],
  [{ scsi0: 'btrfs:100/vm-100-disk-0.raw' }, 0],
  [{ scsi0: 'btrfs:100/vm-100-disk-0.raw', tpmstate0: 'dir:100/vm-100-disk-1.raw' }, 1],
  [{ scsi0: '/dev/sdb' }, 1],
  [{ scsi0: 'unknown:vm-100-disk-0' }, 1],
])('snapshots were not supported, and the disks are now %j: %i problems', (disks, count) => {
  const snapshot = { type: 'qmsnapshot', exit: 'snapshot feature is not available' }
  const subjects = subjectsOf(taskFailedRepeatedly, {
    tasks: testReading([1, 2, 3].map((hours) => failed(hours, snapshot))),
    guestConfigs: keyedTestReadings({ 100: config(disks) }),
    storages: testReading([]),
    storageConfig: { ...testReading(['dir', 'btrfs'].map((type) => ({ storage: type, type }))), readAt: 1 },
  })
  expect(subjects).toHaveLength(count)
})

test.each([
  ['qmigrate', 'Migration'],
  ['vzdelsnapshot', 'Snapshot removal'],
  ['qmnew', undefined],
])('calls the task %s "%s"', (type, name) => {
  const tasks = testReading([1, 2, 3].map((hours) => failed(hours, { type })))
  expect(paramsOf(taskFailedRepeatedly, { tasks })['operation']).toBe(name)
})

test('a problem that a disk move has ended does not return while the configuration is read again', () => {
  const tasks = testReading(
    [1, 2, 3].map((hours) => failed(hours, { type: 'qmsnapshot', exit: 'snapshot feature is not available' })),
  )
  const isUnsure = (guestConfigs: Record<string, ReturnType<typeof config>>) =>
    findingsOf(taskFailedRepeatedly, { tasks, guestConfigs: keyedTestReadings(guestConfigs) }).map(
      ({ unsure = false }) => unsure,
    )
  expect(isUnsure({})).toEqual([true])
  expect(isUnsure({ 100: config({ scsi0: '/dev/sdb' }) })).toEqual([false])
})

test.each([
  ['qmsnapshot', []],
  ['qmrestore', ['guest/100/qmrestore']],
])('failures of %s for a guest that does not exist give %j', (type, subjects) => {
  const tasks = testReading([1, 2, 3].map((hoursAgo) => failed(hoursAgo, { type })))
  expect(subjectsOf(taskFailedRepeatedly, { tasks, guests: testReading([]) })).toEqual(subjects)
})
