import type { SpaceReport } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { T } from '../../messages/index.ts'
import { leadOf } from './lead.ts'

// The IDs of the strings are what is compared.
const t: T = Object.assign((id: string, _values?: object) => id, {
  byId: String,
  has: () => true,
  locale: 'en',
} as const)
const calm: SpaceReport = {
  used: 80,
  free: 20,
  usedYesterday: 79,
  nextBackup: { name: 'dns', bytes: 20 },
  parts: [{ kind: 'backup', bytes: 80 }],
  growth: [],
  largest: [],
  proposals: [],
  notes: [],
  runningGuests: [],
}
const grownBy = (key: string) => ({
  usedYesterday: 40,
  growth: [{ title: { key: 'space.names' }, detail: { key }, bytes: 30 }],
})

test.each<[Partial<SpaceReport>, string]>([
  [{}, 'space:leadPart'],
  [{ usedYesterday: null }, 'space:leadPart'],
  [{ free: 19 }, 'space:leadBackup'],
  [{ ...grownBy('space.grown-count'), free: 0 }, 'space:leadBackup'],
  [{ ...grownBy('space.grown-file'), free: 0 }, 'space:leadCause'],
  [grownBy('space.grown-rest-why'), 'space:leadGrowth'],
  [{ used: 0, parts: [] }, 'space:leadEmpty'],
])('a report with %j leads with %s', (change, key) => {
  expect(leadOf(t, { ...calm, ...change })).toBe(key)
})
