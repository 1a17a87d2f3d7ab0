import type { BoardReply, BoardTile, BoardView, GuestRow } from '@steward/contracts'
import type { CallArgs } from '@steward/contracts/schemas'
import { openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import type { TestBrowser } from '../../testing/steward.ts'

export const testBoardId = 'board00000000000'
export const testPin = '2468'

export const testTile = (key: string, name: string, guest: string, more: Partial<BoardTile> = {}): BoardTile => ({
  id: `tile${key}00000000000`,
  name,
  picture: 'film',
  photo: null,
  watches: [{ cluster: 'cluster', kind: 'guest', id: guest }],
  help: 'Ask Lena',
  isCaredFor: false,
  actions: [],
  ...more,
})

export type BoardWorld = RunWorld & {
  guests(): Promise<GuestRow[]>
  /** Saves the only board of these tests, replacing the earlier one. */
  saveBoard(body: Partial<CallArgs<'saveBoard'>['body']>): Promise<void>
  /** A tablet that shows the board. */
  paired(name: string): Promise<TestBrowser>
}

export async function openBoardWorld(): Promise<BoardWorld> {
  const world = await openWorld('healthy')
  return Object.assign(world, {
    guests: async () => (await world.root.call('listGuests', { params: { cluster: 'cluster' } })).rows as GuestRow[],
    async saveBoard(more: Partial<CallArgs<'saveBoard'>['body']>) {
      const before = (await world.root.call('listBoards')).find(({ id }) => id === testBoardId)
      const body = {
        name: 'Home',
        locale: 'en' as const,
        notices: [],
        tiles: [],
        version: before?.version ?? 0,
        ...more,
      }
      await world.root.call('saveBoard', { params: { board: testBoardId }, body })
    },
    async paired(name: string) {
      const tablet = world.steward.browser()
      const reply = await tablet.call('openBoard')
      if (reply.state !== 'waiting') throw new Error(`it is ${reply.state}`)
      await world.root.call('approveBoardDevice', {
        body: { code: reply.code.toLowerCase(), name, board: testBoardId },
      })
      return tablet
    },
  })
}

export function boardViewOf(reply: BoardReply): BoardView {
  if (reply.state !== 'shown') throw new Error(`it is ${reply.state}`)
  return reply.board
}

/** Only values are checked: a guest may have the name of a field. */
const valuesIn = (part: unknown): string[] =>
  typeof part === 'object' && part !== null ? Object.values(part).flatMap(valuesIn) : [String(part)]

/** The details of the cluster that these answers reveal to a user at a tablet. */
export async function findLeakedDetails(world: BoardWorld, answers: readonly unknown[]): Promise<string[]> {
  const published = valuesIn(answers).join(' ')
  const params = { cluster: 'cluster' }
  const nodes = (await world.root.call('listNodes', { params })).rows
  const storages = (await world.root.call('listStorages', { params })).rows
  const secrets = [
    'steward-board',
    ...(await world.guests()).flatMap(({ id, name, address }) => [id, name, address?.text]),
    ...nodes.flatMap((row) => ('version' in row ? [row.name, row.address, row.version] : [])),
    ...storages.flatMap((row) => ('storage' in row ? [row.storage] : [])),
  ]
  const address = /\b\d{1,3}(\.\d{1,3}){3}\b/.exec(published)
  const isPublished = (text: string) => published.split(/[^\w.-]+/).includes(text)
  return [
    ...secrets.filter((text): text is string => typeof text === 'string' && isPublished(text)),
    ...(address ?? []),
  ]
}
