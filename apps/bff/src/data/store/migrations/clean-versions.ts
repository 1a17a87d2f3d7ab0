import { redactSetting, withoutSecretSettings } from '@steward/pve-format'
import type SQLite from 'better-sqlite3'

type Row = { id: number; text: string }
type Change = [key: string, from: string | null, to: string | null]

/**
 * Earlier releases missed passwords among free options, such as those of a mount or a container's command. This runs
 * before the database is copied for a migration, so that the copy does not contain them either.
 */
export function removeSecretsFromVersions(sqlite: SQLite.Database): void {
  if (!sqlite.prepare("select 1 from sqlite_master where type = 'table' and name = 'versions'").get()) return
  const cleaned = sqlite.transaction(
    () => clean(sqlite, 'version_subjects', 'settings', ofSettings) + clean(sqlite, 'versions', 'changes', ofChanges),
  )()
  // Truncate the write-ahead log, which still contains the overwritten values.
  if (cleaned > 0) sqlite.pragma('wal_checkpoint(TRUNCATE)')
}

function clean(sqlite: SQLite.Database, table: string, column: string, without: (text: string) => string): number {
  const cleaned: Row[] = []
  for (const { id, text } of sqlite.prepare<[], Row>(`select id, ${column} as text from ${table}`).iterate()) {
    const rest = without(text)
    if (rest !== text) cleaned.push({ id, text: rest })
  }
  const write = sqlite.prepare(`update ${table} set ${column} = :text where id = :id`)
  for (const row of cleaned) write.run(row)
  return cleaned.length
}

const ofSettings = (text: string) => JSON.stringify(withoutSecretSettings(JSON.parse(text)))

function ofChanges(text: string): string {
  const changes: Change[] = JSON.parse(text)
  return JSON.stringify(
    changes.flatMap(([key, ...lines]) => {
      const [from, to] = lines.map((line) => (line === null ? null : redactSetting(key, line)))
      return from === to ? [] : [[key, from, to]]
    }),
  )
}
