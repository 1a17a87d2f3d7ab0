import { type Locale, locales } from '@steward/messages'
import { useQueries, useQuery } from '@tanstack/react-query'
import { useActionContext } from '../actions/index.ts'
import { apiQuery, useIsClusterAdmin, useSession } from '../api/index.ts'
import { useCluster, useClusterId, useGuests } from '../cluster/index.ts'
import { loadPageStrings, loadStartupStrings, type T, useLocale } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { cleanText } from '../ui/index.ts'
import { guestResult, nodeResult, objectResultsOf, actionResultsOf } from './object-results.ts'
import { pageResultsOf } from './pages.ts'
import { pveFallbackOf, pveResultsOf } from './pve-results.ts'
import type { SearchResult } from './result.ts'
import { search, searchGuestsFor } from './search.ts'
import { useApplicationResults } from './use-application-results.ts'
import { useResourceResults } from './use-resource-results.ts'

/** A function that searches everything, or the guests for a chosen verb. `isActive`: something was typed. */
export function useSearch(isActive: boolean): (typed: string, verb: string | null) => SearchResult[] {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const context = useActionContext()
  const guests = useGuests().rows
  const other = useOtherLanguage(locale) ?? t
  const elsewhere = useOtherClusters(isActive)
  const entries = useResourceResults(isActive && context?.hasOwnGuests === false, other)
  const applications = useApplicationResults(isActive, guests, other)
  const user = {
    administers: useIsClusterAdmin(cluster),
    isFrozen: (useCluster().clusterStatus?.freeze ?? null) !== null,
  }
  if (!context) return () => []
  const source = { context, other }
  return (typed, verb) => {
    const things = objectResultsOf(guests, source)
    if (verb !== null) return searchGuestsFor(verb, typed, things)
    const found = search(typed, things, [
      ...pageResultsOf(source, user),
      ...actionResultsOf(source),
      ...pveResultsOf(source),
      ...(typed === '' ? [] : [...applications, ...entries, ...elsewhere]),
    ])
    const id = typed.trim()
    if (!/^[1-9]\d{2,8}$/.test(id) || guests.some((guest) => guest.id === id))
      return found.length > 0 || context.hasOwnGuests ? found : [pveFallbackOf(source)]
    // The page of a removed guest names the backups that are left of it.
    const removed: SearchResult = {
      key: 'removed',
      kind: 'page',
      name: t('palette:removed', { id }),
      also: [],
      icon: 'box',
      about: t('palette:removedWhy'),
      target: { link: paths.guest(cluster, id) },
    }
    return [...Map.groupBy([...found, removed], ({ kind }) => kind).values()].flat()
  }
}

function useOtherLanguage(locale: Locale): T | undefined {
  const other = locales.find((candidate) => candidate !== locale) ?? locale
  return useQuery({
    queryKey: ['texts', other],
    queryFn: async () => (await Promise.all([loadStartupStrings(other), loadPageStrings(other)]))[0],
    staleTime: Infinity,
  }).data
}

/** Guests and nodes of the other clusters that the user is signed in to. */
function useOtherClusters(enabled: boolean): SearchResult[] {
  const { t } = useLocale()
  const current = useClusterId()
  const state = useSession()
  const clusters = (state?.clusters ?? []).filter(({ id }) => id !== current && state?.session?.clusters.includes(id))
  const options = { enabled, staleTime: 60_000, retry: false }
  const guests = useQueries({
    queries: clusters.map(({ id }) => ({ ...apiQuery('listGuests', { params: { cluster: id } }), ...options })),
  })
  const nodes = useQueries({
    queries: clusters.map(({ id }) => ({ ...apiQuery('listNodes', { params: { cluster: id } }), ...options })),
  })
  return clusters.flatMap(({ id, name }, index) => {
    const note = cleanText(name, 48).plain
    const results: SearchResult[] = [
      { key: `cluster ${id}`, kind: 'page', name, also: [], icon: 'cluster', target: { link: paths.overview(id) } },
      ...(guests[index]?.data?.rows ?? []).map((guest) => ({ ...guestResult(t, id, guest), note })),
      ...(nodes[index]?.data?.rows ?? []).map((node) => ({ ...nodeResult(id, node), note })),
    ]
    return results.map((result) => ({ ...result, also: [...result.also, name] }))
  })
}
