import { expect, test } from 'vitest'
import { applicationTileFor, isSuggested, suggestTiles } from './suggest.ts'

const running = (...names: (string | null)[]) =>
  names.map((name, at) => ({ row: { id: String(100 + at), name }, cluster: 'home' }))

test('a new board starts with the household’s services, and no more than fit on a tablet', () => {
  const names = [
    'postgres',
    'grafana',
    'jellyfin',
    'influxdb',
    'home-assistant',
    'redis',
    'pihole',
    null,
    'immich',
    'git',
  ]
  let key = 0
  const tiles = suggestTiles(running(...names), () => String((key += 1)))
  expect(tiles.map(({ name }) => name)).toEqual([
    'Pihole',
    'Home assistant',
    'Jellyfin',
    'Immich',
    'Postgres',
    'Grafana',
    'Influxdb',
    'Redis',
  ])
  expect(tiles[0]?.watches).toEqual([{ cluster: 'home', kind: 'guest', id: '106' }])
  expect(new Set(tiles.map(({ id }) => id)).size).toBe(8)
})

test('without running guests, a new board is empty', () => {
  expect(suggestTiles([], () => '')).toEqual([])
})

test('running guests are suggested, except the one in which Steward runs', () => {
  expect(isSuggested({ state: 'running' })).toBe(true)
  expect(isSuggested({ state: 'stopped' })).toBe(false)
  expect(isSuggested({ state: 'running', runsSteward: true })).toBe(false)
})

test('an application’s tile watches its guest and its page, and has no actions for the whole guest', () => {
  const page = { cluster: '', kind: 'url', id: 'https://photos.example.org/', isOpened: false } as const
  expect(applicationTileFor({ cluster: 'home', vmid: 113, name: 'immich' }, page, 'a')).toMatchObject({
    name: 'Immich',
    picture: 'photo',
    watches: [{ cluster: 'home', kind: 'guest', id: '113' }, page],
    actions: [],
  })
})
