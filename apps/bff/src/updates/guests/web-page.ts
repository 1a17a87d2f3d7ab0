import type { PageState } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import { isAnswer } from '../../health/web-checks/request.ts'

/** What a reverse proxy answers when it cannot reach the guest, which may be its own fault or the network's. */
const gatewayErrors = [502, 503, 504]

/** `status` is null without a response. `isDirect`: the URL names one of the guest's own addresses. */
export function pageStateOf(status: number | null, isDirect: boolean): PageState {
  if (status === null) return 'unreachable'
  if (isAnswer(status)) return 'up'
  return gatewayErrors.includes(status) && !isDirect ? 'unreachable' : 'error'
}

/** Requests a guest's web page. One that is no longer confirmed, or lacks an approval, cannot be reached. */
export async function checkWebPage(cluster: Cluster, vmid: string, url: string): Promise<PageState> {
  const response = cluster.webPages.confirmed(vmid) === url ? await cluster.checkWebPage(vmid) : null
  return pageStateOf(response?.status ?? null, isOwnAddress(cluster, vmid, url))
}

export function isOwnAddress(cluster: Cluster, vmid: string, url: string): boolean {
  const host = URL.parse(url)?.hostname.replace(/^\[(.*)\]$/, '$1')
  return cluster.guest(vmid)?.addresses.some(({ text }) => text === host) ?? false
}
