import { expect, test } from 'vitest'
import { normalizeTags } from './tags.ts'

test('tags are unique, lower case and sorted, unless the cluster’s options say otherwise', () => {
  const typed = 'Web;app,zeta app'
  expect(normalizeTags(typed, '')).toBe('app;web;zeta')
  expect(normalizeTags(typed, 'ordering=config')).toBe('web;app;zeta')
  expect(normalizeTags('b;B', 'case-sensitive=1')).toBe('B;b')
})
