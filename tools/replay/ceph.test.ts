import { expect, test } from 'vitest'
import { dataOf, recordingOf } from './testing/recordings.ts'

test('reads the hosts of OSDs and the failure domains of rules from a real CRUSH map', () => {
  expect(dataOf('cephCrushMap', recordingOf('ceph-by-osd-pve1-crush'))).toEqual({
    osds: [
      { id: 3, host: 'pve3' },
      { id: 2, host: 'pve2' },
      { id: 0, host: 'pve1' },
      { id: 1, host: 'pve1' },
    ],
    rules: [
      { name: 'replicated_rule', failureDomain: 'host' },
      { name: 'by-osd', failureDomain: 'osd' },
    ],
  })
})

test.each([
  ['ceph-healthy-pve1-status', 1],
  ['ceph-no-manager-pve1-status', 0],
])('%s shows whether a manager is active', (name, available) => {
  expect(dataOf('cephStatus', recordingOf(name))).toMatchObject({ mgrmap: { available } })
})
