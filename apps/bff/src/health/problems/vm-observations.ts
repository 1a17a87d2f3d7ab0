import { isDeepStrictEqual } from 'node:util'
import { installedQemuOf, type ObservedSince } from '@steward/diagnostics'
import type { ReadingStore } from '../../pve/readers/reading-store.ts'

/** Remembers what PVE does not: which QEMU a node had before, and that an agent used to answer. */
export function observeVms(
  before: ObservedSince,
  { nodePackages, agents }: { [Name in 'nodePackages' | 'agents']: Pick<ReadingStore[Name], 'read'> },
  guests: Pick<ReadonlySet<string>, 'has'>,
  reusedAt?: ReadonlyMap<string, number>,
): ObservedSince {
  const qemuPackages = new Map(before.qemuPackages)
  for (const [node, { value, readAt }] of nodePackages.read) {
    const [version, last] = [installedQemuOf(value), qemuPackages.get(node)]
    if (version === null) continue
    const replaced = last && last.version !== version ? { version: last.version, until: last.readAt } : last?.replaced
    qemuPackages.set(node, { version, readAt, replaced: replaced ?? null })
  }
  const answers = [...agents.read].flatMap(([vmid, { value, readAt }]) =>
    value.answers ? [[vmid, readAt] as const] : [],
  )
  const agentAnsweredAt = new Map(
    [...(before.agentAnsweredAt ?? []), ...answers].filter(
      ([vmid, at]) => guests.has(vmid) && at >= (reusedAt?.get(vmid) ?? 0),
    ),
  )
  return isDeepStrictEqual([qemuPackages, agentAnsweredAt], [before.qemuPackages, before.agentAnsweredAt])
    ? before
    : { ...before, qemuPackages, agentAnsweredAt }
}
