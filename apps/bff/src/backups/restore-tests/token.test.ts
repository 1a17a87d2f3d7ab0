import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { testPool } from '@steward/runbooks'
import { openDatabase } from '../../data/store/database.ts'
import { fakeActor } from '../../changes/runs/testing/fake-actor.ts'
import { createRestoreTestToken } from './token.ts'

const database = await openDatabase(mkdtempSync(join(tmpdir(), 'steward-test-token-')))
afterAll(() => database.destroy())
const token = createRestoreTestToken({ database } as never)

test('outside its pool, the token may only audit and use backups', async () => {
  const { permissions } = await token.plan(fakeActor({}))
  const outside = permissions.flatMap(({ path, privileges }) => (path === `/pool/${testPool}` ? [] : privileges))
  expect(outside.filter((name) => !name.endsWith('.Audit'))).toEqual(['Datastore.AllocateSpace', 'VM.Backup'])
})

test('the token is not created if one of its roles was edited', async () => {
  const admin = fakeActor({ replies: { roles: [{ roleid: 'StewardTestSource', privs: 'VM.Allocate' }] } })
  await expect(token.create(admin)).rejects.toMatchObject({ code: 'token-refused' })
})
