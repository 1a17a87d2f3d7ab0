import type { SessionState } from '@steward/contracts'
import { toApiError } from './client.ts'
import { loadOfflineCache, apiQuery, queryClient } from './query.ts'

/** A page waits this long before it shows the last known data. */
const patienceMs = 4_000

/** With a bad connection or none, the last known data is shown, with its age. */
export async function readSession(): Promise<SessionState> {
  const pending = queryClient.ensureQueryData(apiQuery('readSession'))
  const late = new Promise<null>((done) => void setTimeout(done, navigator.onLine ? patienceMs : 0, null))
  const found = await Promise.race([pending, late]).catch((error: unknown) => {
    if (toApiError(error).code === 'steward-away') return null
    throw error
  })
  // The session may have ended in the meantime. The next user of this browser must not see its data.
  if (found && !found.session) void loadOfflineCache().then(({ clearOfflineCache: forget }) => forget())
  if (found) return found
  await (await loadOfflineCache()).restoreOfflineCache()
  return queryClient.getQueryData(apiQuery('readSession').queryKey) ?? pending
}
