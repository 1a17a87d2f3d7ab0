import { expect, test } from 'vitest'
import { detectImageFormat, findFormatMismatch } from './image-format.ts'

const begins = (text: string, at = 0) => {
  const bytes = new Uint8Array(33_000)
  bytes.set(
    Array.from(text, (char) => char.codePointAt(0) ?? 0),
    at,
  )
  return bytes
}

test.each([
  ['QFI\xfb\0\0\0\x03', 0, 'qcow2'],
  ['KDMV', 0, 'vmdk'],
  ['ustar', 257, 'ova'],
  ['CD001', 32_769, 'iso'],
  ['BEA01', 32_769, 'iso'],
  ['NSR02', 32_769, 'iso'],
  ['PK\x03\x04', 0, 'packed'],
  ['conectix', 0, 'foreign'],
  ['\n<!DOCTYPE html>', 0, 'text'],
  ['', 0, 'raw'],
])('%j at %i begins %s', (text, at, format) => {
  expect(detectImageFormat(begins(text, at))).toEqual({ format, isPart: false })
})

test('an incomplete image is reported', () => {
  expect(detectImageFormat(begins('QFI\xfb\0\0\0\x03\0\0\0\0\0\0\x02\0')).isPart).toBe(true)
  expect(detectImageFormat(begins('# Disk DescriptorFile')).isPart).toBe(true)
})

test.each([
  ['iso', 'debian.iso', '', 0, 'other'],
  ['iso', 'debian.iso', 'CD001', 32_769, null],
  ['iso', 'udf.iso', 'BEA01', 32_769, null],
  ['iso', 'stick.img', '', 0, null],
  ['iso', 'debian.iso', '<html><body>Sign in</body></html>', 0, 'text'],
  ['vztmpl', 'debian.tar.zst', '\x28\xb5\x2f\xfd', 0, null],
  ['vztmpl', 'debian.tar', 'ustar', 257, null],
  ['vztmpl', 'debian.tar.gz', 'PK\x03\x04', 0, 'other'],
  ['vztmpl', 'debian.tar.gz', '<!doctype html>', 0, 'text'],
  ['import', 'debian.raw', '<!doctype html>', 0, 'text'],
  ['import', 'debian.raw', '', 0, null],
] as const)('a file for %s: the problem with %s and %j at %i is %s', (kind, name, text, at, found) => {
  expect(findFormatMismatch(kind, name, begins(text, at))).toBe(found)
})

test('a few bytes are not an ISO image', () => {
  expect(findFormatMismatch('iso', 'small.iso', new Uint8Array(41))).toBe('other')
})
