import { guestIdentitySettings } from '@steward/pve-format'
import { sql, type Kysely } from 'kysely'
import { z } from 'zod'

const Settings = z.record(z.string(), z.string())
type Versioned = { cluster: string; subject: string; settings: string; since: number; guests: number }

/**
 * Migration: fills `guest_identities` from the stored versions, which show which guests existed and which replaced
 * another.
 */
export async function createGuestIdentities(db: Kysely<unknown>): Promise<void> {
  await sql`create table guest_identities (cluster text not null, vmid text not null, kind text not null, name text, pool text, config text, removed_at integer not null, since integer not null, last_run integer not null, primary key (cluster, vmid)) strict`.execute(
    db,
  )
  // With max(), SQLite takes the other columns from the same row.
  const { rows } = await sql<Versioned>`select cluster, subject, settings, since, max(id), count(*) as guests
    from version_subjects where kind = 'guest' group by cluster, subject`.execute(db)
  for (const { cluster, subject, settings, since, guests } of rows) {
    const values = Settings.parse(JSON.parse(settings))
    const [kind, name = null] = 'rootfs' in values ? ['lxc', values['hostname']] : ['qemu', values['name']]
    await sql`insert into guest_identities values (${cluster}, ${subject}, ${kind}, ${name}, null, ${JSON.stringify(guestIdentitySettings(values))}, 0, 0,
      ${guests > 1 ? sql`(select coalesce(max(id), 0) from runs where started_at <= ${since})` : sql`0`})`.execute(db)
  }
}
