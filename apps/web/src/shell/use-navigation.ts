import { useLocation, useParams, useSearch } from '@tanstack/react-router'
import { useQuery } from '@tanstack/react-query'
import { q, useHasOwnGuests } from '../api/index.ts'
import { currentNavItem, type NavItem, type PlaceKey, placesOf } from '../routes/index.ts'

type Navigation = { groups: readonly (readonly NavItem[])[]; current: PlaceKey | null }

export function useNavigation(cluster: string | null): Navigation {
  const hasOwnGuests = useHasOwnGuests(cluster)
  const pathname = useLocation({ select: (location) => location.pathname })
  const { runbook } = useSearch({ strict: false })
  const { vmid } = useParams({ strict: false })
  // The guest's page loads the list.
  const { data: isTemplate = false } = useQuery({
    ...q('listGuests', { params: { cluster: cluster ?? '' } }),
    enabled: false,
    select: ({ rows }) => vmid !== undefined && rows.some(({ id, template }) => id === vmid && template),
  })
  return {
    groups: placesOf(cluster, hasOwnGuests),
    current: currentNavItem({ pathname, runbook, isTemplate, hasOwnGuests }),
  }
}
