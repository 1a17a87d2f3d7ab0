import { array, assert, constantFrom, property } from 'fast-check'
import { expect, test } from 'vitest'
import { addressesInHostsFile, findHostsFileError, normalizeHostsFile } from './hosts-file.ts'

const files = array(constantFrom('192.0.2.1 ', '::1\t', 'alder', 'Alder ', ' ', '\u3000', '#', '\n', '\r\n'), {
  size: 'medium',
}).map((parts) => parts.join(''))

test('normalizing keeps the addresses, and leaves no indented entry or trailing comment', async () => {
  await assert(
    property(files, (text) => {
      const normal = normalizeHostsFile(text)
      expect(addressesInHostsFile(normal, 'alder')).toEqual(addressesInHostsFile(text, 'alder'))
      expect(normal).not.toMatch(/^[ \t]|^[^#\n].*#|\r/m)
      expect(normalizeHostsFile(normal)).toBe(normal)
    }),
    { seed: 1 },
  )
})

test('an error names its line as typed', () => {
  expect(findHostsFileError('# ü\r\n\r\nff02::1 all # x\r\nnas 192.0.2.9')).toEqual({ line: 4, word: 'nas' })
})
