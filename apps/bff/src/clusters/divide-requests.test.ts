import { expect, test } from 'vitest'
import { callSubjectOf, isHangReply } from './divide-requests.ts'

test('a call hangs if its node gave no response in time, not if the daemon was restarted during the call', () => {
  expect(isHangReply({ status: 596, reason: 'Connection timed out' })).toBe(true)
  expect(isHangReply({ status: 596, reason: 'Broken pipe' })).toBe(false)
  expect(isHangReply({ status: 596, reason: 'Unexpected end-of-file' })).toBe(false)
  expect(isHangReply({ status: 595, reason: 'Connection timed out' })).toBe(false)
})

test('storages, which the statistics also read, are distinguished from disks, which may hang unnoticed', () => {
  expect(callSubjectOf('/nodes/ash/storage')).toBe('storage')
  expect(callSubjectOf('/nodes/ash/storage/nas/status')).toBe('storage')
  expect(callSubjectOf('/nodes/ash/storage/nas/content')).toBe('content')
  expect(callSubjectOf('/nodes/ash/vzdump/extractconfig')).toBe('content')
  expect(callSubjectOf('/nodes/ash/services')).toBe('system')
  expect(callSubjectOf('/nodes/ash/disks/list')).toBe('node')
  expect(callSubjectOf('/nodes/ash/qemu/105/agent/info')).toBe('guest/105')
})
