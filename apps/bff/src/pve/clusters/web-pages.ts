import type { WebPageStore } from '../../data/store/tables/web-pages.ts'

/**
 * Anyone who may edit a guest's notes in PVE can change the link there. It only counts while it equals the one that was
 * confirmed in Steward, for the same guest.
 */
export type ConfirmedWebPages = {
  confirmed: (vmid: string) => string | null
  /** null removes the confirmation. */
  confirm(vmid: string, url: string | null): Promise<void>
}

export async function createConfirmedWebPages(
  cluster: string,
  store: WebPageStore,
  guestSince: (vmid: string) => number,
): Promise<ConfirmedWebPages> {
  const pages = new Map((await store.list(cluster)).map((page) => [page.vmid, page]))
  return {
    confirmed(vmid) {
      const page = pages.get(vmid)
      return page?.guestSince === guestSince(vmid) ? page.url : null
    },
    async confirm(vmid, url) {
      const page = url === null ? null : { vmid, url, guestSince: guestSince(vmid) }
      await (page ? store.save(cluster, page) : store.remove(cluster, vmid))
      if (page) pages.set(vmid, page)
      else pages.delete(vmid)
    },
  }
}
