import { expect, test } from 'vitest'
import { addOffloadingReceipts } from './messages.ts'

test('only systemd proves that offloading was turned off, and its newest line counts', () => {
  const text = 'Started steward-done-offloading-eno1.service - [systemd-run] /usr/bin/true.'
  const after = (program: string, at: number) =>
    addOffloadingReceipts(new Map([['eno1', 5]]), [{ at, program, text }]).get('eno1')
  expect([after('systemd', 9), after('systemd', 1), after('logger', 9)]).toEqual([9, 5, 5])
})
