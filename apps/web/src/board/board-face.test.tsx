// @vitest-environment happy-dom
import type { TileView } from '@steward/contracts'
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { BoardFace } from './BoardFace.tsx'
import { boardStringsFor } from './strings.ts'
import { type TileActionSender, TileDialog } from './TileDialog.tsx'

afterEach(cleanup)

const tile: TileView = {
  id: 'a',
  name: 'Films',
  picture: 'film',
  help: '',
  state: 'works',
  since: null,
  backupAt: null,
  actions: ['restart'],
  pressed: null,
}

test.each([
  ['film', 0, true],
  ['internet', 0, false],
  ['internet', 5, true],
] as const)('a tile for %s names a safety copy of %i days ago: %s', (picture, days, isShown) => {
  const tiles = [{ ...tile, picture, backupAt: Date.now() / 1000 - days * 86_400 }]
  render(<BoardFace board={{ locale: 'en', notices: [], photos: {}, tiles } as never} staleSince={null} />)
  expect(screen.queryByText(/^Safety copy/) !== null).toBe(isShown)
})

const asksForPin: TileActionSender = async (_tile, _action, pin) => (pin === null ? null : new Promise(() => {}))

test('the dialog says that it waits while the PIN is checked', async () => {
  const strings = boardStringsFor('en')
  render(<TileDialog tile={tile} strings={strings} locale="en" press={asksForPin} onClose={() => {}} />)
  fireEvent.click(screen.getByText(strings.actions.restart))
  const digit = await screen.findByText('1')
  expect(screen.getByRole('status').textContent).toBe('')
  for (const _ of '1111') fireEvent.click(digit)
  fireEvent.click(screen.getByText('OK'))
  expect(screen.getByRole('status').textContent).toBe('One moment…')
})
