import type { NodeLogReply } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { decodeBytes } from '@steward/pve-format'
import { deriveNodeClock, formatNodeLocalTime, parseJournalLine, timeOfCursor, type NodeClock } from './lines.ts'
import { decodeLogPageToken, encodeLogPageToken } from './pages.ts'

const pageLines = 500
/** The kernel is not a unit, so its lines are filtered from a longer page of the whole journal. */
const kernelPageLines = 5000
/** PVE cannot limit the number of lines after a cursor, only their time. */
const laterSeconds = 15 * 60
/** PVE reads all lines of a unit in the requested time, whichever of them it returns. */
const unitSeconds = 7 * 86_400

type Source = { api: PveApi; node: string; unit: string | undefined }
type RequestOptions = { at?: number | undefined; page?: string | undefined }

const empty: NodeLogReply = { lines: [], earlier: null, later: null, hasLater: false }

/** Reads one page of a node's journal with the user's ticket. See docs/dev/pve-behaviour.md §16.1. */
export async function readNodeJournal(source: Source, { at, page: token }: RequestOptions): Promise<NodeLogReply> {
  if (token === undefined)
    return source.unit === undefined || source.unit === 'kernel' ? openJournal(source, at) : openUnit(source, at)
  const page = decodeLogPageToken(token)
  switch (page.kind) {
    case 'before':
      return earlierPage(source, await journal(source, { lastentries: sizeOf(source), endcursor: page.cursor }))
    case 'after':
      return journalAfter(source, page.cursor, page.clock)
    case 'unit-before':
      return unitBefore(source, page.start, page.clock)
    case 'unit-after':
      return unitAfter(source, page.start, page.clock)
  }
}

const joined = (before: NodeLogReply, after: NodeLogReply): NodeLogReply => ({
  ...after,
  lines: [...before.lines, ...after.lines],
  earlier: before.earlier,
})

const sizeOf = ({ unit }: Source): number => (unit === 'kernel' ? kernelPageLines : pageLines)

type Range = { lastentries?: number; until?: number | undefined; startcursor?: string; endcursor?: string }
type JournalPage = { texts: string[]; first: string; last: string }

async function journal({ api, node }: Source, range: Range): Promise<JournalPage> {
  const { data } = await api.call('nodeJournal', { node, ...range })
  return { texts: data.slice(1, -1), first: data[0] ?? '', last: data.at(-1) ?? '' }
}

/**
 * Derives the node's clock from a page read with `lastentries`, whose first cursor belongs to its first line. Null if
 * the page is empty.
 */
function clockOfPage({ texts: [line], first }: JournalPage): NodeClock | null {
  const time = timeOfCursor(first)
  return line === undefined || time === null ? null : deriveNodeClock(line, time)
}

const linesOf = ({ unit }: Source, texts: readonly string[], clock: NodeClock) =>
  texts
    .map((text) => parseJournalLine(text, clock))
    .filter(({ at, source }) => unit !== 'kernel' || at === null || source === 'kernel')

function earlierPage(source: Source, journalPage: JournalPage): NodeLogReply {
  const clock = clockOfPage(journalPage)
  if (!clock) return empty
  const earlier =
    journalPage.texts.length < sizeOf(source) ? null : encodeLogPageToken({ kind: 'before', cursor: journalPage.first })
  return { ...empty, lines: linesOf(source, journalPage.texts, clock), earlier }
}

async function openJournal(source: Source, at: number | undefined): Promise<NodeLogReply> {
  const journalPage = await journal(source, { lastentries: sizeOf(source), until: at })
  const clock = clockOfPage(journalPage)
  if (!clock) return empty
  const before = earlierPage(source, journalPage)
  const next = await continuation(source, journalPage, { until: at, clock })
  return joined(before, next.hasLater ? await journalAfter(source, next.cursor, next.clock) : laterPage(next))
}

async function journalAfter(source: Source, startcursor: string, clock: NodeClock): Promise<NodeLogReply> {
  const until = clock.near + laterSeconds
  const journalPage = await journal(source, { startcursor, until })
  const next = await continuation(source, journalPage, { until, clock })
  return { ...laterPage(next), lines: linesOf(source, journalPage.texts, clock) }
}

type Continuation = { cursor: string; clock: NodeClock; hasLater: boolean }

/**
 * If `until` ended a page, its last cursor belongs to the first omitted line, which a read from that cursor would skip.
 */
async function continuation(
  source: Source,
  { last }: JournalPage,
  { until, clock }: { until: number | undefined; clock: NodeClock },
): Promise<Continuation> {
  const near = timeOfCursor(last) ?? clock.near
  if (until === undefined || near < until) return { cursor: last, clock: { ...clock, near }, hasLater: false }
  const lastShown = await journal(source, { lastentries: 1, until })
  return { cursor: lastShown.first, clock: { ...(clockOfPage(lastShown) ?? clock), near }, hasLater: true }
}

const laterPage = ({ cursor, clock, hasLater }: Continuation): NodeLogReply => ({
  ...empty,
  later: encodeLogPageToken({ kind: 'after', clock, cursor }),
  hasLater,
})

/** The placeholder lines that journalctl and PVE return for an empty result. */
const placeholders = new Set(['-- No entries --', 'no content'])

async function syslog(
  { api, node, unit }: Source,
  range: { since: string; until?: string; start: number; limit: number },
): Promise<{ texts: string[]; total: number }> {
  const { data, total = 0 } = await api.call('nodeSyslog', { node, service: unit, ...range })
  const texts = data.map(({ t }) => decodeBytes(t)).filter((text) => !placeholders.has(text))
  return { texts, total: total - (data.length - texts.length) }
}

const weekBefore = (clock: NodeClock) => ({
  since: formatNodeLocalTime(Math.max(0, clock.near - unitSeconds), clock),
  until: formatNodeLocalTime(clock.near, clock),
})

async function openUnit(source: Source, at: number | undefined): Promise<NodeLogReply> {
  const found = clockOfPage(await journal(source, { lastentries: 1, until: at }))
  if (!found) return empty
  const clock = { ...found, near: at ?? found.near }
  const { texts, total } = await syslog(source, { ...weekBefore(clock), start: 0, limit: pageLines })
  const before =
    total > pageLines ? await unitBefore(source, total, clock) : { ...empty, lines: linesOf(source, texts, clock) }
  return joined(before, await unitAfter(source, 0, clock))
}

async function unitBefore(source: Source, end: number, clock: NodeClock): Promise<NodeLogReply> {
  const start = Math.max(0, end - pageLines)
  const { texts } = await syslog(source, { ...weekBefore(clock), start, limit: end - start })
  const earlier = start === 0 ? null : encodeLogPageToken({ kind: 'unit-before', clock, start })
  return { ...empty, lines: linesOf(source, texts, clock), earlier }
}

async function unitAfter(source: Source, start: number, clock: NodeClock): Promise<NodeLogReply> {
  const { texts, total } = await syslog(source, {
    since: formatNodeLocalTime(clock.near, clock),
    start,
    limit: pageLines,
  })
  const end = start + texts.length
  const later = encodeLogPageToken({ kind: 'unit-after', clock, start: end })
  return { lines: linesOf(source, texts, clock), earlier: null, later, hasLater: total > end }
}
