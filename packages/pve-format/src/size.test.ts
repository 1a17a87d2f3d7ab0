import { expect, test } from 'vitest'
import { bytesToGib, formatDisplaySize } from './size.ts'

test('small disks do not become 0', () => {
  expect([34_896_609_280, 1_073_741_824, 50_331_648, 0].map(bytesToGib)).toEqual([32.5, 1, 0.047, 0])
})

test('a size is shown in a unit in which it is at least 1', () => {
  const mib = 1024 ** 2
  expect([0, 41, 48 * mib, 345_000_000, 1536 * mib, 2048 * 1024 * mib].map(formatDisplaySize)).toEqual([
    '0 B',
    '41 B',
    '48 MiB',
    '329 MiB',
    '1.5 GiB',
    '2048 GiB',
  ])
})
