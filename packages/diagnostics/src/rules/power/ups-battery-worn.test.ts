import { expect, test } from 'vitest'
import { findingsOf, now } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsBatteryWorn } from './ups-battery-worn.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsBatteryWorn, upsInputs(values))

test('reports a request for a new battery once it has outlasted a self-test', () => {
  expect(found({})).toEqual([])
  expect([10, 120].map((age) => found({ wornSince: now - age })[0]?.unsure)).toEqual([true, undefined])
})
