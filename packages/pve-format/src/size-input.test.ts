import { expect, test } from 'vitest'
import { parseSizeInput } from './size-input.ts'

const mib = 1024 ** 2

test.each([
  ['8', 8192],
  ['8G', 8192],
  [' 8 gb ', 8192],
  ['512 MiB', 512],
  ['1,5 GiB', 1536],
  ['0,125', 128],
  ['1.5t', 1536 * 1024],
])('“%s” in a field for GiB is %i MiB', (text, expected) => {
  expect(parseSizeInput(text, 'GiB')).toBe(expected * mib)
})

test.each(['', 'G', '-1', '8 apples', '1e3', '1,024', '1.5.2'])('“%s” is no size', (text) => {
  expect(parseSizeInput(text, 'MiB')).toBeNull()
})
