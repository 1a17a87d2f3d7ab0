import { expect, test } from 'vitest'
import { findingsOf, testReading } from '../../testing/inputs.ts'
import { guestDisksLost } from './guest-disks-lost.ts'

const rebuilt = { node: 'alder', isMember: true, isReadable: true, reinstalledAt: null, failure: null }

test('names the volumes that a guest has lost with its node', () => {
  const lostDisks = [{ vmid: 101, name: 'web', volumes: ['fast:vm-101-disk-0'], isWhollyLost: true }]
  expect(findingsOf(guestDisksLost, { installations: testReading([rebuilt]) })).toEqual([])
  expect(findingsOf(guestDisksLost, { installations: testReading([{ ...rebuilt, lostDisks }]) })).toMatchObject([
    { subject: { kind: 'guest', id: '101' }, params: { volumes: 'fast:vm-101-disk-0', context: 'all' } },
  ])
})
