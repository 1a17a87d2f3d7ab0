import { expect, test } from 'vitest'
import { decodeSshKeys } from './ssh-keys.ts'

test('reads keys with a comment in either encoding', () => {
  expect(decodeSshKeys('ssh-ed25519%20AAAA%20J%C3%B6rg%0A')).toBe('ssh-ed25519 AAAA Jörg')
  expect(decodeSshKeys('ssh-ed25519%20AAAA%20J%F6rg')).toBe('ssh-ed25519 AAAA Jörg')
  expect(decodeSshKeys(undefined)).toBe('')
})
