import type { TaskRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { startsFailingSince } from './failing-since.ts'

const start = (startedAt: number, state: TaskRow['state'], subject = '103') =>
  ({ subject, type: 'qmstart', startedAt, endedAt: startedAt + 1, state }) as TaskRow

test('a guest fails to start since the first failure after the last start that worked', () => {
  const tasks = [start(50, 'failed'), start(40, 'failed'), start(30, 'ok'), start(20, 'failed')]
  expect(startsFailingSince(tasks, '103')).toBe(40)
  expect(startsFailingSince([start(60, 'ok'), ...tasks], '103')).toBeNull()
  expect(startsFailingSince([start(60, 'failed', '104'), start(70, 'failed')], '103')).toBe(70)
  expect(startsFailingSince([start(60, 'unknown'), start(70, 'running'), ...tasks], '103')).toBe(40)
  expect(startsFailingSince([], '103')).toBeNull()
})
