import { matchJournalMessage } from '@steward/causes'
import type { JournalEvent, JournalMessage } from '@steward/diagnostics'
import { type NodeClock, parseJournalLine } from '../node-log/lines.ts'

const maxLength = 600
const eventsPerCause = 20
const maxTimes = 20
export const eventsKeptSec = 86_400

/**
 * Any local process can choose its name, but not the process ID that follows it: the kernel has none, and systemd has 1.
 * A name such as "kernel: …" pushes that ID into the text. `program` is empty for such lines.
 */
export function toMessage(line: string, clock: NodeClock): JournalMessage | null {
  const { at, source, text: whole } = parseJournalLine(line, clock)
  if (at === null) return null
  const [, program = '', pid] = /^([\w.-]+)(?:\[(\d+)\])?$/.exec(source) ?? []
  const hasRightPid =
    program === 'kernel' ? pid === undefined : /^systemd(?:-shutdown)?$/.test(program) ? pid === '1' : pid !== undefined
  const isGenuine = hasRightPid && !/\[\d+\]: /.test(line.slice(line.indexOf(': ') + 2))
  const text = (whole.split('\n')[0] ?? '').trim().slice(0, maxLength)
  return isGenuine ? { at, program, text } : { at, program: '', text: `${source}: ${text}`.slice(0, maxLength) }
}

const identifying = ['vmid', 'device', 'interface', 'server', 'host', 'link', 'controller', 'pool']
const keyOf = ({ cause, values }: Pick<JournalEvent, 'cause' | 'values'>): string =>
  [cause, ...identifying.map((name) => values[name])].join(' ')

/** Adds the faults in these messages. Messages that were added before change nothing, so readings may overlap. */
export function addEvents(
  held: readonly JournalEvent[],
  messages: readonly JournalMessage[],
  now: number,
): JournalEvent[] {
  const events = new Map(held.map((event) => [keyOf(event), event]))
  for (const message of messages) {
    const { at, program, text } = message
    const server = program === 'kernel' ? /^nfs: server (\S+) OK$/.exec(text)?.[1] : undefined
    if (server !== undefined) events.delete(keyOf({ cause: 'nfs-not-responding', values: { server } }))
    const found = matchJournalMessage(program, text)
    if (!found) continue
    const fault = { cause: found.definition.id, values: found.context.values }
    const { times = [], at: lastAt = 0 } = events.get(keyOf(fault)) ?? {}
    const isNew = at >= (times.at(-1) ?? 0) + 60
    if (at > lastAt)
      events.set(keyOf(fault), { ...message, ...fault, times: isNew ? [...times, at].slice(-maxTimes) : times })
  }
  const recent = [...events.values()].filter(({ at }) => now - at < eventsKeptSec).toSorted((a, b) => b.at - a.at)
  return [...Map.groupBy(recent, ({ cause }) => cause).values()].flatMap((same) => same.slice(0, eventsPerCause))
}

/** Adds the receipts of the runbook `network-offloading-off`, which only root can cause. */
export function addOffloadingReceipts(
  held: ReadonlyMap<string, number> | undefined,
  messages: readonly JournalMessage[],
): Map<string, number> {
  const times = new Map(held)
  for (const { at, program, text } of messages) {
    const card = program === 'systemd' && /^Started steward-done-offloading-([\w-]+)\.service/.exec(text)?.[1]
    if (card) times.set(card, Math.max(at, times.get(card) ?? 0))
  }
  return times
}
