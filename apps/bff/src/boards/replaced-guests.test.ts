import { expect, test } from 'vitest'
import { withMovedTiles } from './replaced-guests.ts'

test('a tile follows its guest to a new VMID, unless it shows a former guest or another cluster', () => {
  const watches = [
    { kind: 'guest', cluster: 'home', id: '112', guestSince: 50 },
    { kind: 'guest', cluster: 'home', id: '112', guestSince: 10 },
    { kind: 'guest', cluster: 'office', id: '112', guestSince: 50 },
  ]
  const move = { cluster: 'home', from: '112', to: '120', sinceOf: (vmid: string) => (vmid === '112' ? 50 : 90) }
  expect(withMovedTiles({ tiles: [{ watches }] } as never, move)).toEqual({
    tiles: [{ watches: [{ ...watches[0], id: '120', guestSince: 90 }, ...watches.slice(1)] }],
  })
})
