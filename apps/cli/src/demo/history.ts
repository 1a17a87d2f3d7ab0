import { seriesBlockIndexOf, seriesBlockSec } from '@steward/bff/history-blocks'
import { openDatabase, type Database } from '@steward/bff/database'

/** This file writes six months of history for the home lab, so that the demo looks like a long-running installation. */
const cluster = 'home-lab'
const day = 86_400
const hour = 3600
const gib = 1024 ** 3
const startedDaysAgo = 180

type Series = {
  unit: 'used' | 'celsius'
  name: string
  step: number
  max: number | null
  at: (daysAgo: number) => number
}
type Thing = {
  kind: 'guest' | 'node' | 'storage'
  id: string
  name: string
  node?: string
  /** Periods of downtime, oldest first. */
  stops?: readonly (readonly [daysAgo: number, hours: number])[]
  goneDaysAgo?: number
  series?: readonly Series[]
}

/** A daily cycle that is the same on every start. */
const wave = (daysAgo: number) => Math.sin(daysAgo * 2 * Math.PI)
const fill = (name: string, [now, max]: readonly [number, number], perDay: number): Series => ({
  unit: 'used',
  name,
  step: 6 * hour,
  max: max * gib,
  at: (daysAgo) => Math.max(1, now - daysAgo * perDay + wave(daysAgo * 0.37) * now * 0.004) * gib,
})
const warmth = (name: string, mean: number, step: number): Series => ({
  unit: 'celsius',
  name,
  step,
  max: null,
  at: (daysAgo) => mean + wave(daysAgo) * 4 + wave(daysAgo / 40) * 3,
})

/** The last reboot of each node, matching the simulator. The node's guests were down during it. */
const reboots: Readonly<Record<string, NonNullable<Thing['stops']>>> = {
  alder: [[41.217, 0.2]],
  birch: [[40.092, 0.2]],
  cedar: [[12.3, 0.2]],
}

const guests: readonly Thing[] = [
  { kind: 'guest', id: '101', name: 'home-assistant', node: 'alder', stops: [[23, 0.01]] },
  { kind: 'guest', id: '102', name: 'pihole', node: 'alder', series: [fill('/', [3.4, 8], 0.004)] },
  {
    kind: 'guest',
    id: '103',
    name: 'jellyfin',
    node: 'birch',
    stops: [[2, 0.01]],
    series: [fill('/', [41, 61.4], 0.16), fill('/srv/media', [310, 400], 1.1)],
  },
  {
    kind: 'guest',
    id: '105',
    name: 'nextcloud',
    node: 'cedar',
    stops: [[3, 0.01]],
    series: [fill('/', [74, 115], 0.3)],
  },
  { kind: 'guest', id: '119', name: 'plex-trial', node: 'birch', goneDaysAgo: 9, series: [fill('/', [20, 32], 0.1)] },
]
const plain: readonly Thing[] = [
  ...[
    ['104', 'paperless', 'birch'],
    ['106', 'unifi', 'cedar'],
    ['107', 'vaultwarden', 'alder'],
    ['108', 'immich', 'cedar'],
    ['109', 'grafana', 'birch'],
    ['110', 'minecraft', 'birch'],
    ['113', 'docker-host', 'birch'],
  ].map(([id = '', name = '', node = '']): Thing => ({ kind: 'guest', id, name, node })),
  { kind: 'guest', id: '112', name: 'frigate', node: 'cedar', stops: [[0.125, 0.003]] },
  { kind: 'guest', id: '111', name: 'windows-taxes', node: 'alder', stops: [[9, 5000]] },
  ...['alder', 'birch', 'cedar'].flatMap((node) =>
    ['local', 'local-lvm'].map((name): Thing => ({ kind: 'storage', id: `${node}/${name}`, name })),
  ),
]
const others: readonly Thing[] = [
  ...['alder', 'birch', 'cedar'].map((name, index): Thing => ({
    kind: 'node',
    id: name,
    name,
    series: [
      warmth('coretemp Package id 0', 48 + index * 3, hour),
      warmth('Samsung SSD 980 500GB S64DNF0R512345', 39 + index, 6 * hour),
    ],
  })),
  { kind: 'storage', id: 'nas', name: 'nas', series: [{ ...fill('', [3072, 7168], 9), step: hour }] },
]

export async function writeDemoHistory(dataDir: string): Promise<void> {
  const database = await openDatabase(dataDir)
  const now = Math.floor(Date.now() / 1000)
  try {
    await database
      .insertInto('history_watch')
      .values({ cluster, at: now - startedDaysAgo * day, until: now })
      .execute()
    for (const thing of [...guests, ...plain, ...others]) await write(database, thing, now)
  } finally {
    await database.destroy()
  }
}

async function write(database: Database, thing: Thing, now: number) {
  const { kind, id, name, node = null, goneDaysAgo, series = [] } = thing
  const stops = [...(reboots[node ?? id] ?? []), ...(thing.stops ?? [])]
  const since = now - startedDaysAgo * day
  const goneAt = goneDaysAgo === undefined ? null : now - goneDaysAgo * day
  const up = { guest: 'running', node: 'online', storage: 'available' }[kind]
  const down = { guest: 'stopped', node: 'offline', storage: 'unknown' }[kind]
  const states = [
    { at: since, state: up },
    ...stops.flatMap(([daysAgo, hours]) => {
      const at = Math.floor(now - daysAgo * day)
      return [
        { at, state: down },
        { at: at + Math.floor(hours * hour), state: up },
      ]
    }),
    ...(goneAt === null ? [] : [{ at: goneAt, state: 'gone' }]),
  ].filter(({ at }) => at <= now)
  const last = states.at(-1) ?? { at: since, state: up }
  const { id: subject } = await database
    .insertInto('history_subjects')
    .values({
      cluster,
      kind,
      subject: id,
      name,
      since,
      gone_at: goneAt,
      state: last.state,
      node,
      state_at: last.at,
      started_at: null,
    })
    .returning('id')
    .executeTakeFirstOrThrow()
  await database
    .insertInto('history_states')
    .values(states.map((state) => ({ subject, node, ...state })))
    .execute()
  for (const { at, ...one } of series) {
    const { id: own } = await database
      .insertInto('history_series')
      .values({ subject, ...one })
      .returning('id')
      .executeTakeFirstOrThrow()
    const to = goneAt ?? now
    for (let block = seriesBlockIndexOf(since); block <= seriesBlockIndexOf(to); block += 1) {
      const values = Float32Array.from({ length: seriesBlockSec / one.step }, (_, index) => {
        const time = block * seriesBlockSec + index * one.step
        return time < since || time > to ? Number.NaN : at((now - time) / day)
      })
      await database
        .insertInto('history_values')
        .values({ series: own, block, points: Buffer.from(values.buffer) })
        .execute()
    }
  }
}
