import type { Database } from '../database.ts'

/** A link that a user has confirmed. `guestSince` distinguishes the guest from earlier ones with the same VMID. */
export type ConfirmedPage = {
  vmid: string
  url: string
  guestSince: number
  /** Who confirmed it, or that an administrator has `approved` requests to it at any address. */
  trust: 'user' | 'admin' | 'approved'
}

export type WebPageStore = {
  list(cluster: string): Promise<ConfirmedPage[]>
  save(cluster: string, page: ConfirmedPage): Promise<void>
  remove(cluster: string, vmid: string): Promise<void>
  forget(cluster: string): Promise<void>
}

export const webPageStore = (database: Database): WebPageStore => ({
  list: (cluster) =>
    database
      .selectFrom('web_pages')
      .select(['vmid', 'url', 'trust', 'guest_since as guestSince'])
      .where('cluster', '=', cluster)
      .execute(),
  async save(cluster, { vmid, url, guestSince, trust }) {
    await database.replaceInto('web_pages').values({ cluster, vmid, url, trust, guest_since: guestSince }).execute()
  },
  async remove(cluster, vmid) {
    await database.deleteFrom('web_pages').where('cluster', '=', cluster).where('vmid', '=', vmid).execute()
  },
  async forget(cluster) {
    await database.deleteFrom('web_pages').where('cluster', '=', cluster).execute()
  },
})
