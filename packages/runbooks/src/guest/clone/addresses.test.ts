import { expect, test } from 'vitest'
import { addressChecks, noAddressReadings } from './addresses.ts'

const configured = { address: '192.0.2.9', vmid: 105 }
const reported = { ...configured, isReported: true as const }

test.each([
  [{}, 'ok clone.address-free'],
  [{ used: [reported] }, 'warning clone.address-reported'],
  [{ used: [configured, reported] }, 'block clone.address-taken'],
  [{ strangers: ['192.0.2.9'] }, 'warning clone.address-answers'],
])('an address with %j gets only %s', (readings, expected) => {
  const checks = addressChecks({ ...noAddressReadings, ...readings })
  expect(checks.map(({ level, says }) => `${level} ${says.key}`)).toEqual([expected])
})
