import { type LastBackup, tallyBackups, type UpdatesSummary } from '@steward/contracts'
import { beforeAll, expect, test } from 'vitest'
import { mergeSharedStorages } from '../../cluster/index.ts'
import { testGuest, testNode, testQuorum, testStorage } from '../../cluster/testing/world.ts'
import { loadStartupStrings, type T } from '../../messages/index.ts'
import { nodeLayoutOf, needsMap, shownGuests } from './node-layout.ts'
import { summarizeBackups, summarizeNodeLoss, summarizeStorage, summarizeUpdates } from './summary-texts.ts'

let t: T
beforeAll(async () => {
  t = await loadStartupStrings('en')
})

const now = 10 * 86_400
const fresh = { at: now - 3600, failed: false }
const old = { at: now - 3 * 86_400, failed: false }

/** The first `inJob` guests are in a job; null: the jobs are not known. */
function backups(last: readonly (LastBackup | null)[], inJob: number | null = last.length) {
  const guests = last.map((lastBackup, at) => testGuest(100 + at, { lastBackup }))
  const job = { id: 'a', comment: null, nextRun: null, guests: guests.slice(0, inJob ?? 0).map(({ id }) => id) }
  const { value, tone } = summarizeBackups(
    t,
    tallyBackups(guests, inJob === null ? null : inJob > 0 ? [job] : [], now),
    now,
  )
  return [value, tone]
}

test('all backups have succeeded only if every scheduled guest has one of last night', () => {
  expect(backups([fresh, fresh, null], 2)).toEqual(['All 2 succeeded', undefined])
  expect(backups([fresh, fresh, old])).toEqual(['2 succeeded', undefined])
  expect(backups([fresh, { ...old, failed: true }])).toEqual(['1 of 2 succeeded', 'warn'])
  expect(backups([fresh, null])).toEqual(['1 of 2 succeeded', 'unknown'])
  expect(backups([null], null)).toEqual(['Unknown', 'unknown'])
  expect(backups([old])).toEqual(['None ran', undefined])
  expect(backups([null], 0)).toEqual(['No backup job', undefined])
})

test('updates are only free of security fixes once every list and changelog has been read', () => {
  const say = (more: Partial<UpdatesSummary>, findings: Parameters<typeof summarizeUpdates>[2] = []) =>
    summarizeUpdates(t, { packages: 0, security: [], unchecked: 0, unknown: [], isReading: false, ...more }, findings)
  expect(say({}, [{ rule: 'repository-none-enabled', severity: 'warning', state: 'open' }]).tone).toBe('unknown')
  expect(say({})).toEqual({ value: 'Up to date', note: 'No packages are waiting' })
  expect(say({ unknown: [{ node: 'alder', why: 'not-refreshed' }] })).toMatchObject({
    value: 'Unknown',
    tone: 'unknown',
  })
  expect(say({ packages: 41 })).toEqual({ value: '41 packages', note: 'No security fixes' })
  expect(say({ packages: 41, unchecked: 3 })).toMatchObject({
    note: '3 not checked for security fixes',
    tone: 'unknown',
  })
  expect(say({ packages: 41, security: ['a', 'b'] })).toEqual({ value: '2 security fixes', note: 'Among 41 packages' })
})

test('waiting applications are counted beside the packages', () => {
  const onNodes = { security: [], unchecked: 0, unknown: [], isReading: false }
  const inGuests = { packages: 0, security: [], unmarked: 0, unchecked: 0, applications: 2 }
  const say = (packages: number) => summarizeUpdates(t, { ...onNodes, packages }, [], inGuests).value
  expect([say(0), say(21)]).toEqual(['2 applications', '21 packages, 2 applications'])
})

test('a full storage is named even if others are unknown, and space is not enough while one is', () => {
  const [storage] = mergeSharedStorages([testStorage('alder', 'nas', { used: 99, max: 100 })])
  const given = { storage, tone: undefined, days: null, unknown: [] }
  expect(summarizeStorage(t, { ...given, tone: 'critical', unknown: ['usb'] }).value).toBe('nas is full')
  expect(summarizeStorage(t, { ...given, unknown: ['usb'] })).toMatchObject({
    tone: 'unknown',
    note: 'Usage unknown: usb',
  })
  expect(summarizeStorage(t, { ...given, days: 340 }).value).toBe('Lasts 11 months')
  const guest = { name: 'jellyfin', days: 81 }
  expect(summarizeStorage(t, { ...given, days: 340, guest }).note).toBe('But jellyfin is full in 81 days')
  expect(summarizeStorage(t, { ...given, days: 30, guest }).note).toContain('nas')
})

test('quorum holds only if it survives the loss of any node', () => {
  const say = (...results: (boolean | null)[]) =>
    summarizeNodeLoss(
      t,
      testQuorum({ ifFails: results.map((quorate) => ({ node: 'a', votes: 2, quorate })) }),
      null,
      undefined,
    ).value
  expect([say(true, true), say(true, false), say(true, null), say()]).toEqual([
    'Quorum holds',
    'Quorum would be lost',
    'Unknown',
    'Unknown',
  ])
})

const guests = (count: number) =>
  Array.from({ length: count }, (_, at) => testGuest(100 + at, { name: `g${100 + at}` }))
const nodes = (count: number) => Array.from({ length: count }, (_, at) => testNode(`n${at}`))

test('one node shows twenty guests in three columns, and the map begins above 6 nodes or 40 guests', () => {
  const { columns, lines } = nodeLayoutOf(1, 20)
  expect(columns).toBe(3)
  expect(shownGuests(guests(20), lines, () => false)).toHaveLength(20)
  expect([needsMap(nodes(6), guests(40)), needsMap(nodes(7), []), needsMap(nodes(1), guests(41))]).toEqual([
    false,
    true,
    true,
  ])
})

test('a guest with a problem is never cut from a long list', () => {
  expect(shownGuests(guests(12), 3, ({ id }) => id === '111').map(({ id }) => id)).toEqual(['100', '111'])
})
