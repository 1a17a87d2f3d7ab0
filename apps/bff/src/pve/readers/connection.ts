import type { ConnectionState } from '@steward/contracts'
import { PveError, type PveTransport } from '@steward/pve-client'
import { errorMessageOf } from '../../runtime/app-error.ts'
import { brokenServiceOf } from './rounds/view-rounds.ts'

const serviceNames = { 'no-file-system': 'pve-cluster', 'no-daemon': 'pvedaemon' } as const

/** Since when the cluster has not been readable (Unix seconds); null if it is, or has not been tried yet. */
export const unreadableSinceOf = (connection: ConnectionState): number | null =>
  'since' in connection && connection.state !== 'connected' ? connection.since : null

/**
 * Whether the cluster answers, and if not, since when and why. `earlierSince`: the start of a failure from before
 * Steward's restart, which continues if the first attempt fails too.
 */
export function createConnectionTracker(
  transport: PveTransport,
  nowSec: () => number,
  earlierSince: number | null = null,
) {
  let connection: ConnectionState = { state: 'connecting' }
  return {
    now: () => connection,
    isUp: () => connection.state === 'connected',
    up() {
      connection = { state: 'connected', since: nowSec() }
    },
    down(error: unknown, nextTryMs: number) {
      const since = (connection.state === 'connecting' ? earlierSince : unreadableSinceOf(connection)) ?? nowSec()
      const kind = error instanceof PveError ? error.kind : null
      if (error instanceof PveError && (kind === 'certificate-changed' || kind === 'certificate-untrusted')) {
        const pinned = transport.endpoints().find(({ name }) => name === error.via)?.fingerprint ?? ''
        const seen = error.seenFingerprint ?? ''
        connection = { state: 'certificate-changed', since, endpoint: error.via ?? '', seen, pinned }
      } else if (kind === 'unauthorized') connection = { state: 'token-refused', since, message: errorMessageOf(error) }
      else {
        const broken = brokenServiceOf(error)
        const isSlow = connection.state === 'connected' && error instanceof PveError && kind === 'timeout' && error.sent
        const cause = broken ? serviceNames[broken] : isSlow && 'slow'
        connection = {
          state: 'away',
          since,
          nextTryAt: Math.ceil(nextTryMs / 1000),
          message: errorMessageOf(error),
          ...(cause && { cause }),
        }
      }
    },
  }
}
