import { useLocation, useParams } from '@tanstack/react-router'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, usePageRunbook, useSeesOnlyOwnGuests } from '../api/index.ts'
import { currentNavItem, type NavItem, type NavItemKey, navItemGroupsOf } from '../routes/index.ts'

type Navigation = { groups: readonly (readonly NavItem[])[]; current: NavItemKey | null }

export function useNavigation(cluster: string | null): Navigation {
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const pathname = useLocation({ select: (location) => location.pathname })
  const runbook = usePageRunbook()
  const { vmid } = useParams({ strict: false })
  // The guest's page loads the list.
  const { data: isTemplate = false } = useQuery({
    ...apiQuery('listGuests', { params: { cluster: cluster ?? '' } }),
    enabled: false,
    select: ({ rows }) => vmid !== undefined && rows.some(({ id, template }) => id === vmid && template),
  })
  return {
    groups: navItemGroupsOf(cluster, hasOwnGuests),
    current: currentNavItem({ pathname, runbook, isTemplate, hasOwnGuests }),
  }
}
