import { expect, test } from 'vitest'
import { stripBasePath } from './base-path.ts'

test.each([
  ['/steward/', '/'],
  ['/steward', '/'],
  ['/steward?from=a', '/?from=a'],
  ['/steward/api/session', '/api/session'],
  ['/api/session', '/api/session'],
  ['/stewards/', '/stewards/'],
])('%s is %s', (url, inside) => {
  expect(stripBasePath('/steward')({ url })).toBe(inside)
  expect(stripBasePath('')({ url })).toBe(url)
})
