import { expect, test } from 'vitest'
import { decodeTextFile } from './text-file.ts'

test('a replacement character is text, unlike the invalid bytes that it would replace', () => {
  expect(decodeTextFile(Uint8Array.of(0x61, 0xef, 0xbf, 0xbd))).toBe('a\uFFFD')
  expect(decodeTextFile(Uint8Array.of(0x61, 0xe4))).toBeNull()
})
