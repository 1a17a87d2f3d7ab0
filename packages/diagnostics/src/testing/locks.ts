import type { RuleInput } from '../engine/rule-input.ts'
import { guest, node, now, read, task } from './inputs.ts'

/** The `observed` input for guest 101 with a lock that has been there for this many seconds. */
export const lockSince = (seconds: number, word: string): RuleInput['observed'] =>
  read({
    lockSince: new Map([[`101:${word}`, now - seconds]]),
    nodeOfflineSince: new Map(),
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
  guests: read([guest(101, { lock: word })]),
  nodes: read(nodes),
  tasks: read(tasks),
  observed: lockSince(seconds, word ?? ''),
})
/** A running backup of many guests, with overrides. */
export const running = (more: Partial<ReturnType<typeof task>> = {}) =>
  task({ state: 'running', endedAt: null, exit: null, type: 'vzdump', subject: '', ...more })
