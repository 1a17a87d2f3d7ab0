import { fieldsOf, findRunbook, formOf, containsPrivateKey, withoutSecrets } from '@steward/runbooks'
import type SQLite from 'better-sqlite3'
import { z } from 'zod'

const Row = z.object({ cluster: z.string(), user: z.string(), id: z.string(), runbook: z.string(), typed: z.string() })
const Typed = z.record(z.string(), z.union([z.string(), z.boolean(), z.array(z.string())]))

/**
 * Earlier releases stored the content of fields for public SSH keys unchanged, also a private key that was pasted by
 * mistake. This runs before the database is copied or migrated, so that no copy contains the key either.
 */
export function removeSecretsFromDrafts(sqlite: SQLite.Database): void {
  if (!sqlite.prepare("select 1 from sqlite_master where type = 'table' and name = 'drafts'").get()) return
  const rows = sqlite.prepare('select cluster, user, id, runbook, typed from drafts where json_valid(typed)').all()
  const write = sqlite.prepare('update drafts set typed = ? where cluster = ? and user = ? and id = ?')
  let cleaned = 0
  for (const { cluster, user, id, runbook, typed } of z.array(Row).parse(rows)) {
    const before = Typed.safeParse(JSON.parse(typed))
    const book = findRunbook(runbook)
    const form = book && formOf(book)
    // If a form no longer exists, its fields for keys are not known.
    const after = form && before.success ? cleanDraft(form, before.data) : containsPrivateKey(typed) ? {} : null
    const text = JSON.stringify(after)
    if (after === null || text === typed) continue
    write.run(text, cluster, user, id)
    cleaned += 1
  }
  // Truncate the write-ahead log, which still contains the overwritten values.
  if (cleaned > 0) sqlite.pragma('wal_checkpoint(TRUNCATE)')
}

/** A field that the form does not know is kept, because a migration may be about to rename it. */
function cleanDraft(form: Parameters<typeof fieldsOf>[0], typed: z.infer<typeof Typed>): object {
  const known = new Set(fieldsOf(form).map(({ name }) => name))
  const others = Object.entries(typed).filter(([name, value]) => !known.has(name) && !containsPrivateKey(String(value)))
  return { ...withoutSecrets(form, typed), ...Object.fromEntries(others) }
}
