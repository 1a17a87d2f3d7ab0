import { PveError } from '@steward/pve-client'
import type { VersionedLists } from '../gathered.ts'
import { noteRead, whole, type ReadingSet } from '../reading-store.ts'
import { noRightRetryMs } from '../scheduler/backoff.ts'
import { targetsOf, type Round } from '../scheduler/round.ts'

const hour = 3600

const listRound = (name: keyof VersionedLists): Round => ({
  id: name,
  section: 'diagnosis',
  everySec: { watched: hour, idle: hour },
  refusedRetryMs: noRightRetryMs * 15,
  targets: () => targetsOf([whole]),
  async read(_, { api, signal, gathered, nowSec }) {
    const readingSet: ReadingSet = gathered.versioned[name]
    const reply = await api.call(name, {}, { signal }).catch((error: unknown) => {
      // PVE 8 has no HA rules.
      if (error instanceof PveError && error.kind === 'not-in-this-version') return null
      throw error
    })
    if (reply) noteRead(readingSet, whole, { value: reply.data, readAt: nowSec(), call: name })
  },
})

/** Reads lists for the settings history: rarely, when a user opens the history, and before and after a run. */
export const versionRounds: readonly Round[] = (
  ['acl', 'roles', 'groups', 'haRules', 'clusterConfigNodes'] as const
).map(listRound)
