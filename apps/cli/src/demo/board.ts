import { hashPin } from '@steward/bff/board-pin'
import { openDatabase } from '@steward/bff/database'
import type { Board } from '@steward/contracts'
import { locales, translatorOf, type Locale } from '@steward/messages'
import { boardStrings } from './messages/index.ts'

const pin = '1234'

const tiles = [
  [102, 'internet'],
  [101, 'heating'],
  [103, 'film'],
  [108, 'photo'],
  [105, 'files'],
  [110, 'games'],
] as const

function toBoard(locale: Locale, index: number): Omit<Board, 'hasPin'> {
  const t = translatorOf(boardStrings, locale)
  const id = `de3${index}`
  return {
    id: id.repeat(8),
    name: t('name'),
    locale,
    notices: [{ text: t('notice', { pin }), from: null, until: null }],
    version: 1,
    tiles: tiles.map(([vmid, picture]) => ({
      id: String(vmid).padStart(32, id),
      name: t(picture),
      picture,
      photo: null,
      watches: [{ cluster: 'home-lab', kind: 'guest', id: String(vmid) }],
      help: t(`${picture}-help`),
      isCaredFor: false,
      actions: picture === 'games' ? ['start', 'restart', 'shutdown'] : ['start', 'restart'],
    })),
  }
}

/** Creates the household board of the demo's home lab, once in each language. */
export async function writeDemoBoards(dataDir: string): Promise<void> {
  const common = { created_at: Math.floor(Date.now() / 1000), pin: await hashPin(pin) }
  const rows = locales.map(toBoard).map((board) => ({ ...common, id: board.id, board: JSON.stringify(board) }))
  const database = await openDatabase(dataDir)
  try {
    await database.insertInto('boards').values(rows).execute()
  } finally {
    await database.destroy()
  }
}
