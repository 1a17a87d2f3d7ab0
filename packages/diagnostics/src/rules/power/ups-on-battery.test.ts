import { expect, test } from 'vitest'
import { findingsOf, now } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsOnBattery } from './ups-on-battery.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsOnBattery, upsInputs(values))

const outage = { since: now - 60, isOnBattery: true, isRehearsal: false, shutdownInMin: 3, runtimeMin: 20 }

test.each([
  [{ outage }, 'countdown'],
  [{ outage: { ...outage, shutdownInMin: null }, isAutomatic: false }, 'manual'],
  [{ outage: { ...outage, isRehearsal: true } }, 'rehearsal'],
  [{ outage, shuttingDownBy: 7 }, undefined],
])('says what happens next: %#', (values, context) =>
  expect(found(values).map(({ params }) => params['context'])).toEqual([context]),
)

test('accepts mains power, and waits out a flicker', () => {
  expect(found({})).toEqual([])
  expect(
    [outage, { ...outage, since: now - 5 }, { ...outage, isOnBattery: false }].map(
      (seen) => found({ outage: seen })[0]?.unsure,
    ),
  ).toEqual([undefined, true, true])
})
