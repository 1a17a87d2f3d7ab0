import type { GuestRow, NodeRow, PageCheck, RunImpact, StorageRow, TileSubject } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { tilePageTargets } from '../health/web-checks/targets.ts'
import { tileCauseOf, tileStateOf } from './tiles.ts'

const now = 1_800_000_000
const guest = (id: string, more: Partial<GuestRow> = {}) => guestRow(Number(id), more)
const page = (result: PageCheck['state']) => ({ state: result, status: null, since: now - 100 })
const of = (kind: 'guest' | 'node' | 'storage', id: string): TileSubject => ({ cluster: 'home', kind, id })
const url = (id: string): TileSubject => ({ cluster: '', kind: 'url', id, isOpened: false })

function tileAndQuestion(
  watches: TileSubject[],
  more: {
    readAt?: number | null
    work?: RunImpact['downtime']
    isCaredFor?: boolean
    isRebooted?: boolean
    isUnreadable?: boolean
    hasFailingApplication?: boolean
    status?: number
  } = {},
): Parameters<typeof tileStateOf> {
  const { readAt = now - 5, work = null, isCaredFor = false, status = null } = more
  const guests = [
    guest('1', { webPage: 'https://films.example', pageCheck: { ...page('up'), status } }),
    guest('7', { webPage: 'https://wiki.example', pageCheck: { ...page('down'), status: 502 } }),
    guest('8', { state: 'stopped', beingChanged: true }),
    guest('6', { webPage: null, proposedWebPage: 'https://films.example' }),
    guest('2', { state: 'stopped' }),
    guest('10', { unknown: 'statistics-stalled', webPage: 'https://films.example', pageCheck: page('up') }),
    guest('11', { unknown: 'statistics-stalled', webPage: 'https://wiki.example', pageCheck: page('starting') }),
    guest('3', { node: 'ash', lostWithNode: true, unknown: 'node-offline' }),
    guest('5', { lostWithNode: true, unknown: 'starting' }),
    guest('19', { state: 'stopped', beingChanged: true }),
    guest('4', { state: 'stopped', offOnPurpose: 'stopped-by-person' }),
  ]
  const seen = {
    guests: new Map(guests.map((row) => [row.id, row])),
    nodes: new Map([['ash', { state: 'offline' } as NodeRow]]),
    storages: new Map([
      ['ash/nas', { state: 'unknown' } as StorageRow],
      ['ash/smb', { state: 'available', unknown: null, used: 100, max: 100 } as StorageRow],
      ['ash/pool', { state: 'available', unknown: null, fault: { reason: 'hangs' } } as StorageRow],
    ]),
    readAt,
    isUnreadable: more.isUnreadable ?? false,
    hasFailingApplication: () => more.hasFailingApplication ?? false,
    downSince: (vmid: string) => (vmid === '19' ? now - 300 : undefined),
  }
  return [
    { id: 'tile', name: 'Tile', watches, isCaredFor },
    {
      seen: (cluster) => (cluster === 'home' ? seen : null),
      workOn: () => work,
      stopsNode: () => more.isRebooted ?? false,
      pageCheckOf: (id) => ({
        ...page(id.includes('slow') ? 'pending' : id.includes('films') ? 'up' : 'down'),
        status,
      }),
      backups: () => null,
      now,
    },
  ]
}
const state = (...args: Parameters<typeof tileAndQuestion>) => tileStateOf(...tileAndQuestion(...args))

test('a tile cannot tell as soon as its cluster cannot be read, however new the last reading is', () => {
  expect([false, true].map((isUnreadable) => state([of('guest', '1')], { isUnreadable }))).toEqual(['works', 'unknown'])
})

test('the web page of a guest is only requested while it is confirmed', () => {
  const pageOf = (vmid: string, id: string) =>
    state([{ cluster: '', kind: 'url', id, isOpened: true, pageOf: { cluster: 'home', vmid } }])
  expect(pageOf('1', 'https://films.example')).toBe('works')
  expect(pageOf('6', 'https://films.example')).toBe('unknown')
  expect(pageOf('1', 'https://former.example')).toBe('unknown')
})

test('a share without free space does not work', () => {
  expect(state([of('storage', 'ash/smb')])).toBe('broken')
})

test.for([
  [200, 'works'],
  [302, 'unknown'],
  [401, 'unknown'],
] as const)('with a failing application, a tile whose web address answers %i is: %s', ([status, expected]) => {
  const failing = { hasFailingApplication: true, status }
  const ownPage = { ...url('https://films.example'), pageOf: { cluster: 'home', vmid: '1' } }
  expect(state([of('guest', '1')], failing)).toBe('unknown')
  expect(state([of('guest', '6'), url('https://films.example/other')], failing)).toBe(expected)
  expect(state([ownPage], failing)).toBe(expected)
})

test('a tile follows the verdict of its guest', () => {
  expect(state([of('guest', '7')])).toBe('broken')
  expect(state([of('guest', '8')])).toBe('cared-for')
  expect(state([of('guest', '4'), url('https://photos.example')])).toBe('off')
})

test('while a node sends no statistics, a tile follows the web page of its guest', () => {
  expect(state([of('guest', '10')])).toBe('works')
  expect(state([of('guest', '11')])).toBe('unknown')
  const tile = { id: 'tile', name: 'Tile', watches: [of('guest', '1'), url('https://a.example')], isCaredFor: false }
  const [target] = tilePageTargets(tile, () => guest('1', { unknown: 'statistics-stalled' }), now)
  expect(target?.mode).toBe('excused')
})

test('a tile shows the worst state of its objects', () => {
  expect(state([of('guest', '1')])).toBe('works')
  expect(state([of('guest', '1'), of('guest', '2')])).toBe('broken')
  expect(state([of('guest', '3')])).toBe('broken')
  expect(state([of('node', 'ash')])).toBe('broken')
  expect(state([of('guest', '1'), of('storage', 'ash/nas')])).toBe('unknown')
  expect(state([of('guest', '1'), of('storage', 'ash/pool')])).toBe('broken')
})

test('an object that is being changed or was marked by an administrator is under maintenance', () => {
  expect(state([of('guest', '2')], { work: 'none' })).toBe('cared-for')
  // PVE calls a guest running while it restarts. A backup does not interrupt it.
  expect(state([of('guest', '1')], { work: 'restart' })).toBe('cared-for')
  expect(state([of('guest', '1')], { work: 'none' })).toBe('works')
  expect(state([of('guest', '2')], { isCaredFor: true })).toBe('cared-for')
  expect(state([of('guest', '1')], { isCaredFor: true })).toBe('works')
})

test('an object that was not read lately does not count as working', () => {
  expect(state([of('guest', '1')], { readAt: now - 600 })).toBe('unknown')
  expect(state([of('guest', '1')], { readAt: null })).toBe('unknown')
  expect(state([of('guest', '9')])).toBe('unknown')
  expect(state([{ cluster: 'gone', kind: 'guest', id: '1' }])).toBe('unknown')
  expect(state([])).toBe('unknown')
})

test('a guest that was turned off on purpose is off, not broken', () => {
  expect(state([of('guest', '4')])).toBe('off')
  expect(state([of('guest', '4'), of('guest', '2')])).toBe('broken')
})

test('a web address works while it answers', () => {
  expect(state([url('https://films.example')])).toBe('works')
  expect(state([url('https://photos.example')])).toBe('broken')
  expect(state([url('https://slow.example')])).toBe('unknown')
})

test('what has failed with its node is broken during any change, except the reboot of that node', () => {
  for (const lost of [of('guest', '3'), of('node', 'ash')]) {
    expect(state([lost], { work: 'maybe' })).toBe('broken')
    expect(state([lost], { work: 'restart' })).toBe('broken')
    expect(state([lost], { work: 'restart', isRebooted: true })).toBe('cared-for')
  }
})

test('a guest of a node that has just returned is not known to be broken', () => {
  expect(state([of('guest', '5')])).toBe('unknown')
})

test.each([
  [of('guest', '2'), { reason: 'stopped' }],
  [of('guest', '3'), { reason: 'node-offline', detail: 'ash' }],
  [of('guest', '7'), { reason: 'page-error', detail: '502' }],
  [of('guest', '4'), { reason: 'off' }],
  [of('guest', '8'), { reason: 'changing' }],
  [of('guest', '9'), { reason: 'gone' }],
  [of('storage', 'ash/pool'), { reason: 'unavailable' }],
  [of('storage', 'ash/nas'), { reason: 'no-data' }],
  [url('https://photos.example'), { reason: 'page-silent' }],
  [url('https://slow.example'), { reason: 'page-unchecked' }],
])('beside a working guest, %j is named as the cause: %j', (subject, cause) => {
  expect(tileCauseOf(...tileAndQuestion([of('guest', '1'), subject]))).toEqual({ subject, ...cause })
})

test('a guest of an incident stays broken while its node or HA starts it, unless a user repairs it', () => {
  expect([state([of('guest', '8')]), state([of('guest', '19')])]).toEqual(['cared-for', 'broken'])
  expect(state([of('guest', '19')], { work: 'restart' })).toBe('cared-for')
})
