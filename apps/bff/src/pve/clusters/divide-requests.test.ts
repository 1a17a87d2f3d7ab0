import { expect, test } from 'vitest'
import { aboutOf, isHang } from './divide-requests.ts'

test('a call hangs if its node gave no response in time, not if the daemon was restarted during the call', () => {
  expect(isHang({ status: 596, reason: 'Connection timed out' })).toBe(true)
  expect(isHang({ status: 596, reason: 'Broken pipe' })).toBe(false)
  expect(isHang({ status: 596, reason: 'Unexpected end-of-file' })).toBe(false)
  expect(isHang({ status: 595, reason: 'Connection timed out' })).toBe(false)
})

test('storages, which the statistics also read, are distinguished from disks, which may hang unnoticed', () => {
  expect(aboutOf('/nodes/ash/storage')).toBe('storage')
  expect(aboutOf('/nodes/ash/storage/nas/status')).toBe('storage')
  expect(aboutOf('/nodes/ash/storage/nas/content')).toBe('content')
  expect(aboutOf('/nodes/ash/vzdump/extractconfig')).toBe('content')
  expect(aboutOf('/nodes/ash/services')).toBe('system')
  expect(aboutOf('/nodes/ash/disks/list')).toBe('node')
  expect(aboutOf('/nodes/ash/qemu/105/agent/info')).toBe('guest/105')
})
