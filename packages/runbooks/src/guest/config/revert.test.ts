import { expect, test } from 'vitest'
import type { GuestNow } from '../../pve-reader.ts'
import { guest } from '../testing/guest.ts'
import { guestRevert } from './revert.ts'

const input = guestRevert.input.parse({ vmid: 101, lines: { memory: '512' } })
const readings = {
  quorate: true,
  self: false,
  stuck: null,
  digest: '',
  before: {},
  wanted: {},
  impossible: [],
  left: [],
}
const nextFor = (more: Partial<GuestNow>, ...remarks: string[]) =>
  guestRevert
    .next?.(input, { ...readings, guest: { ...guest, ...more }, memoryFree: null, hostname: null }, new Set(remarks))
    .map((run) => run.input)

test('after putting settings back, a stopped guest can be started and a running one rebooted', () => {
  expect(nextFor({ status: 'stopped' })).toEqual([{ vmid: 101, action: 'start' }])
  expect(nextFor({ status: 'stopped', template: true })).toEqual([])
  expect(nextFor({})).toEqual([])
  expect(nextFor({}, 'config.waits')).toEqual([{ vmid: 101, action: 'reboot' }])
})
