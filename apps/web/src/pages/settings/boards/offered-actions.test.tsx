import { expect, test } from 'vitest'
import { offeredActions } from './offered-actions.ts'

const own = { cluster: 'home', kind: 'guest', id: '100', name: 'steward', runsSteward: true } as const
const other = { cluster: 'home', kind: 'guest', id: '101', name: 'films' } as const

test('turning off is not offered for a tile that has only the guest in which Steward runs', () => {
  expect(offeredActions({ watches: [own] }, [own, other])).toEqual(['start', 'restart'])
  expect(offeredActions({ watches: [own, other] }, [own, other])).toEqual(['start', 'restart', 'shutdown'])
})
