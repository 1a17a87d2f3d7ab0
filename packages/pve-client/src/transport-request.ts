import type { WireReply, WireRequest } from './http-request.ts'

/** A request as the API layer passes it to the transport. */
export type TransportRequest = WireRequest & {
  call: string
  /** Path without query, for errors. */
  path: string
  /** Whether the request is read-only, and thus safe to retry. */
  reading: boolean
  /** The node in the path: a 59x or a missing answer is about that node, not about the endpoint. */
  node: string | null
  /** Whether the request depends on disks, a storage or a guest, and may be slow even when the API is healthy. */
  slow: boolean
  purpose?: string | undefined
  /** Marks one of several reads that must be simultaneous. All other requests to a node are sent one at a time. */
  together?: boolean | undefined
  via?: string | undefined
  signal?: AbortSignal | undefined
  /** The timeout for the whole call, including retries. */
  timeoutMs?: number | undefined
  /** The timeout for each attempt, counted from when it is sent. */
  answerMs?: number | undefined
  /** Extends `answerMs` for an endpoint that has lately been slow with everything. */
  adaptsToLoad?: boolean | undefined
  evenIfPaused?: boolean | undefined
  /** The longest reply that is accepted. */
  maxBytes?: number | undefined
}

export type TransportReply = WireReply & { via: string; ms: number; at: number }
