import type { ChannelState } from '@steward/contracts'
import type { StoredSshAccess } from '../data/store/tables/ssh-access.ts'
import { dispatcherDigest } from './dispatcher.ts'
import type { SshAddress } from './ssh.ts'
import type { SshFailure } from './ssh-failure.ts'

/** The checksum stays, so that an outdated dispatcher can pass again after an outage. */
export const unproven = { provenAt: null }

/** A failure is stored, so that the reason can be shown later. */
export const failureFields = ({ kind, message, seen }: SshFailure): Partial<StoredSshAccess> => ({
  problem: `${kind}: ${message}`,
  ...(seen !== null && { seenHostKey: seen }),
})

export const fresh = (cluster: string, node: string, { host, port }: SshAddress): StoredSshAccess => ({
  cluster,
  node,
  host,
  port,
  user: 'root',
  hostKey: null,
  seenHostKey: null,
  ...unproven,
  provenDigest: null,
  commandVersions: {},
  probes: [],
  problem: null,
})

export function stateOf({ hostKey, seenHostKey, provenAt, provenDigest, probes }: StoredSshAccess): ChannelState {
  if (hostKey === null) return 'unconfirmed'
  if (seenHostKey !== null && seenHostKey !== hostKey) return 'host-key-changed'
  if (provenAt === null) return probes.length === 0 ? 'unproven' : 'not-proven'
  return provenDigest === dispatcherDigest ? 'proven' : 'outdated'
}

/** An outdated dispatcher was also tested, and still runs the commands that have not changed since. */
export const isUsable = (channel: StoredSshAccess) => ['proven', 'outdated'].includes(stateOf(channel))
