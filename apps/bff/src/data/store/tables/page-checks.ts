import type { Database } from '../database.ts'

/** A web page that has been reached at least once. `downSince` is null unless it is down. */
export type StoredPageCheck = { id: string; status: number | null; downSince: number | null }

export type PageCheckStore = {
  list(): Promise<StoredPageCheck[]>
  save(check: StoredPageCheck): Promise<void>
  remove(id: string): Promise<void>
}

export const pageCheckStore = (database: Database): PageCheckStore => ({
  list: () => database.selectFrom('page_checks').select(['id', 'status', 'down_since as downSince']).execute(),
  async save({ id, status, downSince }) {
    await database.replaceInto('page_checks').values({ id, status, down_since: downSince }).execute()
  },
  async remove(id) {
    await database.deleteFrom('page_checks').where('id', '=', id).execute()
  },
})
