import { expect, test } from 'vitest'
import { splitUser } from './split-user.ts'

const split = (typed: string) => splitUser(typed, 'pve', ['pam', 'pve', 'ldap'])

test('a realm typed after the name counts', () => {
  expect(split('lena')).toEqual({ username: 'lena', realm: 'pve' })
  expect(split(' root@pam ')).toEqual({ username: 'root', realm: 'pam' })
  expect(split('lena@example.com@ldap')).toEqual({ username: 'lena@example.com', realm: 'ldap' })
})

test('a suffix that is not a realm is part of the user name', () => {
  expect(split('lena@example.com')).toEqual({ username: 'lena@example.com', realm: 'pve' })
  expect(split('lena@')).toEqual({ username: 'lena@', realm: 'pve' })
})
