import { expect, test } from 'vitest'
import { zfsPoolInputs } from '../../testing/disks.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { zfsPoolFragmented } from './zfs-pool-fragmented.ts'

const pool = (frag: number | undefined) => zfsPoolInputs([{ name: 'tank', health: 'ONLINE', frag }])

test('reports a pool from the threshold on', () => {
  expect(subjectsOf(zfsPoolFragmented, pool(59))).toEqual([])
  expect(paramsOf(zfsPoolFragmented, pool(60))).toMatchObject({ node: 'alder', pool: 'tank', percent: 60 })
})

test('reports nothing for missing and invalid values, and those above 100', () => {
  for (const frag of [undefined, Number.NaN, 4096]) expect(subjectsOf(zfsPoolFragmented, pool(frag))).toEqual([])
})
