import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sql } from 'kysely'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { webPageStore } from '../tables/web-pages.ts'
import { migrations } from './migrations.ts'

test('links stay confirmed, and count as an administrator’s only if root@pam confirmed them last', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-page-checks-'))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 28)))
  const confirmedBy = { 100: ['kim@pve', 'root@pam'], 101: ['root@pam', 'kim@pve'], 102: [] }
  for (const [vmid, users] of Object.entries(confirmedBy)) {
    await sql`insert into web_pages values ('home', ${vmid}, 'http://a.lan/', 0)`.execute(old)
    const record = JSON.stringify({ runbook: 'guest-web-page', state: 'succeeded', input: { vmid: Number(vmid) } })
    for (const user of users)
      await sql`insert into runs (cluster, subject, active, user, key, started_at, record, plan)
        values ('home', ${vmid}, 0, ${user}, ${vmid + user}, 0, ${record}, '{}')`.execute(old)
  }
  await old.destroy()
  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true })
  })
  expect((await webPageStore(database).list('home')).map(({ trust }) => trust)).toEqual(['admin', 'user', 'user'])
})
