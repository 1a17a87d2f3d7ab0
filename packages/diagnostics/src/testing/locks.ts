import type { RuleInput } from '../engine/rule-input.ts'
import { guest, node, now, testReading, task } from './inputs.ts'

/** The `observed` input for guest 101 with a lock that has been there for this many seconds. */
export const observedLock = (seconds: number, word: string): RuleInput['observed'] =>
  testReading({
    lockSince: new Map([[`101:${word}`, now - seconds]]),
    stateSince: new Map(),
    wentOff: new Set(),
    storageUsed: new Map(),
  })
export const lockInputs = (
  word: string | null,
  seconds: number,
  tasks: ReturnType<typeof task>[] = [],
  nodes = [node('alder')],
) => ({
  guests: testReading([guest(101, { lock: word })]),
  nodes: testReading(nodes),
  tasks: testReading(tasks),
  observed: observedLock(seconds, word ?? ''),
})
/** A running backup of many guests, with overrides. */
export const runningBackupTask = (more: Partial<ReturnType<typeof task>> = {}) =>
  task({ state: 'running', endedAt: null, exit: null, type: 'vzdump', subject: '', ...more })
