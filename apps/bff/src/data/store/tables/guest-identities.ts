import { guestIdentitySettings, type ConfigValues } from '@steward/pve-format'
import { sql } from 'kysely'
import type { Database } from '../database.ts'

/** The guest that was last seen with a VMID. The record stays after its removal, to recognise a successor. */
export type GuestIdentity = {
  vmid: string
  kind: string
  name: string | null
  pool: string | null
  /** The identifying lines of its configuration as JSON; null until that has been read. */
  config: string | null
  /** The end of the last task that removed a guest with this VMID, by PVE's clock; 0: none is known. */
  removedAt: number
  /** When this guest was found to have replaced another with the same VMID; 0 if it is the first. */
  since: number
  /** Runs up to this number belong to former guests. null: the newest run, which `save` looks up. */
  lastRun: number | null
}

export type GuestIdentityStore = {
  list(cluster: string): Promise<GuestIdentity[]>
  /** Saves the identities and returns the id of the newest run. */
  save(cluster: string, guests: readonly GuestIdentity[]): Promise<number>
  forget(cluster: string): Promise<void>
}

export const serializeGuestIdentity = (values: ConfigValues): string => JSON.stringify(guestIdentitySettings(values))

export const guestIdentityStore = (database: Database): GuestIdentityStore => ({
  list: (cluster) =>
    database
      .selectFrom('guest_identities')
      .select(['vmid', 'kind', 'name', 'pool', 'config', 'removed_at as removedAt', 'since', 'last_run as lastRun'])
      .where('cluster', '=', cluster)
      .execute(),
  save: (cluster, guests) =>
    database.transaction().execute(async (transaction) => {
      const { rows } = await sql<{ id: number }>`select max(
        coalesce((select max(id) from runs), 0), coalesce((select max(run) from schedules), 0)) as id`.execute(
        transaction,
      )
      const newest = rows[0]?.id ?? 0
      await sql`insert or replace into guest_identities (cluster, vmid, kind, name, pool, config, removed_at, since, last_run)
        select ${cluster}, value ->> 'vmid', value ->> 'kind', value ->> 'name', value ->> 'pool', value ->> 'config',
          value ->> 'removedAt', value ->> 'since', coalesce(value ->> 'lastRun', ${newest})
        from json_each(${JSON.stringify(guests)})`.execute(transaction)
      return newest
    }),
  async forget(cluster) {
    await database.deleteFrom('guest_identities').where('cluster', '=', cluster).execute()
  },
})
