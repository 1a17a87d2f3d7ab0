import { sql, type Kysely } from 'kysely'

const unread = { kind: 'unknown', name: '', startsAtBoot: true }

type Listing = { otherServices: unknown; projects: { coverage: { others: unknown[] } }[] }

/**
 * Up to 0.21, turning updates on also turned on the automatic rollback, and the setting does not say whether a user
 * wanted that. Listings of applications had no processes and ports, so they prove nothing until they are read again.
 */
export async function withdrawRollbackPreset(db: Kysely<unknown>): Promise<void> {
  await sql`alter table guest_updates add column rollback_withdrawn_at integer`.execute(db)
  await sql`update guest_updates
    set settings = json_set(settings, '$.rollBack', json('false')), rollback_withdrawn_at = unixepoch()
    where settings ->> 'rollBack'`.execute(db)

  const { rows } = await sql<{ id: number; listing: string }>`select rowid as id, record -> 'listing' as listing
    from guest_applications where record ->> 'listing' is not null`.execute(db)
  for (const { id, listing: text } of rows) {
    const listing: Listing = JSON.parse(text)
    if (listing.otherServices !== null) for (const { coverage } of listing.projects) coverage.others.push(unread)
    const changed = JSON.stringify({ ...listing, otherProcesses: null })
    await sql`update guest_applications set record = json_set(record, '$.listing', json(${changed}))
      where rowid = ${id}`.execute(db)
  }
}
