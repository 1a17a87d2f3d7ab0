import { PveError, readPath, type PveApi } from '@steward/pve-client'
import { readEntries, resources, type Resource } from '@steward/runbooks'
import { clusterWideKey, emptyReadingSet, recordReading, type ReadingSet } from '../reading-store.ts'
import type { RoundResults } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import { toPollTargets, type PollingRound } from '../scheduler/round.ts'

const hour = 3600

const listRound = (
  name: string,
  read: (api: PveApi, signal: AbortSignal | undefined) => Promise<unknown>,
  setOf: (gathered: RoundResults) => ReadingSet,
): PollingRound => ({
  id: name,
  section: 'diagnosis',
  everySec: { watched: hour, idle: hour },
  refusedRetryMs: forbiddenRetryMs * 15,
  targets: () => toPollTargets([clusterWideKey]),
  async read(_, { api, signal, gathered, nowSec }) {
    const value = await read(api, signal).catch((error: unknown) => {
      // PVE 8 has no HA rules.
      if (error instanceof PveError && error.kind === 'not-in-this-version') return null
      throw error
    })
    if (value) recordReading(setOf(gathered), clusterWideKey, { value, readAt: nowSec(), call: name })
  },
})

/** The rules read the other resources anyway. */
export const unpolledResources: readonly Resource[] = resources.filter(
  ({ kind, versionedAs }) => !versionedAs && !['storage', 'ha', 'ha-rule', 'job'].includes(kind),
)

export const entriesIn = ({ entries }: RoundResults, kind: string) => (entries[kind] ??= emptyReadingSet())

/** Reads lists for the settings history: rarely, when a user opens the history, and before and after a run. */
export const versionRounds: readonly PollingRound[] = [
  ...(['acl', 'roles', 'groups', 'haRules', 'clusterConfigNodes'] as const).map((name) =>
    listRound(
      name,
      async (api, signal) => (await api.call(name, {}, { signal })).data,
      ({ versioned }) => versioned[name],
    ),
  ),
  ...unpolledResources.map((resource) =>
    listRound(
      `${resource.kind}Entries`,
      (api, signal) => readEntries(resource, { get: (path, ...[args]) => readPath(api, path, args, { signal }) }),
      (gathered) => entriesIn(gathered, resource.kind),
    ),
  ),
]
