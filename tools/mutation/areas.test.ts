import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { areas } from './areas.ts'

const root = join(import.meta.dirname, '../..')

/** `{a,b}` still matches after `b` has moved, so each alternative is tried by itself. */
function alternativesOf(pattern: string): string[] {
  const [braces, list = ''] = /\{([^{}]*)\}/.exec(pattern) ?? []
  return braces ? list.split(',').flatMap((item) => alternativesOf(pattern.replace(braces, item))) : [pattern]
}

test.each(Object.entries(areas))('every pattern of the area %s matches a file', (_, { sources, tests }) => {
  const patterns = [...sources, ...tests].flatMap(alternativesOf)
  expect(patterns.filter((pattern) => globSync(pattern, { cwd: root }).length === 0)).toEqual([])
})
