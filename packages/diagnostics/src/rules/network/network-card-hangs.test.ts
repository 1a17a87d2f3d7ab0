import { expect, test } from 'vitest'
import { findingsOf } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { networkCardHangs } from './network-card-hangs.ts'

test('names the card only in the explanation, which needs the permission for the journal', () => {
  const [found] = findingsOf(
    networkCardHangs,
    journalInputs([journalEvent('e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:')]),
  )
  expect(found?.explanation?.cause?.detail?.en).toContain('eno1')
  expect(JSON.stringify({ ...found, explanation: null })).not.toContain('eno1')
  expect(
    findingsOf(networkCardHangs, journalInputs([journalEvent('I/O error, dev nvme0n1, sector 8 op 0x0:(READ)')])),
  ).toEqual([])
})

test.each([
  ['eno1', 1, 0],
  ['eno1', -1, 1],
  ['eno2', 1, 1],
])('offloading turned off on %s, %i s after the hang, leaves %i problems', (card, afterSec, count) => {
  const hang = journalEvent('e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:')
  const offloadingOffAt = new Map([[card, hang.at + afterSec]])
  expect(findingsOf(networkCardHangs, journalInputs([hang], { offloadingOffAt }))).toHaveLength(count)
})
