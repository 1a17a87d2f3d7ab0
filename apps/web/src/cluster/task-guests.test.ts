import type { TaskRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { guestNames, nameInTask } from './task-guests.ts'

const task = (type: string, startedAt: number, state: TaskRow['state'] = 'ok'): TaskRow => ({
  id: `UPID:${type}:${startedAt}`,
  node: 'alder',
  type,
  subject: '106',
  user: 'root@pam',
  token: null,
  startedAt,
  endedAt: startedAt + 1,
  state,
  exit: 'OK',
  unconfirmed: false,
})

test('a task of a removed guest does not bear the name of the one that has its VMID now', () => {
  const [start, remove, create] = [task('qmstart', 10), task('qmdestroy', 20), task('qmcreate', 30)]
  const names = guestNames([guestRow(106, { name: 'imported' })], [create, remove, start])
  expect([start, remove, create].map((other) => nameInTask(other, names))).toEqual([undefined, undefined, 'imported'])
})

test('a removal that failed has removed nothing', () => {
  const names = guestNames([guestRow(106, { name: 'wiki' })], [task('qmdestroy', 20, 'failed')])
  expect(nameInTask(task('qmstart', 10), names)).toBe('wiki')
})
