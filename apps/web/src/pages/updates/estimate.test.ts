import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { estimateUpdate } from './estimate.ts'

const running = [
  { ...guestRow(101), kind: 'qemu' },
  { ...guestRow(102), kind: 'lxc' },
  { ...guestRow(103), kind: 'qemu' },
] as const
const offOf = (moving: number[], reboots: boolean) =>
  estimateUpdate({ running, moves: ({ vmid }) => moving.includes(vmid), packages: 20, reboots }).outages.map(
    ({ guests, minutes }) => [guests.map(({ vmid }) => vmid), minutes],
  )

test('guests that stay are off during the reboot, and migrated containers restart twice', () => {
  expect(offOf([101, 102], true)).toEqual([
    [[103], 5],
    [[102], 2],
  ])
})

test('without a reboot, guests that stay keep running', () => {
  expect(offOf([], false)).toEqual([])
})
