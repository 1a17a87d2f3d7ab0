import type { DiskLoss, DiskRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { loadPageStrings, loadStartupStrings } from '../../messages/index.ts'
import { lossStatements } from './loss-texts.ts'

const t = await loadStartupStrings('en')
await loadPageStrings('en')

const now = 1_800_000_000
const nothing: DiskLoss = { node: 'safe', guests: [], files: [], backups: [], isIncomplete: false }
const guest = (name: string, hours: number | null) =>
  ({ vmid: 101, name, state: hours ? 'backup' : 'lost', takenAt: hours && now - hours * 3600 }) as const

const textsOf = (loss: Partial<DiskLoss>, more: Partial<DiskRow> = {}) =>
  lossStatements(
    { loss: { ...nothing, ...loss }, partners: [], failingPartners: [], isUnused: false, ...more },
    { t, locale: 'en', now, node: 'alder' },
  ).map(({ text }) => text.replaceAll(/\s/g, ' '))

test('names lost guests first, and an old backup apart from last night’s', () => {
  expect(textsOf({ guests: [guest('a', 8), guest('b', 9), guest('old', 240), guest('none', null)] })).toEqual([
    'All of none',
    'The last 10 d of data in old',
    'The last 9 h of data in a, b',
  ])
})

test('says “Nothing” only if nothing is in doubt', () => {
  expect(textsOf({})).toEqual(['Nothing'])
  expect(
    [textsOf({ isIncomplete: true }), textsOf({ node: 'unknown' }), textsOf({}, { failingPartners: ['sdb'] })].flat(),
  ).not.toContain('Nothing')
})
