import { expect, test } from 'vitest'
import { readKeyFile } from './key-files.ts'

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl jörg@laptop'
const codes = (text: string) => Array.from(text, (letter) => letter.charCodeAt(0))

test('reads a key that PowerShell has saved as UTF-16', () => {
  const bytes = new Uint8Array(new Uint16Array(codes(`\uFEFF${key}\r\n`)).buffer)
  expect(readKeyFile('id.pub', bytes)).toEqual({ keys: [key], problems: [] })
})

test('names the encoding of a file in a code page', () => {
  expect(readKeyFile('id.pub', new Uint8Array(codes(key)))).toEqual({ keys: [], problems: [{ kind: 'encoding' }] })
})

test('names the line of a key that is cut off', () => {
  const bytes = new TextEncoder().encode(`# keys\n${key}\n${key.slice(0, 40)}\n`)
  expect(readKeyFile('keys', bytes)).toEqual({ keys: [key], problems: [{ kind: 'skipped', file: 'keys', line: 3 }] })
})
