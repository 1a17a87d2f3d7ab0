import { expect, test } from 'vitest'
import { fakeActor } from '../testing/fake-actor.ts'
import { findMissingPermissions, hasPermissionsNow } from './missing-permissions.ts'

const path = '/vms/101'
const backUp = { path, privilege: 'VM.Backup', or: 'VM.Allocate', orOn: '/pool/family' }
const needs = [{ path, privilege: 'VM.Audit' }, backUp]
const onGuest = (...privileges: string[]) => ({ [path]: Object.fromEntries(privileges.map((name) => [name, 1])) })

test.each([
  [{}, ['VM.Audit', 'VM.Backup']],
  [onGuest('VM.Audit'), ['VM.Backup']],
  [onGuest('VM.Backup'), ['VM.Audit']],
  [onGuest('VM.Audit', 'VM.Backup'), []],
  [onGuest('VM.Audit', 'VM.Allocate'), []],
  [{ ...onGuest('VM.Audit'), '/pool/family': { 'VM.Backup': 1 } }, []],
  [{ ...onGuest('VM.Audit'), '/vms/102': { 'VM.Backup': 1 } }, ['VM.Backup']],
])('a user with %j lacks %j, alone and in a batch', async (permissions, missing) => {
  const actor = fakeActor({ permissions })
  for (const batch of [undefined, { roles: async () => new Map() } as never])
    expect((await findMissingPermissions(actor, needs, batch)).map(({ privilege }) => privilege)).toEqual(missing)
  expect(await hasPermissionsNow(actor, needs)).toBe(missing.length === 0)
})

test.each(['VM.Backup', 'VM.Allocate'])('%s counts if it was granted since the last reading', async (privilege) => {
  const actor = fakeActor({ permissions: {}, replies: { accessPermissions: onGuest(privilege) } })
  expect(await findMissingPermissions(actor, [backUp])).toEqual([])
})

test('a failed reading does not count as a grant', async () => {
  const batch = { roles: () => Promise.reject(new Error('no answer')) }
  await expect(findMissingPermissions(fakeActor({ permissions: {} }), needs, batch as never)).rejects.toThrow(
    'no answer',
  )
})
