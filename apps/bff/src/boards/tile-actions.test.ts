import type { GuestRow, TileAction } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test, vi } from 'vitest'
import { testBoardId, testTile } from './testing/helpers.ts'
import { createTileActionService } from './tile-actions.ts'

/** The actions that a tile with these permissions offers while its guest is in this state. */
function offered(state: GuestRow['state'], actions: TileAction[], obstacle: GuestRow['obstacle'] = null) {
  const row = guestRow(101, { state, obstacle })
  const seen = () => ({ guests: new Map([['101', row]]), nodes: new Map(), storages: new Map(), readAt: 1 })
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- nothing is pressed
  const presses = createTileActionService({ seen, tokens: { has: () => true } } as never)
  return presses.possible(testBoardId, testTile('1', 'Films', '101', { actions }))
}

test('the permission to restart includes starting a guest that is off', () => {
  expect(offered('running', ['restart'])).toEqual(['restart'])
  expect(offered('stopped', ['restart'])).toEqual(['start'])
  expect(offered('stopped', ['start', 'restart', 'shutdown'])).toEqual(['start'])
  expect(offered('stopped', ['shutdown'])).toEqual([])
})

test('a start that cannot work is not offered, but one that has failed can be retried', () => {
  expect(offered('stopped', ['start', 'restart'], 'storage-unusable')).toEqual([])
  expect(offered('stopped', ['start'], 'start-failed')).toEqual(['start'])
})

test('a tile neither offers nor accepts turning off the guest in which Steward runs', async () => {
  const row = { id: '101', vmid: 101, state: 'running', unknown: null, template: false, runsSteward: true }
  const seen = () => ({ guests: new Map([['101', row]]) })
  const start = vi.fn(async () => ({ id: 1 }))
  const service = { start, plan: async () => ({ impact: { data: 'none' } }) }
  const tokens = { has: () => true, actorOf: async () => ({}) }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- what a press looks at, and nothing else
  const presses = createTileActionService({ clock: { now: () => 0 }, seen, tokens, service } as never)
  const request = {
    board: testBoardId,
    tile: testTile('1', 'Steward', '101', { actions: ['restart', 'shutdown'] }),
    key: '',
    address: '',
  }
  expect(presses.possible(testBoardId, request.tile)).toEqual(['restart'])
  expect(await presses.press({ ...request, action: 'shutdown' })).toEqual({
    result: 'not-now',
    runs: [],
    isPartial: false,
  })
  expect(await presses.press({ ...request, action: 'restart' })).toEqual({
    result: 'started',
    runs: [1],
    isPartial: false,
  })
  expect(start).toHaveBeenCalledOnce()
})

test.each<[string, { data?: string; guest?: object; isSuspect?: boolean; actor?: null }, number]>([
  ['a harmless plan', {}, 1],
  ['a plan that loses unsaved work', { data: 'unsaved-work' }, 0],
  ['a plan that loses data', { data: 'lost' }, 0],
  ['a template', { guest: { template: true } }, 0],
  ['an unknown state', { guest: { unknown: 'not-read-yet' } }, 0],
  ['a guest that may have been replaced', { isSuspect: true }, 0],
  ['no token', { actor: null }, 0],
])(
  'a tile only starts a run that is known to be safe: %s',
  async (_, { data = 'none', guest, isSuspect, actor = {} }, runs) => {
    const row = { id: '101', vmid: 101, state: 'running', unknown: null, template: false, ...guest }
    const start = vi.fn(async () => ({ id: 1 }))
    const presses = createTileActionService({
      clock: { now: () => 0 },
      log: { info() {} },
      seen: () => ({ guests: new Map([['101', row]]), isSuspect: () => isSuspect }),
      tokens: { actorOf: async () => actor },
      service: { start, plan: async () => ({ impact: { data } }) },
    } as never)
    const tile = testTile('1', 'Films', '101', { actions: ['shutdown'] })
    await presses.press({ board: testBoardId, tile, action: 'shutdown', key: '', address: '' })
    expect(start).toHaveBeenCalledTimes(runs)
  },
)

test.each<[TileAction, string, Partial<GuestRow> | null, string | undefined]>([
  ['restart', 'restarts too', {}, undefined],
  ['restart', 'is refused', { lock: 'backup' }, 'failed'],
  ['restart', 'cannot be read', { unknown: 'node-offline' }, 'failed'],
  ['restart', 'is gone', null, 'failed'],
  ['shutdown', 'is off already', { state: 'stopped' }, undefined],
])('after a %s whose second guest %s, the tile reports: %j %s', async (action, _, second, state) => {
  const rows = [guestRow(101), ...(second ? [guestRow(102, second)] : [])]
  const presses = createTileActionService({
    clock: { now: () => 100_000 },
    log: { info() {} },
    seen: () => ({ guests: new Map(rows.map((row) => [row.id, row])) }),
    tokens: { actorOf: async () => ({}) },
    live: () => ({ state: 'succeeded', endedAt: 0 }),
    service: {
      plan: async () => ({ impact: { data: 'none' } }),
      async start(__: unknown, { input }: { input: { vmid: number } }) {
        if (rows.some(({ vmid, lock }) => vmid === input.vmid && lock)) throw new Error('locked')
        return { id: input.vmid }
      },
    },
  } as never)
  const watches = ['101', '102'].map((id) => ({ cluster: 'cluster', kind: 'guest' as const, id }))
  const tile = testTile('1', 'Files', '101', { watches, actions: [action] })
  const { isPartial } = await presses.press({ board: testBoardId, tile, action, key: '', address: '' })
  expect([isPartial, (await presses.shown(tile.id))?.state]).toEqual([state === 'failed', state])
})
