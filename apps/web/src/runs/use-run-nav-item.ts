import { useLocation } from '@tanstack/react-router'
import { usePageRunbook, useSeesOnlyOwnGuests } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { currentNavItem, paths, type NavItem, navItemGroupsOf } from '../routes/index.ts'

/** The navigation item that the open form, plan or run belongs to. */
export function useRunNavItem(): NavItem {
  const cluster = useClusterId()
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const pathname = useLocation({ select: (location) => location.pathname })
  const runbook = usePageRunbook()
  const key = currentNavItem({ pathname, runbook, hasOwnGuests })
  const place = navItemGroupsOf(cluster, hasOwnGuests)
    .flat()
    .find((group) => group.key === key)
  return place && key !== 'history' ? place : { key: 'runs', icon: 'play', link: paths.runs(cluster) }
}
