import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestNotRestored } from './guest-not-restored.ts'

test('reports a guest that only exists as a backup, with that backup', () => {
  const archive = 'nas:backup/vzdump-lxc-105-2026_12_20-14_05_09.tar.zst'
  const gone = { run: 12, vmid: 205, name: 'dns', node: 'solo', archive, isHere: true, hasFailed: false }
  expect(subjectsOf(guestNotRestored, { removedGuests: testReading([]) })).toEqual([])
  const facts = { removedGuests: testReading([gone]) }
  expect(subjectsOf(guestNotRestored, facts)).toEqual(['guest/205/restore'])
  expect(paramsOf(guestNotRestored, facts)).toMatchObject({ name: 'dns', archive, storage: 'nas', here: 1 })
})
