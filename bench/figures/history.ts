import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { emptyClusterState } from '@steward/cluster-state'
import { openDatabase, type Database } from '../../apps/bff/src/data/store/database.ts'
import { historyStore } from '../../apps/bff/src/data/store/tables/history.ts'
import { seriesBlockSec } from '../../apps/bff/src/data/store/tables/history-blocks.ts'
import { readHistory } from '../../apps/bff/src/history/states/read-history.ts'
import { fullAccess } from '../../apps/bff/src/pve/permissions/visibility.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'

const cluster = 'large'
const guests = 5000
/** Events per guest in thirty days: it is restarted once a week, and has a problem every second month. */
const stops = 4
const steps = { guest: 6 * 3600, hour: 3600 }
const begin = seriesBlockSec * 700

/**
 * Measures reading a year of one guest's history from a store with 5,000 guests after 1, 6 and 12 months, and the size
 * of that store.
 */
export const historyBenchmark: Benchmark = {
  figures: ['history.query-ms', 'history.query-ms-1', 'history.query-ms-6', 'history.query-ms-12', 'history.size-mib'],
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'steward-bench-'))
    const database = await openDatabase(folder)
    try {
      await fillSubjects(database)
      const figures = []
      for (let month = 0; month < 12; month += 1) {
        await fillMonth(database, month)
        if (![1, 6, 12].includes(month + 1)) continue
        const ms = await timeOf(database, begin + (month + 1) * seriesBlockSec)
        figures.push(resultWithMaximum(`history.query-ms-${month + 1}`, ms, null, 'ms'))
      }
      const bytes = statSync(join(folder, 'steward.db')).size
      return [...figures, resultWithMaximum('history.size-mib', bytes / 1024 ** 2, 300, 'MiB')]
    } finally {
      await database.destroy()
      rmSync(folder, { recursive: true, force: true })
    }
  },
}

async function timeOf(database: Database, now: number): Promise<number> {
  const clock = { now: () => now * 1000, monotonic: () => now * 1000, sleep: () => Promise.resolve() }
  const clusterView = {
    view: { access: fullAccess, rows: () => [] },
    originOf: () => ({ since: 0, lastRun: 0 }),
    poller: { clusterState: () => emptyClusterState },
  }
  const times: number[] = []
  for (let guest = 1; guest <= 25; guest += 1) {
    const start = performance.now()
    const past = await readHistory(
      { clock, store: historyStore(database), cluster, clusterView },
      { kind: 'guest', id: String(guest * 190), days: 365 },
    )
    times.push(performance.now() - start)
    if (!past || past.states.length === 0 || past.series.length < 2) throw new Error('the store was not filled')
  }
  return median(times)
}

const ids = (count: number) => Array.from({ length: count }, (_, index) => index + 1)

/** Inserts rows in chunks, because SQLite limits the number of values in one statement. */
async function inParts<Row>(rows: readonly Row[], insert: (part: Row[]) => Promise<unknown>) {
  for (let at = 0; at < rows.length; at += 1000) await insert(rows.slice(at, at + 1000))
}

async function fillSubjects(database: Database) {
  const subjects = ids(guests).map((id) => ({
    id,
    cluster,
    kind: 'guest',
    subject: String(id),
    name: `guest-${id}`,
    since: begin,
    gone_at: null,
    state: 'running',
    node: `node-${id % 50}`,
    state_at: begin,
    started_at: begin,
  }))
  await inParts(subjects, (part) => database.insertInto('history_subjects').values(part).execute())
  const series = subjects.flatMap(({ id }) =>
    ['/', '/srv'].map((name) => ({ subject: id, unit: 'used', name, step: steps.guest, max: 1e11 })),
  )
  await inParts(series, (part) => database.insertInto('history_series').values(part).execute())
  const sensors = ids(300).map((id) => ({
    subject: id,
    unit: 'celsius',
    name: `sensor ${id}`,
    step: steps.hour,
    max: null,
  }))
  await inParts(sensors, (part) => database.insertInto('history_series').values(part).execute())
}

async function fillMonth(database: Database, month: number) {
  const from = begin + month * seriesBlockSec
  await database
    .insertInto('history_watch')
    .values({ cluster, at: from, until: from + seriesBlockSec })
    .execute()
  const states = ids(guests).flatMap((subject) =>
    ids(stops).flatMap((stop) => {
      const at = from + Math.floor(((stop - 0.5) * seriesBlockSec) / stops) + subject
      const node = `node-${subject % 50}`
      return [
        { subject, at, state: 'stopped', node },
        { subject, at: at + 60, state: 'running', node },
      ]
    }),
  )
  await inParts(states, (part) => database.insertInto('history_states').values(part).execute())
  const problems = ids(guests)
    .filter((id) => id % 2 === month % 2)
    .map((id) => ({
      cluster,
      finding: `guest-filesystem-full:guest/${id}//`,
      kind: 'guest',
      subject: String(id),
      rule: 'guest-filesystem-full',
      severity: 'warning',
      params: JSON.stringify({ guest: String(id), name: `guest-${id}`, node: 'node-1', mount: '/', percent: 93 }),
      at: from + id,
      ended_at: from + id + 3600,
    }))
  await inParts(problems, (part) => database.insertInto('history_problems').values(part).execute())
  const series = await database.selectFrom('history_series').select(['id', 'step']).execute()
  const values = series.map(({ id, step }) => ({
    series: id,
    block: from / seriesBlockSec,
    points: Buffer.from(
      Float32Array.from({ length: seriesBlockSec / step }, (_, index) => 5e10 + id * 1000 + index).buffer,
    ),
  }))
  await inParts(values, (part) => database.insertInto('history_values').values(part).execute())
}
