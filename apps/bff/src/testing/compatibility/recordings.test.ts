import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { version } from '../../version.ts'
import { recordedFormats } from './recordings.ts'

/** The release that has introduced each format. `pnpm generate` adds the current one. */
const formats: Record<string, string> = JSON.parse(readFileSync(join(import.meta.dirname, 'formats.json'), 'utf8'))

test('the format of every earlier release has one recording from tools/record-release.ts', () => {
  const released = Object.keys(formats).filter((format) => formats[format] !== version)
  expect(recordedFormats()).toEqual(expect.arrayContaining(released))
  expect(Object.keys(formats)).toEqual(expect.arrayContaining(recordedFormats()))
})
