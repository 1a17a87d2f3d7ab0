import { expect, test } from 'vitest'
import { findingsOf } from '../../testing/inputs.ts'
import { upsInputs } from '../../testing/ups.ts'
import { upsShutdownRunning } from './ups-shutdown-running.ts'

const found = (values: Parameters<typeof upsInputs>[0]) => findingsOf(upsShutdownRunning, upsInputs(values))

test('names the change, and stands for the power cut', () => {
  expect(found({})).toEqual([])
  expect(found({ shuttingDownBy: 7 })).toMatchObject([{ params: { run: 7 }, explains: [{ id: 'ups' }] }])
})
