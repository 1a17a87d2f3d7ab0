import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test } from 'vitest'
import { cluster, openWorld, params } from '../../changes/runs/testing/world.ts'
import { openDatabase } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { actorTokenStore } from '../../data/store/tables/actor-tokens.ts'
import { runSignInStore } from '../../data/store/tables/run-sign-ins.ts'

/** The services for credentials remove the rows that they have loaded at the start, so these have to be valid. */
async function storeCredentials(dataDir: string) {
  const database = await openDatabase(dataDir)
  const seal = loadSecretCipher(dataDir, null)
  await actorTokenStore(database, seal).save({ cluster, user: 'ann@pve!script', token: 'secret' })
  const holders = [{ cluster, user: 'ann@pve', ticket: null, ticketAt: 0 }]
  await runSignInStore(database, seal).save({ run: 1, until: 2 ** 32, holders })
  await database.destroy()
}

const anyValue: Record<string, unknown> = { INTEGER: 0, REAL: 0, TEXT: '{}', BLOB: Buffer.alloc(0) }

function insertAnyRow(sqlite: SQLite.Database, table: string) {
  const columns = sqlite.pragma(`table_info(${table})`) as { name: string; type: string }[]
  const values = columns.map(({ name, type }) => (name === 'cluster' ? cluster : anyValue[type]))
  sqlite.prepare(`insert into ${table} values (${values.map(() => '?').join()})`).run(values)
}

test('of all tables with a cluster column, only the audit log keeps rows of a removed cluster', async () => {
  const world = await openWorld('single-node')
  onTestFinished(() => world.end())
  await world.restart(undefined, () => storeCredentials(world.steward.dataDir))
  await world.root.signIn(cluster)
  const sqlite = new SQLite(join(world.steward.dataDir, 'steward.db'))
  onTestFinished(() => void sqlite.close())
  const tables = sqlite
    .prepare<[], string>("select t.name from sqlite_schema t, pragma_table_info(t.name) c where c.name = 'cluster'")
    .pluck()
    .all()
  const hasRows = (table: string) => sqlite.prepare(`select 1 from ${table} where cluster = ?`).get(cluster)
  for (const table of tables) if (!hasRows(table)) insertAnyRow(sqlite, table)

  await world.root.call('removeConnection', { params, body: { removeReader: false } })

  expect(tables.filter(hasRows), 'register a clean-up with onClusterRemoved').toEqual(['audit'])
})
