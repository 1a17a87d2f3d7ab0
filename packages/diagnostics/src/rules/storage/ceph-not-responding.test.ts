import { expect, test } from 'vitest'
import { findingsOf, quorum, testReading } from '../../testing/inputs.ts'
import { cephNotResponding } from './ceph-not-responding.ts'

const timeout = { error: 'got timeout' }

test.each([
  ['times out', timeout, 'quorate', 1],
  ['times out in a cluster without quorum', timeout, 'lost', 0],
  ['responds with errors', { health: 'HEALTH_ERR', checks: [], osds: 3, osdsUp: 0 }, 'quorate', 0],
  ['is not installed', null, 'quorate', 0],
] as const)('a Ceph that %s', (_, ceph, state, count) => {
  expect(
    findingsOf(cephNotResponding, { ceph: testReading(ceph), quorum: testReading(quorum({ state })) }),
  ).toHaveLength(count)
})
