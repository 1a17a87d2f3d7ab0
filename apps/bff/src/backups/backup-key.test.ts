import { expect, test } from 'vitest'
import { createBackupKey } from './backup-key.ts'

test('a key has the fingerprint that Proxmox Backup Server computes for it', () => {
  const key = Buffer.from(Array.from({ length: 32 }, (_, at) => at))
  const { file, fingerprint } = createBackupKey(Date.UTC(2026, 0, 2, 3, 4, 5), key)
  expect(fingerprint.split(':').map((pair) => Number.parseInt(pair, 16))).toEqual([
    14, 171, 212, 70, 11, 110, 185, 202, 52, 80, 35, 222, 226, 183, 120, 199, 144, 229, 74, 22, 131, 185, 101, 156, 10,
    87, 174, 25, 144, 144, 21, 155,
  ])
  const time = '2026-01-02T03:04:05Z'
  expect(JSON.parse(file)).toEqual({
    kdf: null,
    created: time,
    modified: time,
    data: key.toString('base64'),
    fingerprint,
  })
})

test('no two keys are the same', () => {
  expect(createBackupKey(0).fingerprint).not.toBe(createBackupKey(0).fingerprint)
})
