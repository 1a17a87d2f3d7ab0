import { parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { inlineTextRule } from './lint-inline-text.ts'

test.each([
  ["page(['Open', '打开'])", true],
  ['const label = `启动 ${name}`', true],
  ['const option = <option>简体中文</option>', true],
  ["const params = { 'name.zh-CN': name }", true],
  ["const separator = locale === 'zh-CN' ? a : b", true],
  ['const isDate = /^\\d+年/.test(typed) // "2026年"', false],
  ["t('common:open')", false],
])('%j belongs in a message folder: %s', (text, expected) => {
  let isReported = false
  const visitor = inlineTextRule.create({ sourceCode: { text }, report: () => void (isReported = true) })
  new Visitor(visitor).visit(parseSync('sample.tsx', text).program)
  expect(isReported).toBe(expected)
})
