import type { PageState } from '@steward/runbooks'
import { createWebClient } from '../../outbound/internet/web-client.ts'
import { isAnswer } from '../../users/boards/url-checks.ts'

const timeoutMs = 8000
/** What a reverse proxy answers when it cannot reach the guest, which may be its own fault or the network's. */
const gatewayErrors = [502, 503, 504]

/** `status` is null without a response. `isDirect`: the URL names one of the guest's own addresses. */
export function pageStateOf(status: number | null, isDirect: boolean): PageState {
  if (status === null) return 'unreachable'
  if (isAnswer(status)) return 'up'
  return gatewayErrors.includes(status) && !isDirect ? 'unreachable' : 'error'
}

/** Requests a guest's confirmed web page, which may have a private address. */
export async function checkWebPage(
  url: string,
  { proxy, addresses }: { proxy: string | null; addresses: readonly string[] },
): Promise<PageState> {
  const host = URL.parse(url)?.hostname ?? ''
  const status = await createWebClient({ hosts: [host], proxy, timeoutMs })
    .status(url)
    .catch(() => null)
  return pageStateOf(status, addresses.includes(host.replace(/^\[(.*)\]$/, '$1')))
}
