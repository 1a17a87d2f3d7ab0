import { type GuestRow, upgradeGuestRow } from '@steward/contracts'
import type { QueryKey } from '@tanstack/react-query'
import { apiQuery, queryClient } from './query.ts'

/** The service worker keeps this cache when it deletes its own old ones. */
const store = 'last-known'
const address = '/last-known'
const everyMs = 60_000

/** The queries that are cached for offline use: the data of the main pages, each with its read time. */
const kept = new Set<unknown>([
  'readSession',
  'readCluster',
  'listGuests',
  'listNodes',
  'listStorages',
  'listTasks',
  'listFindings',
])
type Known = {
  /** When the session ends for good (Unix seconds). */
  endsAt: number
  lists: { queryKey: QueryKey; data: unknown; updatedAt: number }[]
}

/** Browsers offer this cache only over TLS. */
const open = async () => (globalThis.caches ? caches.open(store) : null)

async function save(): Promise<void> {
  // Signing out deletes the cache.
  const session = queryClient.getQueryData(apiQuery('readSession').queryKey)?.session
  if (!session) return
  const lists = queryClient
    .getQueryCache()
    .getAll()
    .filter(({ queryKey: [name], state }) => kept.has(name) && state.status === 'success')
    .map(({ queryKey, state }) => ({ queryKey, data: state.data, updatedAt: state.dataUpdatedAt }))
  const known: Known = { endsAt: session.expiresAt, lists }
  await (await open())?.put(address, new Response(JSON.stringify(known)))
}

/** Whether the offline cache is being maintained. Without a connection, a phone shows this data and its age. */
let isKept = false
export function startOfflineCache(): void {
  if (isKept) return
  isKept = true
  const quietly = () => void save().catch(() => undefined)
  setInterval(() => document.visibilityState === 'visible' && quietly(), everyMs)
  // Phones may stop a page after this event.
  document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && quietly())
}

export async function restoreOfflineCache(): Promise<void> {
  const reply = await (await open())?.match(address)
  if (!reply) return
  const { endsAt, lists }: Known = await reply.json()
  // Without a connection the end of the session cannot be checked. A lost phone must not show the data forever.
  if (!(endsAt * 1000 > Date.now())) return clearOfflineCache()
  for (const { queryKey, data, updatedAt } of lists)
    if (queryClient.getQueryData(queryKey) === undefined) queryClient.setQueryData(queryKey, data, { updatedAt })
  // The service worker may have installed a new release since the data was saved.
  for (const { queryKey, updatedAt } of lists.filter(({ queryKey: [name] }) => name === 'listGuests'))
    queryClient.setQueryData<{ rows: GuestRow[] }>(
      queryKey,
      (list) => list && { ...list, rows: list.rows.map(upgradeGuestRow) },
      { updatedAt },
    )
}

export async function clearOfflineCache(): Promise<void> {
  await (await open())?.delete(address)
}
