import { expect, test } from 'vitest'
import { findingsOf, now } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsNotAnswering } from './ups-not-answering.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsNotAnswering, upsInputs(values))

const failure = (age: number) => ({ reason: 'stale', since: now - age }) as const

test('reports lasting silence with its reason, unless everything is shut down', () => {
  expect(found({})).toEqual([])
  expect(found({ failure: failure(120) })).toMatchObject([{ params: { context: 'stale', host: 'nas' } }])
  const cases = [{ failure: failure(120) }, { failure: failure(60) }, { failure: failure(120), shuttingDownBy: 7 }]
  expect(cases.map((values) => found(values)[0]?.unsure)).toEqual([undefined, true, true])
})
