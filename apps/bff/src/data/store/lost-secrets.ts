import type { LostSecret } from '@steward/contracts'
import type SQLite from 'better-sqlite3'
import { deleteEncryptedValue, replaceEncryptedValue, type EncryptedValue } from './encrypted-values.ts'
import type { SecretCipher } from './secret-cipher.ts'

export const lostSecretsKey = 'lost-secrets'

/** Removes these secrets, keeps everything around them, and records what has to be entered again. */
export function discardSecrets(sqlite: SQLite.Database, seal: SecretCipher, values: readonly EncryptedValue[]): void {
  sqlite.transaction(() => {
    const all = [...lostSecrets(sqlite), ...values.flatMap((value) => discard(sqlite, seal, value))]
    const lost = [...new Map(all.map((secret) => [`${secret.kind}/${secret.id}`, secret])).values()]
    sqlite
      .prepare('insert or replace into settings (key, value) values (?, ?)')
      .run(lostSecretsKey, JSON.stringify(lost))
  })()
}

function discard(sqlite: SQLite.Database, seal: SecretCipher, value: EncryptedValue): LostSecret[] {
  const { kind, purpose } = value
  const id = purpose.split('/')[1] ?? ''
  const texts = (query: string, ...values: string[]) =>
    sqlite
      .prepare<string[], string>(query)
      .pluck()
      .all(...values)
  const named = (lost: LostSecret['kind'], query: string, of = id) =>
    texts(query, of).map((name) => ({ kind: lost, id: of, name }))
  const clusterName = 'select name from connections where id = ?'
  switch (kind) {
    case 'token':
      // Users can sign in and see the cluster until it has a token again.
      sqlite
        .prepare(
          "update connections set reading = 'sign-in', token = null, token_id = null, made_reader = 0 where id = ?",
        )
        .run(id)
      return named(kind, clusterName)
    case 'board':
      deleteEncryptedValue(sqlite, value)
      return named(kind, "select board ->> 'name' from boards where id = ?")
    case 'ssh':
      deleteEncryptedValue(sqlite, value)
      sqlite.exec("update channels set proven_at = null, proven_digest = null, probes = '[]'")
      return texts('select distinct cluster from channels').flatMap((cluster) => named(kind, clusterName, cluster))
    case 'target':
      replaceEncryptedValue(sqlite, value, seal.seal('{}', purpose))
      sqlite
        .prepare("update notification_targets set choices = json_set(choices, '$.enabled', json('false')) where id = ?")
        .run(id)
      // A browser has to subscribe again.
      sqlite
        .prepare(
          "update notification_targets set choices = json_set(choices, '$.isExpired', json('true')) where id = ? and choices ->> 'kind' = 'push'",
        )
        .run(id)
      return named(kind, "select choices ->> 'name' from notification_targets where id = ?")
    case 'pve':
      deleteEncryptedValue(sqlite, value)
      return named(kind, clusterName)
    case 'backup':
      deleteEncryptedValue(sqlite, value)
      return [{ kind, id: '', name: '' }]
    case 'settings':
      deleteEncryptedValue(sqlite, value)
      // Without this record, the nodes' settings are saved again at once.
      sqlite.prepare('delete from settings where key = ?').run(`installations/${id}`)
      return []
    // Push keys are generated when needed, and a change reports its own missing password, token or sign-in.
    case 'push':
    case 'actor':
    case 'text':
    case 'run':
      deleteEncryptedValue(sqlite, value)
      return []
    case 'signIn':
      replaceEncryptedValue(sqlite, value, null)
      return []
  }
}

/** Each query finds a row while the secret of `@id` is still missing. */
const stillMissing: Record<LostSecret['kind'], string> = {
  token: 'select 1 from connections where id = @id and token is null',
  board: 'select 1 from boards where id = @id and id not in (select board from board_access)',
  ssh: 'select 1 from channels where cluster = @id and proven_at is null',
  target: "select 1 from notification_targets where id = @id and not choices ->> 'enabled'",
  pve: 'select 1 from connections where id = @id and id not in (select cluster from pve_keys)',
  backup: "select 1 where not exists (select 1 from settings where key = 'backup-password')",
}

/** The lost secrets that have not been entered again. */
export function lostSecrets(sqlite: SQLite.Database): LostSecret[] {
  const text = sqlite.prepare<[string], string>('select value from settings where key = ?').pluck().get(lostSecretsKey)
  const recorded: LostSecret[] = JSON.parse(text ?? '[]')
  return recorded.filter(({ kind, id }) => sqlite.prepare(stillMissing[kind]).get({ id }) !== undefined)
}
