import { expect, test } from 'vitest'
import { findingsOf } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsRuntimeShort } from './ups-runtime-short.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsRuntimeShort, upsInputs(values))

test('reports a charged battery that is too small, and nothing while it charges', () => {
  expect([...found({}), ...found({ shortfall: 'unknown' })]).toEqual([])
  const shortfall = { batteryMin: 4, shutdownMin: 9 }
  expect(found({ shortfall })).toMatchObject([{ params: shortfall }])
})
