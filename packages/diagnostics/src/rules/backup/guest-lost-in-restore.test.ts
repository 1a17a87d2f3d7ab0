import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestLostInRestore } from './guest-lost-in-restore.ts'
import { guestNotRestored } from './guest-not-restored.ts'

test('reports a guest that a failed restore has removed, separately from those of joining nodes', () => {
  const archive = 'nas:backup/vzdump-lxc-105-2026_12_20-14_05_09.tar.zst'
  const gone = { run: 12, vmid: 205, name: 'dns', node: 'solo', archive, isHere: true, hasFailed: true }
  const facts = { removedGuests: testReading([gone]) }
  expect(subjectsOf(guestLostInRestore, facts)).toEqual(['guest/205/restore'])
  expect(subjectsOf(guestNotRestored, facts)).toEqual([])
  const joined = { removedGuests: testReading([{ ...gone, hasFailed: false }]) }
  expect(subjectsOf(guestLostInRestore, joined)).toEqual([])
})
