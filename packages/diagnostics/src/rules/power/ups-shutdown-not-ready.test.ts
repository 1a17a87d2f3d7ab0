import { expect, test } from 'vitest'
import { findingsOf, now } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsShutdownNotReady } from './ups-shutdown-not-ready.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsShutdownNotReady, upsInputs(values))

test('is a warning on mains power, and critical on battery', () => {
  const obstacle = { reason: 'token', detail: 'root@pam!steward-ups' } as const
  const outage = { since: now, isOnBattery: true, isRehearsal: false, shutdownInMin: 3, runtimeMin: 20 }
  expect([{}, { obstacle }, { obstacle, outage }].map((values) => found(values)[0]?.severity)).toEqual([
    undefined,
    'warning',
    'critical',
  ])
})
