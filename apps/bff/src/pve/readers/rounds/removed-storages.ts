import { disksOf } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { reachOf } from '@steward/verdicts'
import { clusterWideKey } from '../reading-store.ts'
import type { RoundContext, PollTarget } from '../scheduler/round.ts'

/** Storages that guests refer to but PVE does not list: removed, or hidden from the account that reads. */
function unlisted({ gathered, clusterState }: RoundContext): string[] {
  const settings = gathered.inputs.storageConfig.read.get(clusterWideKey)
  if (!settings) return []
  const known = new Set([
    ...settings.value.map(({ storage }) => storage),
    ...[...clusterState.storages.values()].map(({ storage }) => storage),
  ])
  const named = [...gathered.inputs.guestConfigs.read.values()].flatMap(({ value }) =>
    disksOf(value).flatMap(({ storage }) => (storage === null || known.has(storage) ? [] : [storage])),
  )
  return [...new Set(named)].toSorted()
}

/** Due as soon as a guest refers to another missing storage. */
export const unlistedStorageTargets = (context: RoundContext): PollTarget[] => [
  { id: clusterWideKey, due: unlisted(context).join() },
]

/**
 * Finds the storages that were removed rather than hidden. PVE's error shows which, because it checks the permission
 * before it looks up the storage.
 */
export async function readRemovedStorages(_: string, context: RoundContext): Promise<string[]> {
  const node = [...context.clusterState.nodes.values()].find((row) => reachOf(row).isMember)?.name ?? ''
  const pending = unlisted(context).map(async (storage) => {
    const refusal = await context.api
      .call('storageContent', { node, storage, content: 'none' }, { signal: context.signal })
      .then(
        () => null,
        (error: unknown) => error,
      )
    return refusal instanceof PveError && refusal.reason.includes(`storage '${storage}' does not exist`)
      ? [storage]
      : []
  })
  return (await Promise.all(pending)).flat()
}
