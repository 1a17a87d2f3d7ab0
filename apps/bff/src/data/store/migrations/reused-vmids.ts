import { isSameGuest } from '@steward/pve-format'
import { sql, type Kysely } from 'kysely'

type Settings = Record<string, string>
type Guest = { id: number; settings: string }
type Version = { id: number; at: number; after: number; changes: string }
/** The versions that lead from one complete configuration to the next: only the last one has a complete result. */
type Step = { guest: number; first: Version; last: Version; former: Settings; later: Settings }

/**
 * Migration: splits the version history of reused VMIDs. The first release with versions treated a guest that got a
 * removed guest's VMID as the same guest, so it could be reverted to an unrelated guest's settings. Each guest now
 * keeps its own versions. That release also stored the nearly empty configuration that PVE writes during a restore or a
 * clone.
 */
export async function separateReusedVmids(db: Kysely<unknown>): Promise<void> {
  const suspects = await sql<Guest>`select id, settings from version_subjects as own where kind = 'guest'
    and not exists (select 1 from version_subjects as later
      where later.cluster = own.cluster and later.kind = own.kind and later.subject = own.subject and later.id > own.id)
    and exists (select 1 from versions where subject = own.id
      and (changes like '%["hostname",%' or changes like '%["rootfs",%' or changes like '%["smbios1",%'))`.execute(db)
  for (const guest of suspects.rows) await separate(db, guest)
}

async function separate(db: Kysely<unknown>, { id: guest, settings }: Guest) {
  const versions =
    await sql<Version>`select id, at, after, changes from versions where subject = ${guest} order by id desc`.execute(
      db,
    )
  let later: Settings = JSON.parse(settings)
  let former = later
  let last: Version | null = null
  for (const first of versions.rows) {
    last ??= first
    former = before(former, first)
    if (!isComplete(former) && first !== versions.rows.at(-1)) continue
    const step = { guest, first, last, former, later }
    if (isComplete(later) && (!isComplete(former) || isOtherGuest(former, later))) return cut(db, step)
    if (first !== last) await join(db, step)
    later = former
    last = null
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

const isComplete = (settings: Settings) => Object.keys(settings).some((key) => /^(rootfs|smbios1|net\d+)$/.test(key))
const nameIn = ({ name, hostname }: Settings) => name ?? hostname
const isOtherGuest = (former: Settings, later: Settings) =>
  'rootfs' in former !== 'rootfs' in later || (nameIn(former) !== nameIn(later) && isSameGuest(former, later) === false)

/** Merges intermediate versions into one that holds the overall difference, or none if there is no difference. */
async function join(db: Kysely<unknown>, { guest, first, last, former, later }: Step) {
  const changes = Object.keys({ ...former, ...later })
    .toSorted()
    .flatMap((key) => (former[key] === later[key] ? [] : [[key, former[key] ?? null, later[key] ?? null]]))
  const until = changes.length === 0 ? last.id : last.id - 1
  await sql`delete from versions where subject = ${guest} and id between ${first.id} and ${until}`.execute(db)
  await sql`update versions set after = ${first.after}, changes = ${JSON.stringify(changes)} where id = ${last.id}`.execute(
    db,
  )
}

/** Splits a VMID's history between two guests. The later row is the current guest. */
async function cut(db: Kysely<unknown>, { guest, first, last, former }: Step) {
  const { insertId } = await sql`insert into version_subjects (cluster, kind, subject, since, read_at, settings)
    select cluster, kind, subject, ${last.at}, read_at, settings from version_subjects where id = ${guest}`.execute(db)
  const changes = [
    sql`update versions set subject = ${insertId} where subject = ${guest} and id > ${last.id}`,
    sql`delete from versions where subject = ${guest} and id >= ${first.id}`,
    sql`update version_subjects set read_at = ${first.after}, settings = ${JSON.stringify(former)} where id = ${guest}`,
  ]
  for (const change of changes) await change.execute(db)
}
