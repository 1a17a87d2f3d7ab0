import type { TaskRow } from '@steward/contracts'
import type { Anonymizer } from './anonymizer.ts'
import type { WorldEntry } from './guests.ts'

/** The error message fragments that identify a kind of failure. The rest of a message may contain private names. */
const reasons = [
  'OK',
  'unexpected status',
  'received interrupt',
  'interrupted by signal',
  'aborted',
  'job errors',
  'got timeout',
  'No space left on device',
  'already running',
  'not running',
  'no quorum',
  'start failed',
  'exit code 100',
  'connection timed out',
  'Permission denied',
]

const exitOf = (text: string) =>
  /^WARNINGS: \d{1,5}$/.exec(text)?.[0] ?? reasons.find((reason) => text.includes(reason)) ?? 'failed'

/** The remaining time of a running task that nothing blocks. */
const oftenLeft = 600

export function anonymizeTask(task: TaskRow, { names, now }: { names: Anonymizer; now: number }): WorldEntry {
  const { type, subject, startedAt, endedAt, exit } = task
  const waits = /^(qm|vz)(shutdown|reboot)$/.test(type)
  return {
    node: names.name('node', task.node),
    type: /^[a-z][a-z_-]{2,24}$/.test(type) ? type : 'task',
    id:
      /^\d{0,9}$/.test(subject) || /^(networking|pve[a-z-]{1,12}|corosync)$/.test(subject)
        ? subject
        : names.name('file', subject),
    user: names.name('user', task.user),
    age: Math.max(0, now - startedAt),
    ...(endedAt === null
      ? { holdsLock: waits, ...(!waits && { remaining: oftenLeft }) }
      : { duration: Math.max(0, endedAt - startedAt), status: exitOf(exit ?? 'failed') }),
  }
}
