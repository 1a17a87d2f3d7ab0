import { hashPin } from '@steward/bff/board-pin'
import { openDatabase } from '@steward/bff/database'
import type { Board, TilePicture } from '@steward/contracts'

const pin = '1234'

const tiles: readonly (readonly [vmid: number, name: string, picture: TilePicture, help: string])[] = [
  [102, 'Internet', 'internet', 'Use mobile data, and call Lena'],
  [101, 'Lights and heating', 'heating', 'The switches on the wall still work'],
  [103, 'Films', 'film', 'Restart it here, then open the app again'],
  [108, 'Photos', 'photo', 'New photos stay on your phone until it is back'],
  [105, 'Files', 'files', 'Restart it here. If that fails, call Lena.'],
  [110, 'Minecraft', 'games', 'Start it here, after homework'],
]

/** Creates the household board of the demo's home lab. */
export async function writeDemoBoard(dataDir: string): Promise<void> {
  const board: Omit<Board, 'hasPin'> = {
    id: 'de30'.repeat(8),
    name: 'Home',
    locale: 'en',
    notices: [{ text: `Demo: press a tile to restart it. The PIN is ${pin}.`, from: null, until: null }],
    version: 1,
    tiles: tiles.map(([vmid, name, picture, help]) => ({
      id: String(vmid).padStart(32, '0'),
      name,
      picture,
      photo: null,
      watches: [{ cluster: 'home-lab', kind: 'guest', id: String(vmid) }],
      help,
      isCaredFor: false,
      actions: picture === 'games' ? ['start', 'restart', 'shutdown'] : ['start', 'restart'],
    })),
  }
  const database = await openDatabase(dataDir)
  try {
    const row = {
      id: board.id,
      created_at: Math.floor(Date.now() / 1000),
      board: JSON.stringify(board),
      pin: await hashPin(pin),
    }
    await database.insertInto('boards').values(row).execute()
  } finally {
    await database.destroy()
  }
}
