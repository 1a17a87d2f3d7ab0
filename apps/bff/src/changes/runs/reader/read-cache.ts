import type { CallName, CallOptions, PveApi } from '@steward/pve-client'
import type { VmidReferences } from '@steward/runbooks'
import type { Clock } from '../../../runtime/clock.ts'

/** Counted from the request, so that a reply for which PVE had to wait is never reused. */
const lifeMs = 1000

/** Calls that several checks need. Others are always sent, because reading may consume their reply or poll for it. */
const reusable: ReadonlySet<CallName> = new Set<CallName>([
  'clusterResources',
  'clusterBackup',
  'clusterOptions',
  'clusterReplication',
  'acl',
  'lxcConfig',
  'lxcPending',
  'lxcSnapshots',
  'lxcStatus',
  'qemuPending',
  'qemuSnapshots',
  'qemuStatus',
  'storageConfig',
  'storageContent',
  'storageVolume',
])

/** For a read that must come after another one. Later reads share its reply. */
export const afresh: CallOptions = {}

export type ReadCache = {
  /** The API of one user, through the cache. */
  wrap(api: PveApi): PveApi
  /** Ends the phase: whatever is read next comes from PVE. */
  clear(): void
}

/** Lets the checks of one phase share their reads: those of a plan, those before a write, or one verification. */
export function createReadCache(clock: Pick<Clock, 'monotonic'>): ReadCache {
  const replies = new Map<string, { atMs: number; reply: Promise<unknown> }>()

  function reuse<Reply>(key: string, read: () => Promise<Reply>): Promise<Reply> {
    const held = replies.get(key)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the key contains the call's name
    if (held && clock.monotonic() - held.atMs < lifeMs) return held.reply as Promise<Reply>
    const atMs = clock.monotonic()
    const reply = read()
    replies.set(key, { atMs, reply })
    reply.catch(() => replies.delete(key))
    return reply
  }

  return {
    clear: () => replies.clear(),
    wrap: (api) => ({
      ...api,
      call(name, args, options) {
        if (!reusable.has(name) || Object.keys(options ?? {}).length > 0) return api.call(name, args, options)
        const key = JSON.stringify([name, args ?? {}])
        if (options === afresh) replies.delete(key)
        return reuse(key, () => api.call(name, args))
      },
    }),
  }
}

export type ReferenceCache = (
  vmids: readonly number[] | undefined,
  read: () => Promise<VmidReferences>,
) => Promise<VmidReferences>
