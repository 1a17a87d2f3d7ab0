import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { version } from '../../version.ts'

const firstRequired = 13
const recorded = readdirSync(join(import.meta.dirname, 'releases'))

test('every earlier minor version since 0.13 has a recording from tools/record-release.ts', () => {
  const [major, minor = 0] = version.split('.').map(Number)
  expect(major, 'extend this test to the versions of each major one').toBe(0)
  const earlier = Array.from({ length: minor - firstRequired }, (_, index) => `0.${firstRequired + index}.`)
  expect(earlier.filter((prefix) => !recorded.some((file) => file.startsWith(prefix)))).toEqual([])
})
