import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { migrations } from '../migrations/migrations.ts'
import { guestIdentityStore } from './guest-identities.ts'
import { versionStore } from './versions.ts'

test('after the update, earlier runs of a reused VMID belong to its former guest', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-identities-'))
  const earlier = Object.entries(migrations).filter(([name]) => name < '0020')
  const old = await openDatabase(directory, Object.fromEntries(earlier))
  const begin = (subject: string, name: string, at: number) =>
    versionStore(old).begin({ cluster: 'home', kind: 'guest', subject }, { name, memory: '512' }, at)
  await begin('200', 'payroll', 100)
  await begin('201', 'dns', 100)
  await begin('200', 'minecraft', 300)
  const run = {
    cluster: 'home',
    subject: 'guest/200',
    active: 0,
    user: 'root@pam',
    parent: null,
    record: '{}',
    plan: '{}',
  }
  for (const at of [200, 400])
    await old
      .insertInto('runs')
      .values({ ...run, key: String(at), started_at: at })
      .execute()
  await old.destroy()

  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true, force: true })
  })
  expect(await guestIdentityStore(database).list('home')).toMatchObject([
    { vmid: '200', name: 'minecraft', config: '{"name":"minecraft"}', lastRun: 1 },
    { vmid: '201', name: 'dns', lastRun: 0 },
  ])
})
