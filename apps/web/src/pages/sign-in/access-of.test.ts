import type { Session } from '@steward/contracts'
import { expect, test } from 'vitest'
import { sessionAccessLevel } from './access-of.ts'

const session = (mode: Session['mode'], clusters: string[]): Session => ({
  user: 'lena@pve',
  mode,
  readOnly: mode !== 'signed-in',
  clusters,
  admin: false,
  administers: [],
  ownGuests: [],
  consoles: [],
  shells: [],
  expiresAt: 0,
  idleExpiresAt: 0,
})

test('only a sign-in gives everything, and in a named cluster only its own', () => {
  expect(sessionAccessLevel(null, undefined)).toBe(0)
  expect(sessionAccessLevel(session('known', []), undefined)).toBe(1)
  expect(sessionAccessLevel(session('terminal', []), 'home')).toBe(1)
  expect(sessionAccessLevel(session('signed-in', ['home']), undefined)).toBe(2)
  expect(sessionAccessLevel(session('signed-in', ['home']), 'home')).toBe(2)
  expect(sessionAccessLevel(session('signed-in', ['home']), 'office')).toBe(1)
})
