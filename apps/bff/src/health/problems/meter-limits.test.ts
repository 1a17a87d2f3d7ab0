import { expect, test } from 'vitest'
import { systemClock } from '../../runtime/clock.ts'
import { createLog } from '../../runtime/log.ts'
import { createDiagnosis } from './diagnosis.ts'

const start = () => createDiagnosis({ cluster: 'a', clock: systemClock, log: createLog('silent'), remembered: null })

test('every meter has a threshold of its rule', () => {
  const { meters = {} } = start().judgement()
  expect(Object.values(meters).map(({ warn }) => typeof warn)).toEqual(Array.from({ length: 9 }, () => 'number'))
  expect(meters.storage).toEqual({ warn: 85, critical: 95 })
})

test('meters follow changed thresholds, the profile and disabled rules at once', async () => {
  const diagnosis = start()
  await diagnosis.changeSettings({
    profile: 'production',
    thresholds: { 'storage-filling.filling': 60 },
    switches: { 'node-cpu-high': false },
  })
  const { meters } = diagnosis.judgement()
  expect(meters).toMatchObject({ storage: { warn: 60, critical: 95 }, memory: { warn: 85, critical: 95 } })
  expect(meters?.cpu).toBeUndefined()
})
