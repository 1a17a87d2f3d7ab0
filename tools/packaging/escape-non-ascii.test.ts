import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { escapeNonAscii } from './escape-non-ascii.ts'

test('the escaped program behaves the same', () => {
  const code =
    "['…', `“${'客户机'}” 🙂`, /^[’é]$/.test('’'), /^[🙂]$/u.test('🙂'), /[^\\u2018-‟]/.test('“'), { größe: 1 }.größe]"
  const plain = escapeNonAscii(code)
  expect(plain).toMatch(/^[\x20-\x7E]+$/)
  expect(runInNewContext(plain)).toEqual(['…', '“客户机” 🙂', true, true, false, 1])
  expect(runInNewContext(code)).toEqual(runInNewContext(plain))
})

test('refuses text that would show the escape itself', () => {
  expect(() => escapeNonAscii('String.raw`\\d…`')).toThrow('String.raw')
  expect(escapeNonAscii('String.raw`\\d` + "…"')).toBe('String.raw`\\d` + "\\u2026"')
})
