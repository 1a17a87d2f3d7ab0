import { expect, test } from 'vitest'
import { withoutPath } from './own-path.ts'

test.each([
  ['/steward/', '/'],
  ['/steward', '/'],
  ['/steward?from=a', '/?from=a'],
  ['/steward/api/session', '/api/session'],
  ['/api/session', '/api/session'],
  ['/stewards/', '/stewards/'],
])('%s is %s', (url, inside) => {
  expect(withoutPath('/steward')({ url })).toBe(inside)
  expect(withoutPath('')({ url })).toBe(url)
})
