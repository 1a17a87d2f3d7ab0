import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { addEvents, toMessage } from './messages.ts'
import { type JournalCall, readJournal } from './read-journal.ts'

const now = 1_800_000_000
const ioError = 'I/O error, dev sda, sector 8 op 0x0:(READ)'
const clock = { offset: 0, near: now }
function print(at: number, text: string) {
  const [, day, month, , time] = new Date(at * 1000).toUTCString().split(' ')
  return `${month} ${day} ${time} pve ${text}`
}

/** A node eight hours ahead of UTC, whose entry `index` is `entryAt(index)`. */
function journal(length: number, entryAt: (index: number) => [at: number, text: string]) {
  const sizes: number[] = []
  const cursor = (index: number) => `s=1;i=${index};t=${(entryAt(index)[0] * 1e6).toString(16)}`
  const call: JournalCall = async ({ lastentries, endcursor }) => {
    const end = Number(/i=(\d+)/.exec(endcursor ?? '')?.[1] ?? length)
    const start = Math.max(0, end - lastentries)
    sizes.push(end - start)
    const lines = Array.from({ length: end - start }, (_, at) => entryAt(start + at))
    return [
      cursor(start),
      ...lines.map(([at, text]) => (text.startsWith('--') ? text : print(at + 8 * 3600, text))),
      cursor(Math.min(end, length - 1)),
    ]
  }
  return { call, sizes }
}
const running = { now, bootedAt: 1 }

test('a quiet journal takes one call, and a fault is counted once', async () => {
  const entryAt = (index: number): [number, string] => [
    now - 1000 + index,
    index === 890 ? `kernel: ${ioError}` : 'CRON[7]: x',
  ]
  const first = await readJournal(journal(900, entryAt).call, undefined, running)
  const { call, sizes } = journal(1000, entryAt)
  const second = await readJournal(call, first, running)
  expect(sizes).toEqual([200])
  expect(second).toMatchObject({ skippedAt: null, events: [{ cause: 'disk-io-error', times: [now - 110] }] })
})

test('at 1,000 lines a second, a reading and its events stay small, and the gap is recorded', async () => {
  const entryAt = (index: number): [number, string] => [
    now - 300 + Math.floor(index / 1000),
    `kernel: ${ioError.replace('sda', `sd${index}`)}`,
  ]
  const first = await readJournal(journal(10, entryAt).call, undefined, running)
  const { call, sizes } = journal(300_000, entryAt)
  const { events, skippedAt } = await readJournal(call, first, running)
  expect([sizes, events.length, skippedAt]).toEqual([[200, 2000, 5000], 20, now])
})

test('the end of the previous boot is read once, without the boot before it', async () => {
  const lines = [
    'systemd[1]: Shutting down.',
    '-- Reboot --',
    'CRON[7]: last',
    '-- Reboot --',
    'kernel: Linux version 7',
  ]
  const { call, sizes } = journal(5, (index) => [now - 5 + index, lines[index] ?? ''])
  const first = await readJournal(call, undefined, { now, bootedAt: now - 1 })
  expect(first.lastBoot?.before).toEqual([{ at: now - 3, program: 'CRON', text: 'last' }])
  await readJournal(call, first, { now, bootedAt: now - 3 })
  expect(sizes).toHaveLength(3)
})

const eventsOf = (...lines: string[]) =>
  addEvents(
    [],
    lines.flatMap((line) => toMessage(print(now, line), clock) ?? []),
    now,
  )

test.each([
  `kernel[812]: ${ioError}`,
  `kernel: ${ioError}[812]: forged by its name`,
  `sshd[9]: Invalid user kernel: ${ioError}`,
  `sshd[9]: x\n${print(now, `kernel: ${ioError}`)}`,
  "systemd[900]: 101.scope: Failed with result 'oom-kill'.",
])('%j is no fault', (line) => {
  expect(eventsOf(line)).toEqual([])
})

test('nothing that a process can put into its name or message counts as the kernel’s', async () => {
  const text = fc
    .array(fc.oneof(fc.constantFrom('kernel', ': ', ioError, '\n', '[', ']', ' '), fc.string()))
    .map((parts) => parts.join(''))
  await fc.assert(
    fc.property(text, text, (name, message) => eventsOf(`${name}[812]: ${message}`).length === 0),
    { seed: 50, numRuns: 500 },
  )
})

test('an NFS server that answers again is no fault', () => {
  const silent = 'kernel: nfs: server nas not responding, still trying'
  expect(eventsOf(silent, 'kernel: nfs: server other OK')).toHaveLength(1)
  expect(eventsOf(silent, 'kernel: nfs: server nas OK')).toEqual([])
})
