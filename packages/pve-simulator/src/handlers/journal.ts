import { journalOf } from '../journal/entries.ts'
import type { JournalEntry } from '../journal/events.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { seededHex } from '../sim/random.ts'
import type { Node } from '../world/node.ts'

/** The node's current UTC offset in seconds. */
function offsetOf({ node, world }: ApiCall): number {
  const timeZone = node.description.timezone ?? 'Etc/UTC'
  const now = world.seconds()
  return secondsOf(new Date(now * 1000).toLocaleString('sv-SE', { timeZone })) - now
}

const secondsOf = (text: string): number =>
  Date.parse(`${text.replace(' ', 'T')}${text.includes(' ') ? 'Z' : ''}`) / 1000

function printed({ time, source, text }: JournalEntry, node: Node, offset: number): string {
  const [, day, month, , clock] = new Date((time + offset) * 1000).toUTCString().split(' ')
  return `${month} ${day} ${clock} ${node.name} ${source}: ${text}`
}

/**
 * Numbers the entries within each second as microseconds, so that a cursor stays valid when old entries are dropped.
 */
function microsecondsOf(entries: readonly JournalEntry[]): number[] {
  let first = 0
  return entries.map(({ time }, index) => {
    if (entries[first]?.time !== time) first = index
    return time * 1e6 + index - first
  })
}

/** Selects and prints journal entries as mini-journalreader does; see docs/dev/pve-behaviour.md §16.1. */
function journal(call: ApiCall): string[] {
  const { node } = call
  const entries = journalOf(call.world, node)
  const times = microsecondsOf(entries)
  const indexAt = (microseconds: number) => times.findLastIndex((time) => time < microseconds) + 1
  const cursorParam = (name: string) => {
    const digits = /;t=([0-9a-f]+)/.exec(call.needed(name))?.[1]
    return digits === undefined ? undefined : Number.parseInt(digits, 16)
  }
  const cursor = (index: number) => {
    const time = (times[Math.min(index, times.length - 1)] ?? 0).toString(16)
    return `s=${seededHex(node.seed, 32)};i=${time};t=${time}`
  }
  const [after, count] = [cursorParam('startcursor'), call.number('lastentries')]
  const end = indexAt(cursorParam('endcursor') ?? (call.number('until') ?? Infinity) * 1e6)
  const start = count
    ? Math.max(0, end - count)
    : indexAt(after === undefined ? (call.number('since') ?? 0) * 1e6 : after + 1)
  const offset = offsetOf(call)
  const lines = entries.slice(start, end).flatMap((entry, index) => {
    const line = printed(entry, node, offset)
    return index > 0 && entry.text.startsWith('Linux version') ? ['-- Reboot --', line] : [line]
  })
  if (lines.length > 0 && entries[end]?.text.startsWith('Linux version')) lines.push('-- Reboot --')
  return [cursor(after === undefined ? start : Math.max(0, start - 1)), ...lines, cursor(end)]
}

function syslog(call: ApiCall): Record<string, unknown>[] {
  const offset = offsetOf(call)
  const bound = (name: string, otherwise: number) =>
    call.text(name) === undefined ? otherwise : secondsOf(call.needed(name)) - offset
  const [since, until] = [bound('since', 0), bound('until', Infinity)]
  const service = call
    .text('service')
    ?.replace(/\.service$/, '')
    .replace(/^sshd$/, 'ssh')
  const found = journalOf(call.world, call.node)
    .filter(({ time, unit }) => time >= since && time < until && (service === undefined || unit === service))
    .map((entry) => Buffer.from(printed(entry, call.node, offset)).toString('latin1'))
  const lines = found.length === 0 ? ['-- No entries --'] : found
  call.beside.total = lines.length
  const start = call.number('start') ?? 0
  return lines.map((t, index) => ({ n: index + 1, t })).slice(start, start + (call.number('limit') || 50))
}

export const journalHandlers: Handlers = {
  'GET /nodes/{node}/journal': journal,
  'GET /nodes/{node}/syslog': syslog,
}
