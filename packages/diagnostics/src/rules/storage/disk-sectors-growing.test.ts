import { expect, test } from 'vitest'
import { diskInputs, observedDisks } from '../../testing/disks.ts'
import { findingsOf, now } from '../../testing/inputs.ts'
import { diskSectorsGrowing } from './disk-sectors-growing.ts'

test.each([
  ['have grown this month', 0, 29, 1],
  ['grew earlier', 0, 31, 0],
  ['have become fewer', 9, 1, 0],
])('bad sectors that %s', (_, count, days, problems) => {
  const badSectors = [
    { count, until: now - days * 86_400 },
    { count: 8, until: now },
  ]
  const inputs = {
    ...diskInputs([{ devpath: '/dev/sda', serial: 'A', badSectors: 8 }]),
    ...observedDisks({ disks: new Map([['alder/A', { firstSeenAt: 0, lastSeenAt: now, badSectors }]]) }),
  }
  expect(findingsOf(diskSectorsGrowing, inputs)).toHaveLength(problems)
})
