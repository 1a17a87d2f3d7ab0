import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { settingsBefore, type SettingsVersion, type VersionSettings } from '@steward/contracts'
import { maskedValue, isRawLxcKey, withoutSecretSettings } from '@steward/pve-format'
import SQLite from 'better-sqlite3'
import { Kysely, SqliteDialect } from 'kysely'
import type { Tables } from '../../data/store/schema.ts'
import { versionStore } from '../../data/store/tables/versions.ts'

/**
 * Exports all versions of all settings as files: `101.conf` has the current settings, `101/until 2026-12-24
 * 21.13.05.conf` earlier ones. Returns the number of objects; null if the data is from a release without versions.
 */
export async function writeVersionFiles(dataDir: string, directory: string): Promise<number | null> {
  const sqlite = new SQLite(join(dataDir, 'steward.db'), { readonly: true })
  const database = new Kysely<Tables>({ dialect: new SqliteDialect({ database: sqlite }) })
  try {
    if (!sqlite.prepare("select 1 from sqlite_master where name = 'version_subjects'").get()) return null
    const store = versionStore(database)
    const objects = await store.all()
    for (const { id, cluster, kind, subject, ...kept } of objects) {
      const versions = await store.versions(id)
      const path = join(directory, fileName(cluster), kind, fileName(subject.replace(/\.conf$/, '')))
      // Only the former versions of a removed object remain.
      if (Object.keys(kept.settings).length === 0) rmSync(`${path}.conf`, { force: true })
      else write(`${path}.conf`, toFile(kept.settings))
      for (const version of versions)
        write(
          join(path, `until ${timeIn(version.at)}.conf`),
          `${headOf(version)}${toFile(settingsBefore({ ...kept, versions }, version.id))}`,
        )
    }
    return objects.length
  } finally {
    await database.destroy()
  }
}

function write(file: string, text: string) {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text, { mode: 0o600 })
}

/** Job and storage names may contain characters that no file name can have. */
const fileName = (name: string) => encodeURIComponent(name).replace(/^\./, '%2E').replaceAll('*', '%2A')
const timeIn = (at: number) => new Date(at * 1000).toISOString().slice(0, 19).replace('T', ' ').replaceAll(':', '.')

const headOf = ({ by, changes }: SettingsVersion) =>
  `#Changed after this${by ? ` by ${by.user}` : ''}: ${changes.map(({ key }) => key).join(', ')}\n`

/** PVE's own format for guests, where the notes are comments above the settings. */
function toFile(kept: VersionSettings): string {
  // The data may be as an earlier release has left it.
  const { description = '', ...settings } = withoutSecretSettings(kept)
  const notes = description.trimEnd() === '' ? [] : description.trimEnd().split('\n')
  const lines = Object.entries(settings).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return [
    ...notes.map((line) => `#${encoded(line)}`),
    ...lines
      .flatMap(([key, line]) => (isRawLxcKey(key) ? line.split('\n') : [line]).map((part) => [key, part] as const))
      .map(([key, line]) =>
        line === maskedValue ? `#Not kept, because it contains a password: ${key}` : `${key}: ${encoded(line)}`,
      ),
    '',
  ].join('\n')
}

/** Encodes a line as PVE does in multi-line values (PVE::Tools, encode_text). */
const encoded = (line: string) =>
  // oxlint-disable-next-line no-control-regex
  line.replace(/[\u0000-\u001F%]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`)
