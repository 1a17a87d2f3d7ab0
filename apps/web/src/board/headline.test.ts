import type { TileState, TileView } from '@steward/contracts'
import { expect, test } from 'vitest'
import { boardHeadline } from './headline.ts'
import { boardTranslator } from './strings.ts'

const tile = (name: string, state: TileState, more: Partial<TileView> = {}): TileView => ({
  id: name,
  name,
  picture: 'film',
  help: '',
  state,
  since: null,
  backupAt: null,
  actions: [],
  pressed: null,
  ...more,
})
const says = (...tiles: TileView[]) => boardHeadline(tiles, boardTranslator('en'))

test('the sentence agrees with the tiles below it', () => {
  const [films, photos] = [tile('Films', 'off'), tile('Photos', 'works')]
  expect(says(photos)).toBe('Everything works')
  expect(says(films, photos)).toBe('Films is turned off. Everything else works.')
  expect(says(films, photos, tile('Music', 'broken'))).toBe('Music does not work')
  expect(says(films, tile('Music', 'unknown'))).toBe('Cannot tell whether everything works')
  expect(says(films, tile('Music', 'off'), photos)).toBe('2 things are turned off. Everything else works.')
  expect(boardHeadline([films, photos], boardTranslator('zh-CN'))).toBe('Films已关闭，其他一切正常')
})

test('a guest that was just started is named while it starts', () => {
  const pressed = { action: 'start', at: 0, state: 'running' } as const
  expect(says(tile('Films', 'off', { pressed }), tile('Photos', 'works'))).toBe('Films is starting, about a minute')
})
