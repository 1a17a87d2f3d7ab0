import { expect, test } from 'vitest'
import { replaceUnprintable } from './printable.ts'

test('joiners are part of the text, unlike marks that hide or reorder it', () => {
  expect(replaceUnprintable('a\u200Cb\u200Dc\u200Bd\u202Ee', ' ')).toBe('a\u200Cb\u200Dc d e')
})
