import { expect, test } from 'vitest'
import { findChecksum, parseChecksum, checksumFor } from './checksums.ts'

const a = 'a1'.repeat(32)
const b = 'b2'.repeat(32)
const long = 'c3'.repeat(64)
const sha256 = (value: string) => ({ algorithm: 'sha256', value })

test('in a list of hashes and names, only the exact name counts', () => {
  const list = `${b} *ubuntu-26.04-server-cloudimg-amd64v3.img\n${a} *ubuntu-26.04-server-cloudimg-amd64.img\n`
  expect(findChecksum(list, 'ubuntu-26.04-server-cloudimg-amd64.img')).toEqual(sha256(a))
  expect(findChecksum(list, 'cloudimg-amd64.img')).toBeNull()
  expect(findChecksum(`${a} Leap-15.6.qcow2`, 'Leap-15.6.qcow2')).toEqual(sha256(a))
  expect(findChecksum(`${long}  ./debian-13.qcow2`, 'debian-13.qcow2')).toEqual({ algorithm: 'sha512', value: long })
})

test('reads hashes after names, with comments in between and a repeated name', () => {
  const line = `SHA256 (Rocky-10.qcow2) = ${a}`
  expect(findChecksum(`# Rocky-10.qcow2: 571998208 bytes\n${line}\n${line}\n`, 'Rocky-10.qcow2')).toEqual(sha256(a))
  expect(findChecksum(`${line}\nSHA256 (Rocky-10.qcow2) = ${b}`, 'Rocky-10.qcow2')).toBeNull()
})

test('reads the same from a signed text', () => {
  const signed = `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n# F.qcow2: 1 bytes\nSHA256 (F.qcow2) = ${a}\n-----BEGIN PGP SIGNATURE-----\n\niQIzBAEBCAAdFiEE\n=abcd\n-----END PGP SIGNATURE-----\n`
  expect(findChecksum(signed, 'F.qcow2')).toEqual(sha256(a))
})

test('a hash without a name, or under another one, only counts in the image’s own file', () => {
  expect(findChecksum(`${long}\n`, 'alpine.qcow2')).toBeNull()
  expect(findChecksum(`${long}\n`, 'alpine.qcow2', { own: true })).toEqual({ algorithm: 'sha512', value: long })
  const elsewhere = `${a}  openSUSE-Tumbleweed-Snapshot20261026.qcow2`
  expect(findChecksum(elsewhere, 'openSUSE-Tumbleweed.qcow2')).toBeNull()
  expect(findChecksum(elsewhere, 'openSUSE-Tumbleweed.qcow2', { own: true })).toEqual(sha256(a))
  expect(findChecksum(`${a}  one.qcow2\n${b}  two.qcow2`, 'three.qcow2', { own: true })).toBeNull()
})

test('pages that are not lists contain no checksum', () => {
  expect(findChecksum('<html>502 Bad Gateway</html>', 'a.img', { own: true })).toBeNull()
  expect(findChecksum('', 'a.img', { own: true })).toBeNull()
})

test('accepts a pasted hash or its whole line', () => {
  expect(parseChecksum(` ${a.toUpperCase()} `)).toEqual(sha256(a))
  expect(parseChecksum(`${long}  debian-13.qcow2`)).toEqual({ algorithm: 'sha512', value: long })
  expect(parseChecksum('d41d8cd98f00b204e9800998ecf8427e')).toBeNull()
  expect(parseChecksum('a'.repeat(65))).toBeNull()
})

test('takes the stronger of two checksums with different algorithms', () => {
  const list = `SHA256 (a.img) = ${a}\nSHA512 (a.img) = ${long}`
  expect(findChecksum(list, 'a.img')).toEqual({ algorithm: 'sha512', value: long })
  expect(findChecksum(`${list}\nSHA256 (a.img) = ${b}`, 'a.img')).toBeNull()
})

const [arm, amd] = ['a'.repeat(64), 'b'.repeat(64)]
test.each([
  ['a bare hash', `sha256:${amd}`, amd],
  ['a list', `${arm}  os-arm64.qcow2\r\n${amd} *os-amd64.qcow2\r\n`, amd],
  ['a list without its line breaks', `${arm}  os-arm64.qcow2 ${amd}  ./os-amd64.qcow2`, amd],
  ['a tagged list', `SHA256 (os-arm64.qcow2) = ${arm} SHA256 (os-amd64.qcow2) = ${amd}`, amd],
  ['the line of another file', `${arm}  os-arm64.qcow2`, undefined],
  ['two hashes without names', `${arm} ${amd}`, undefined],
])('a download takes its checksum from %s', (_, typed, expected) => {
  expect(checksumFor(typed, 'https://example.org/images/os-amd64.qcow2?mirror=1')?.value).toBe(expected)
})
