import { expect, test } from 'vitest'
import { readerWith } from '../reader/testing.ts'
import { gib } from '../testing/samples.ts'
import { checkEffects } from './check.ts'
import { takesSpace, type SpaceUse } from '../effect.ts'

const place = { node: 'pve', storage: 'store' }
type Given = { kind: string; filled: number | null; metadata?: number | null; sizes?: (number | null)[] }

async function checksOf(use: SpaceUse, { kind, filled, metadata = 0.2, sizes = [null] }: Given) {
  const pve = readerWith({
    storage: { on: async () => [{ ...place, content: [], shared: false, free: 50 * gib, filled, active: true, kind }] },
    safety: {
      thinMetadata: async () => (metadata === null ? null : new Map([['store', metadata]])),
      usage: async () => null,
      storageError: async () => null,
      problems: async () => ({ open: [], unchecked: [] }),
    },
  })
  const effects = sizes.map((size) => takesSpace(place, use, size === null ? null : size * gib))
  const { checks } = await checkEffects(effects, pve)
  return checks.map(({ level, says }) => [level, says.key, says.params?.['free']])
}
const forSavePoint = (kind: string, filled: number | null, metadata: number | null = 0.2) =>
  checksOf('unattended-snapshot', { kind, filled, metadata })

test('a storage with little free space refuses a save point, and says how little', async () => {
  expect(await forSavePoint('lvmthin', 0.5)).toEqual([])
  expect(await forSavePoint('lvmthin', 0.88)).toEqual([['block', 'savepoint.full', 12]])
  expect(await forSavePoint('nfs', 0.97)).toEqual([['block', 'savepoint.full', 3]])
  expect(await forSavePoint('zfspool', 0.9)).toEqual([['block', 'savepoint.full', 10]])
  expect(await forSavePoint('dir', 0.85)).toEqual([])
  expect(await forSavePoint('lvmthin', 0.5, 0.91)).toEqual([['block', 'savepoint.metadata-full', 9]])
})

test('what could not be read is a warning, never a pass', async () => {
  expect(await forSavePoint('lvmthin', 0.5, null)).toEqual([['warning', 'savepoint.metadata-unknown', undefined]])
  expect(await forSavePoint('nfs', null)).toEqual([['warning', 'savepoint.room-unknown', undefined]])
})

test.each(['disk', 'growth', 'copy', 'memory'] as const)('a full thin pool blocks space for %s', async (use) => {
  expect(await checksOf(use, { kind: 'lvmthin', filled: 0.6, metadata: 0.97 })).toEqual([
    ['block', 'safety.metadata-full', 3],
  ])
  expect(await checksOf(use, { kind: 'lvmthin', filled: 0.96 })).toEqual([['block', 'safety.pool-full', 4]])
  expect(await checksOf(use, { kind: 'nfs', filled: 0.96 })).toEqual([['warning', 'safety.nearly-full', 4]])
})

test('disks that fit one by one are also checked together', async () => {
  const half = { kind: 'dir', filled: 0.5 }
  expect(await checksOf('disk', { ...half, sizes: [32] })).toEqual([['ok', 'import.free', undefined]])
  expect(await checksOf('disk', { ...half, sizes: [32, 32] })).toEqual([['warning', 'template.tight', undefined]])
  expect(await checksOf('unattended-snapshot', { ...half, sizes: [32, 32] })).toEqual([
    ['warning', 'savepoint.may-fill', '50 GiB'],
  ])
})
