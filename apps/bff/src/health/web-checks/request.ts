import type { PageFailure, UrlTestReply } from '@steward/contracts'
import { normalizeAddress } from '@steward/pve-format'
import { ExternalError } from '@steward/runbooks'
import { createWebClient, isPrivateAddressRefusal } from '../../runtime/web-client.ts'

const timeoutMs = 8000

/** Where a request may go besides public addresses: to `any` private one, to `none`, or to those listed. */
export type PrivateAccess = 'any' | 'none' | readonly string[]

/** `status` is null without a response. `isRefused`: nothing was sent, because the address is not allowed. */
export type PageResponse = { status: number | null; isRefused: boolean; message: string; failure?: PageFailure }

/** Whether a status means that the service works: it may ask for a sign-in first. */
export const isAnswer = (status: number | null): boolean =>
  status !== null && (status < 400 || status === 401 || status === 403)

export function failureOf({ trouble, message }: Pick<ExternalError, 'trouble' | 'message'>): PageFailure {
  if (/ENOTFOUND|EAI_/.test(message)) return 'name-not-found'
  // Linux reports a firewall's "administratively prohibited" as EHOSTUNREACH for IPv4, and as EACCES for IPv6.
  if (/E(HOST|NET)UNREACH|EACCES/.test(message)) return 'no-route'
  if (message.includes('ECONNREFUSED')) return 'refused'
  if (trouble === 'certificate' || /EPROTO|secure TLS/.test(message)) return 'tls'
  return trouble === 'slow' || message.includes('ETIMEDOUT') ? 'timeout' : 'other'
}

/** Requests a page without following redirects, and discards everything but the status. */
export async function requestPage(url: string, access: PrivateAccess, proxy: string | null): Promise<PageResponse> {
  const host = URL.parse(url)?.hostname ?? ''
  const client = createWebClient({
    hosts: access === 'none' ? [] : [host],
    ...(typeof access !== 'string' && { privateAddresses: access.flatMap((text) => normalizeAddress(text) ?? []) }),
    // The proxy simulates the network, of which this machine is no part.
    proxy: host === '127.0.0.1' ? null : proxy,
    timeoutMs,
  })
  try {
    const status = await client.status(url)
    return { status, isRefused: false, message: String(status) }
  } catch (error) {
    if (!(error instanceof ExternalError)) throw error
    return {
      status: null,
      isRefused: isPrivateAddressRefusal(error),
      message: error.message,
      failure: failureOf(error),
    }
  }
}

export const toUrlTestReply = ({ status, isRefused, message }: PageResponse): UrlTestReply => ({
  result: isRefused ? 'closed' : isAnswer(status) ? 'answers' : 'silent',
  told: message,
})
