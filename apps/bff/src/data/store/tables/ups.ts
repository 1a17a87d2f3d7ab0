import type { ShutdownEstimate, UpsRehearsal } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'

/** What Steward has seen of the power supply. All times are its own (Unix seconds), because a device's may be stale. */
export type PowerHistory = {
  /** A power cut, until the mains have been back for a moment. `isOnBattery` is from the last usable answer. */
  outage: {
    since: number
    seenAt: number
    isOnBattery: boolean
    extraSec: number
    isCancelled: boolean
    isRequested: boolean
  } | null
  /** Since when each of these has held without a break. */
  mainsSince: number | null
  lowSince: number | null
  wornSince: number | null
  silentSince: number | null
  /** NUT keeps `FSD` until its server restarts, so each one starts a single shutdown. */
  forced: { since: number; isHandled: boolean } | null
}

export type AutomaticShutdown = {
  waitSec: number
  /** The ID of its API token, and the user who has confirmed it. */
  token: string
  owner: string
  grants: readonly { path: string; role: string; propagate: boolean }[]
  estimate: ShutdownEstimate
  checkedAt: number
  /** Why it would not work, in English; null if the last check has passed. */
  obstacle: { reason: 'token' | 'permission' | 'plan'; detail: string } | null
}

export type StoredUps = {
  host: string
  port: number
  name: string
  /** The address at which `host` last answered. The DNS server may be a guest, or have no UPS. */
  ip: string | null
  automatic: AutomaticShutdown | null
  history: PowerHistory
  rehearsal: UpsRehearsal | null
}

export type UpsStore = {
  /** By cluster. */
  all(): Promise<Map<string, StoredUps>>
  save(cluster: string, ups: StoredUps | null): Promise<void>
}

const prefix = 'ups/'
const Stored = z.custom<StoredUps>((value) => typeof value === 'object' && value !== null && 'history' in value)

export const upsStore = (database: Database): UpsStore => ({
  async all() {
    const rows = await database.selectFrom('settings').selectAll().where('key', 'like', `${prefix}%`).execute()
    return new Map(rows.map(({ key, value }) => [key.slice(prefix.length), Stored.parse(JSON.parse(value))]))
  },
  async save(cluster, ups) {
    const [key, value] = [`${prefix}${cluster}`, JSON.stringify(ups)]
    const insert = database.insertInto('settings').values({ key, value })
    // A full disk must not keep the shutdown from starting.
    await writeOrDefer(database, key, async () => {
      await (ups
        ? insert.onConflict((conflict) => conflict.column('key').doUpdateSet({ value })).execute()
        : database.deleteFrom('settings').where('key', '=', key).execute())
    })
  },
})
