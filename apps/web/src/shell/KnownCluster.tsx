import { Outlet, useParams } from '@tanstack/react-router'
import { useSession } from '../api/index.ts'
import { DemoChangedNotice, NotFoundPage } from './PageErrorBoundary.tsx'

/** Renders a cluster's pages, or a "not found" notice inside the app frame so that the navigation still works. */
export function KnownCluster() {
  const { cluster } = useParams({ from: '/inside/c/$cluster' })
  const session = useSession()
  if (session?.clusters.some(({ id }) => id === cluster)) return <Outlet />
  // The demo's cluster is named after its scenario.
  return session?.demo?.scenarios.includes(cluster) ? <DemoChangedNotice /> : <NotFoundPage />
}
