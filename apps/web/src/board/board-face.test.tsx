import type { TileView } from '@steward/contracts'
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { BoardFace } from './BoardFace.tsx'
import { boardTranslator } from './strings.ts'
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

const tooMany = async () => ({ result: 'too-many' }) as const
const asksForPin: TileActionSender = async (_tile, _action, pin) => (pin === null ? null : new Promise(() => {}))

test('the dialog says that it waits while the PIN is checked', async () => {
  const t = boardTranslator('en')
  render(<TileDialog tile={tile} t={t} locale="en" press={asksForPin} sendReport={tooMany} onClose={() => {}} />)
  fireEvent.click(screen.getByText(t('actions-restart')))
  const digit = await screen.findByText('1')
  expect(screen.getByRole('status').textContent).toBe('')
  for (const _ of '1111') fireEvent.click(digit)
  fireEvent.click(screen.getByText('OK'))
  expect(screen.getByRole('status').textContent).toBe('One moment…')
})

const boardWith = (more: Partial<TileView>) => ({ locale: 'en', notices: [], tiles: [{ ...tile, ...more }] }) as never
const senders = { press: asksForPin, sendReport: tooMany }
const report = { complaint: 'slow', at: 1, isSent: false, isServerBusy: false, fixedAt: null } as const

function openTile(more: Partial<TileView>) {
  render(<BoardFace board={boardWith(more)} staleSince={null} {...senders} />)
  fireEvent.click(screen.getByRole('button'))
}

test.each<[Partial<TileView>, string]>([
  [{}, 'Slow,Does not work,Restart,Close'],
  [{ state: 'broken' }, 'Restart,Slow,Does not work,Close'],
  [{ actions: [] }, 'Slow,Does not work,Close'],
  [{ report }, 'Restart,Close'],
])('a tile with %j offers %s', (more, buttons) => {
  openTile(more)
  expect([...screen.getByRole('dialog').querySelectorAll('button')].map(({ textContent }) => textContent).join()).toBe(
    buttons,
  )
  expect(screen.queryByText('Message sent')).toBeNull()
})

test('a refused report says why', async () => {
  openTile({})
  fireEvent.click(screen.getByText('Slow'))
  expect(await screen.findByText(/^Too many reports/)).toBeDefined()
})

test.each([{ staleSince: null }, { staleSince: 1, ...senders }])(
  'a read-only or offline board has no buttons: %j',
  (props) => {
    render(<BoardFace board={boardWith({})} {...props} />)
    expect(screen.queryByRole('button')).toBeNull()
  },
)

test.each([
  ['mains', null, 'Everything works', 'Works'],
  ['battery', null, 'The power is out', /^Switches off at about/],
  ['stopping', 5, 'Switched off for the power cut', /^Switched off at/],
  ['starting', 5, 'No connection', 'Cannot tell'],
])('with the power state %s and stale since %s, the board says “%s”', (state, staleSince, headline, says) => {
  const power = { state, isPowerCut: true, at: Date.now() / 1000, chargePercent: 91, runtimeSec: 1320 }
  render(
    <BoardFace
      board={{ locale: 'en', notices: [], photos: {}, tiles: [tile], power } as never}
      staleSince={staleSince}
    />,
  )
  expect(screen.getByRole('heading').textContent).toBe(headline)
  expect(screen.queryAllByText(says)).toHaveLength(1)
  expect(screen.queryByText('Battery: 91 % · 22 min') !== null).toBe(staleSince === null)
})
