import { PveError } from '@steward/pve-client'
import { recordReading, clusterWideKey, type ReadingSet } from '../reading-store.ts'
import type { VersionedLists } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import { toPollTargets, type PollingRound } from '../scheduler/round.ts'

const hour = 3600

const listRound = (name: keyof VersionedLists): PollingRound => ({
  id: name,
  section: 'diagnosis',
  everySec: { watched: hour, idle: hour },
  refusedRetryMs: forbiddenRetryMs * 15,
  targets: () => toPollTargets([clusterWideKey]),
  async read(_, { api, signal, gathered, nowSec }) {
    const readingSet: ReadingSet = gathered.versioned[name]
    const reply = await api.call(name, {}, { signal }).catch((error: unknown) => {
      // PVE 8 has no HA rules.
      if (error instanceof PveError && error.kind === 'not-in-this-version') return null
      throw error
    })
    if (reply) recordReading(readingSet, clusterWideKey, { value: reply.data, readAt: nowSec(), call: name })
  },
})

/** Reads lists for the settings history: rarely, when a user opens the history, and before and after a run. */
export const versionRounds: readonly PollingRound[] = (
  ['acl', 'roles', 'groups', 'haRules', 'clusterConfigNodes'] as const
).map(listRound)
