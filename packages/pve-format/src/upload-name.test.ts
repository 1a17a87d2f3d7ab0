import { expect, test } from 'vitest'
import { isValidUploadName, normalizeUploadName } from './upload-name.ts'

test.each([
  ['my file (1).iso', 'my_file__1_.iso'],
  [String.raw`C:\images\debian-13.qcow2`, 'debian-13.qcow2'],
  ['../../etc/passwd.img', 'passwd.img'],
  ['a"; filename="b.iso', 'a___filename__b.iso'],
])('%s is stored as %s', (given, kept) => {
  expect(normalizeUploadName(given)).toBe(kept)
})

test.each([
  ['iso', 'a.ISO', true],
  ['iso', 'a.qcow2', false],
  ['iso', '.iso', false],
  ['import', 'a.qcow2', true],
  ['import', 'a.QCOW2', false],
  ['vztmpl', 'a.tar.zst', true],
  ['vztmpl', 'a.zip', false],
] as const)('as %s, %s is accepted: %s', (content, name, taken) => {
  expect(isValidUploadName(content, name)).toBe(taken)
})
