import { expect, test } from 'vitest'
import { evidenceInChinese } from './zh-CN/evidence.ts'

const rules = import.meta.glob<string>('../../../../packages/diagnostics/src/rules/**/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
})

test('data that a rule has used is labelled in Chinese wherever its label is more than the name of a field', () => {
  const labels = Object.values(rules)
    .flatMap((source) => [...source.matchAll(/\bevidenceFrom\([^'`,]+, '([^']+ [^']+)'/g)])
    .map(([, label = '']) => label)
  expect(labels.length).toBeGreaterThan(20)
  expect(labels.filter((label) => evidenceInChinese(label) === label)).toEqual([])
})

test('names of nodes and settings in evidence are not translated', () => {
  expect(evidenceInChinese('quorate as left sees it')).toBe('left 是否有仲裁')
  expect(evidenceInChinese('answer of birch')).toBe('birch 的响应')
  expect(evidenceInChinese('onboot')).toBe('onboot')
})
