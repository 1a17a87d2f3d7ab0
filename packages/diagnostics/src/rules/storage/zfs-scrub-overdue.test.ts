import { expect, test } from 'vitest'
import { observedDisks, zfsPoolInputs } from '../../testing/disks.ts'
import { findingsOf, now } from '../../testing/inputs.ts'
import { zfsScrubOverdue } from './zfs-scrub-overdue.ts'

test.each([
  [69, {}, 0],
  [70, {}, 1],
  [70, { scan: 'scrub paused' }, 1],
  [70, { scan: 'scrub in progress' }, 0],
  [70, { health: 'DEGRADED' }, 0],
])('a pool without a scrub for %i days, with %j', (days, more, problems) => {
  const inputs = {
    ...zfsPoolInputs([{ name: 'tank', health: 'ONLINE', ...more }]),
    ...observedDisks({ unscrubbedSince: new Map([['alder/tank', now - days * 86_400]]) }),
  }
  expect(findingsOf(zfsScrubOverdue, inputs)).toHaveLength(problems)
})
