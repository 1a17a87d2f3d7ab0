import { expect, test } from 'vitest'
import { allPrivileges, fakeRequestAuth } from './testing/fake-request-auth.ts'
import { requireAdminOfAllGuests, requireAllPrivileges } from './wide-access.ts'

const root = { user: 'root@pam', privileges: allPrivileges }
const lena = (changes = {}) => ({ user: 'lena@pve', privileges: { ...allPrivileges, ...changes } })

test.each([
  ['root in both clusters', [root, root], true],
  ['root in only one', [root, lena()], false],
  ['root of another realm', [{ ...root, user: 'root@pve' }], false],
  ['the set-up', [], false],
  [
    'a user whose privilege does not propagate in one cluster',
    [lena(), lena({ 'Permissions.Modify': 0 })],
    'forbidden',
  ],
  ['a user who lacks one', [root, lena({ 'Permissions.Modify': undefined })], 'forbidden'],
])('a backup for %s', async (_, signIns, expected) => {
  const result = requireAllPrivileges(fakeRequestAuth(...signIns) as never, {} as never)
  expect(
    await result.then(
      ({ isRoot }) => isRoot,
      ({ code }) => code,
    ),
  ).toBe(expected)
})

test('boards and notifications need the guests of every cluster', () => {
  const requestAuth = fakeRequestAuth(root, lena({ 'VM.Audit': 0 }))
  expect(() => requireAdminOfAllGuests(requestAuth as never, {} as never)).toThrow('VM.Audit')
})
