import { expect, test } from 'vitest'
import { findingsOf, now } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsNotProtecting } from './ups-not-protecting.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsNotProtecting, upsInputs(values))

test('reports a UPS that would not bridge a power cut, once that has outlasted a self-test', () => {
  expect(found({})).toEqual([])
  expect([10, 60].map((age) => found({ gap: { reason: 'bypass', since: now - age } }))).toMatchObject([
    [{ unsure: true }],
    [{ severity: 'warning', params: { context: 'bypass' } }],
  ])
})
