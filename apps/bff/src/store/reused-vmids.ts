import { isSameGuest } from '@steward/pve-format'
import { sql, type Kysely } from 'kysely'

type Settings = Record<string, string>
type Guest = { id: number; settings: string }
type Version = { id: number; at: number; after: number; changes: string }

/**
 * A migration. The first release with versions took a container that got the VMID of a removed guest for that guest, so
 * its settings could be "put back" to those of a stranger. The former guest keeps its versions, apart from the new one.
 */
export async function separateReusedVmids(db: Kysely<unknown>): Promise<void> {
  const suspects = await sql<Guest>`select id, settings from version_subjects as own where kind = 'guest'
    and not exists (select 1 from version_subjects as later
      where later.cluster = own.cluster and later.kind = own.kind and later.subject = own.subject and later.id > own.id)
    and exists (select 1 from versions
      where subject = own.id and (changes like '%["hostname",%' or changes like '%["rootfs",%'))`.execute(db)
  for (const guest of suspects.rows) await db.transaction().execute((whole) => separate(whole, guest))
}

async function separate(db: Kysely<unknown>, { id, settings }: Guest) {
  const versions =
    await sql<Version>`select id, at, after, changes from versions where subject = ${id} order by id desc`.execute(db)
  let later: Settings = JSON.parse(settings)
  for (const version of versions.rows) {
    const former = before(later, version)
    if (isStranger(former, later)) return cutAt(db, id, version, former)
    later = former
  }
}

function before(settings: Settings, { changes }: Version): Settings {
  const lines: [key: string, from: string | null][] = JSON.parse(changes)
  const then = new Map(Object.entries(settings))
  for (const [key, from] of lines)
    if (from === null) then.delete(key)
    else then.set(key, from)
  return Object.fromEntries(then)
}

const isStranger = (former: Settings, later: Settings) =>
  'rootfs' in former !== 'rootfs' in later ||
  (former['hostname'] !== later['hostname'] && isSameGuest(former, later) === false)

/** The later row of a VMID is its present guest. */
async function cutAt(db: Kysely<unknown>, id: number, cut: Version, former: Settings) {
  const { insertId } = await sql`insert into version_subjects (cluster, kind, subject, since, read_at, settings)
    select cluster, kind, subject, ${cut.at}, read_at, settings from version_subjects where id = ${id}`.execute(db)
  const changes = [
    sql`update versions set subject = ${insertId} where subject = ${id} and id > ${cut.id}`,
    sql`delete from versions where id = ${cut.id}`,
    sql`update version_subjects set read_at = ${cut.after}, settings = ${JSON.stringify(former)} where id = ${id}`,
  ]
  for (const change of changes) await change.execute(db)
}
