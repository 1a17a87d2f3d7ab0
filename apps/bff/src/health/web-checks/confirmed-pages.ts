import type { ConfirmedPage, WebPageStore } from '../../data/store/tables/web-pages.ts'

/**
 * Anyone who may edit a guest's notes in PVE can change the link there. Only the one that was confirmed in Steward counts,
 * for the same guest, and only while the notes have no other.
 */
export type ConfirmedWebPages = {
  find: (vmid: string) => ConfirmedPage | null
  confirmed: (vmid: string) => string | null
  all(): ConfirmedPage[]
  /** A `url` of null removes the confirmation. Confirming the same link again never lowers its trust. */
  confirm(vmid: string, url: string | null, trust: ConfirmedPage['trust']): Promise<void>
}

const trustOrder: readonly ConfirmedPage['trust'][] = ['user', 'admin', 'approved']

export async function createConfirmedWebPages(
  cluster: string,
  store: WebPageStore,
  guestSince: (vmid: string) => number,
): Promise<ConfirmedWebPages> {
  const pages = new Map((await store.list(cluster)).map((page) => [page.vmid, page]))
  function find(vmid: string) {
    const page = pages.get(vmid)
    return page?.guestSince === guestSince(vmid) ? page : null
  }
  return {
    find,
    confirmed: (vmid) => find(vmid)?.url ?? null,
    all: () => [...pages.keys()].flatMap((vmid) => find(vmid) ?? []),
    async confirm(vmid, url, trust) {
      const before = find(vmid)
      if (before?.url === url && trustOrder.indexOf(before.trust) >= trustOrder.indexOf(trust)) return
      const page = url === null ? null : { vmid, url, guestSince: guestSince(vmid), trust }
      await (page ? store.save(cluster, page) : store.remove(cluster, vmid))
      if (page) pages.set(vmid, page)
      else pages.delete(vmid)
    },
  }
}
