import { expect, test } from 'vitest'
import { parseAptUpdateLog } from './apt-log.ts'

// The log of a node without a connection, whose task ended with OK (measured on 9.2).
const cutOff = [
  'starting apt-get update',
  'Ign:1 http://deb.debian.org/debian trixie InRelease',
  'Err:1 http://deb.debian.org/debian trixie InRelease',
  "  Temporary failure resolving 'deb.debian.org'",
  'Reading package lists...',
  "W: Failed to fetch http://deb.debian.org/debian/dists/trixie/InRelease  Temporary failure resolving 'deb.debian.org'",
  'W: Some index files failed to download. They have been ignored, or old ones used instead.',
  'TASK OK',
]

test('the first list that was not fetched is named with the reason', () => {
  expect(parseAptUpdateLog(cutOff)).toEqual({
    missed: "http://deb.debian.org/debian/dists/trixie/InRelease Temporary failure resolving 'deb.debian.org'",
    some: false,
  })
  expect(parseAptUpdateLog(['Hit:1 http://deb.debian.org/debian trixie InRelease', ...cutOff]).some).toBe(true)
  expect(parseAptUpdateLog(['Get:1 http://deb.debian.org/debian trixie InRelease [140 kB]'])).toEqual({
    missed: null,
    some: true,
  })
})
