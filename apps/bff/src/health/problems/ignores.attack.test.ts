import type { GuestRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { compileIgnores } from './ignores.ts'
import { compileWildcard } from './wildcard.ts'

test.each([
  ['test-*', 'test-web', true],
  ['test-*', 'my-test-web', false],
  ['*-old', 'web-old', true],
  ['*-old', 'web-older', false],
  ['a*a', 'a', false],
  ['a*a', 'aa', true],
  ['*b*b', 'ab', false],
  ['a*b*c', 'a-b-b-c', true],
  ['a*b*c', 'a-c-b', false],
  ['web', 'web', true],
  ['web', 'web2', false],
  ['*', '', true],
  ['**', 'x', true],
  ['w.b', 'web', false],
  ['(a+)+$', 'aaa', false],
])('%s and %s: %s', (pattern, name, fits) => {
  expect(compileWildcard(pattern)(name)).toBe(fits)
})

/** As a regular expression, each of these would take more than a lifetime, and the test would run out of time. */
test.each(['*a'.repeat(60), `${'*'.repeat(190)}b`, `${'a*'.repeat(99)}b`])(
  'a pattern of many stars is answered at once: %s',
  (pattern) => {
    const guest = { name: 'a'.repeat(4000) } as GuestRow
    const ignored = compileIgnores([`name:${pattern}`, `any-rule=name:${pattern}`], new Map([['100', guest]]))
    expect(ignored('any-rule', { kind: 'guest', id: '100' })).toBe(pattern.endsWith('a'))
  },
)
