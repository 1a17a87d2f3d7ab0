import { hashPin } from '@steward/bff/board-pin'
import { openDatabase } from '@steward/bff/database'
import type { Board, TilePicture } from '@steward/contracts'

const pin = '1234'

type Tile = readonly [vmid: number, picture: TilePicture, texts: Record<Board['locale'], [name: string, help: string]>]

const tiles: readonly Tile[] = [
  [
    102,
    'internet',
    { en: ['Internet', 'Use mobile data, and call Lena'], 'zh-CN': ['上网', '先用手机流量，再给 Lena 打电话'] },
  ],
  [
    101,
    'heating',
    {
      en: ['Lights and heating', 'The switches on the wall still work'],
      'zh-CN': ['灯光和暖气', '墙上的开关仍然可以用'],
    },
  ],
  [103, 'film', { en: ['Films', 'Open the app again once it is back'], 'zh-CN': ['电影', '恢复后请重新打开应用'] }],
  [
    108,
    'photo',
    {
      en: ['Photos', 'New photos stay on your phone until it is back'],
      'zh-CN': ['照片', '恢复之前，新照片会留在手机上'],
    },
  ],
  [
    105,
    'files',
    {
      en: ['Files', 'Call Lena if it does not come back'],
      'zh-CN': ['文件', '一直不恢复就给 Lena 打电话'],
    },
  ],
  [110, 'games', { en: ['Minecraft', 'Start it here, after homework'], 'zh-CN': ['我的世界', '做完作业后在这里启动'] }],
]

const boards = [
  { id: 'de30', locale: 'en', name: 'Home', notice: `Demo: press a tile to restart it. The PIN is ${pin}.` },
  { id: 'de31', locale: 'zh-CN', name: '我家', notice: `演示：点按卡片即可重启。PIN 是 ${pin}。` },
] as const

const toBoard = ({ id, locale, name, notice }: (typeof boards)[number]): Omit<Board, 'hasPin'> => ({
  id: id.repeat(8),
  name,
  locale,
  notices: [{ text: notice, from: null, until: null }],
  version: 1,
  tiles: tiles.map(([vmid, picture, texts]) => ({
    id: String(vmid).padStart(32, id),
    name: texts[locale][0],
    picture,
    photo: null,
    watches: [{ cluster: 'home-lab', kind: 'guest', id: String(vmid) }],
    help: texts[locale][1],
    isCaredFor: false,
    actions: picture === 'games' ? ['start', 'restart', 'shutdown'] : ['start', 'restart'],
  })),
})

/** Creates the household board of the demo's home lab, once in each language. */
export async function writeDemoBoards(dataDir: string): Promise<void> {
  const common = { created_at: Math.floor(Date.now() / 1000), pin: await hashPin(pin) }
  const rows = boards.map(toBoard).map((board) => ({ ...common, id: board.id, board: JSON.stringify(board) }))
  const database = await openDatabase(dataDir)
  try {
    await database.insertInto('boards').values(rows).execute()
  } finally {
    await database.destroy()
  }
}
