import { sqliteConnectionOf, type Database } from '../database.ts'
import { parseSealedJson, toSealedJson } from '../sealed-json.ts'

const columns = { runs: ['record', 'plan'], schedules: ['input', 'confirmed'], drafts: ['typed'] }

/** Encrypts the secrets that earlier releases stored as plain text. Migration 0031 only asks for it, as it has no key. */
export function sealStoredTexts(database: Database): void {
  const sqlite = sqliteConnectionOf(database)
  if (!sqlite.prepare("select 1 from settings where key = 'unsealed-texts'").get()) return
  for (const [table, names] of Object.entries(columns))
    for (const column of names) {
      const read = sqlite.prepare<[number], string>(`select ${column} from ${table} where rowid = ?`).pluck()
      const write = sqlite.prepare(`update ${table} set ${column} = ? where rowid = ?`)
      for (const row of sqlite
        .prepare<[], number>(`select rowid from ${table} where json_valid(${column})`)
        .pluck()
        .all()) {
        const sealed = toSealedJson(database, parseSealedJson(database, read.get(row) ?? 'null'))
        if (sealed.includes('"$sealed"')) write.run(sealed, row)
      }
    }
  sqlite.exec("delete from settings where key = 'unsealed-texts'")
  // The write-ahead log still contains the overwritten values.
  sqlite.pragma('wal_checkpoint(TRUNCATE)')
}
