import type { RecentConnectionChange } from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'

/** A call that never returned. Kept across restarts, so that a new process does not send the same call again. */
export type HungCall = {
  node: string
  about: string
  storage?: string | undefined
  at: number
  tries: number
  movedAt: number | null
  /** Quick calls were late at that time too: the node was busy, and the call has probably ended since. */
  wasBusy?: boolean
  /**
   * Whether pvestatd has since queried the same component successfully. The entry remains only to lengthen the next
   * pause.
   */
  isOver?: boolean
}

/**
 * A user's permissions as PVE last reported them, so that a session without a ticket still sees only what the user may
 * see.
 */
export type StoredUserAccess = {
  cluster: string
  user: string
  rights: Record<string, Record<string, number>>
  denied: string[]
  readAt: number
}

const Rights = z.record(z.string(), z.record(z.string(), z.number()))
const Denied = z.array(z.string())
const News = z.object({
  what: z.enum(['added', 'moved', 'certificate']),
  at: z.number(),
  by: z.string(),
  address: z.string(),
})
const Hangs = z.array(
  z.object({
    node: z.string(),
    about: z.string(),
    storage: z.string().optional(),
    at: z.number(),
    tries: z.number(),
    movedAt: z.number().nullable(),
  }),
)

export type ClusterStore = {
  userAccess(): Promise<StoredUserAccess[]>
  saveViewer(viewer: StoredUserAccess): Promise<void>
  /** The last saved cluster state, serialised; null if there is none. */
  clusterState(cluster: string): Promise<{ at: number; text: string } | null>
  saveClusterState(cluster: string, at: number, text: string): Promise<void>
  /** Calls to nodes that never returned. */
  hangs(cluster: string): Promise<HungCall[]>
  saveHangs(cluster: string, hangs: readonly HungCall[]): Promise<void>
  news(cluster: string): Promise<RecentConnectionChange | null>
  saveNews(cluster: string, news: RecentConnectionChange): Promise<void>
  setting(key: string): Promise<string | null>
  saveSetting(key: string, value: string): Promise<void>
}

export function clusterStore(database: Database): ClusterStore {
  const store: ClusterStore = {
    async userAccess() {
      const rows = await database.selectFrom('viewers').selectAll().execute()
      return rows.map((row) => ({
        cluster: row.cluster,
        user: row.user,
        rights: Rights.parse(JSON.parse(row.rights)),
        denied: Denied.parse(JSON.parse(row.denied)),
        readAt: row.read_at,
      }))
    },
    async saveViewer(viewer) {
      const values = {
        rights: JSON.stringify(viewer.rights),
        denied: JSON.stringify(viewer.denied),
        read_at: viewer.readAt,
      }
      const query = database
        .insertInto('viewers')
        .values({ cluster: viewer.cluster, user: viewer.user, ...values })
        .onConflict((conflict) => conflict.columns(['cluster', 'user']).doUpdateSet(values))

      await writeOrDefer(database, `viewer/${viewer.cluster}/${viewer.user}`, () => query.execute())
    },
    async clusterState(cluster) {
      const row = await database.selectFrom('pictures').selectAll().where('cluster', '=', cluster).executeTakeFirst()
      return row ? { at: row.at, text: row.picture } : null
    },
    async saveClusterState(cluster, at, text) {
      await database
        .insertInto('pictures')
        .values({ cluster, at, picture: text })
        .onConflict((conflict) => conflict.column('cluster').doUpdateSet({ at, picture: sql`excluded.picture` }))
        .execute()
    },
    async hangs(cluster) {
      const text = await store.setting(`hangs/${cluster}`)
      return text === null ? [] : Hangs.parse(JSON.parse(text))
    },
    saveHangs: (cluster, hangs) => store.saveSetting(`hangs/${cluster}`, JSON.stringify(hangs)),
    async news(cluster) {
      const text = await store.setting(`news/${cluster}`)
      return text === null ? null : News.parse(JSON.parse(text))
    },
    saveNews: (cluster, news) => store.saveSetting(`news/${cluster}`, JSON.stringify(news)),
    async setting(key) {
      return (
        (await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst())?.value ?? null
      )
    },
    async saveSetting(key, value) {
      await database
        .insertInto('settings')
        .values({ key, value })
        .onConflict((conflict) => conflict.column('key').doUpdateSet({ value }))
        .execute()
    },
  }
  return store
}
