import type { Repair } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useLocation, useRouter } from '@tanstack/react-router'
import { apiQuery, useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useOfferedRunbooks } from '../runs/index.ts'
import { repairLinkOf } from './repair-link.ts'

/** Leaves out changes that the user may not make, and links to the current page. */
export function useUsableRepairs(repairs: readonly Repair[] = []): Repair[] {
  const cluster = useClusterId()
  const router = useRouter()
  const here = useLocation({ select: ({ pathname }) => pathname })
  const offered = useOfferedRunbooks()
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  return repairs.filter((repair) =>
    repair.runbook === undefined
      ? repair.kind === 'page' && router.buildLocation(repairLinkOf(repair, cluster)).pathname !== here
      : isSignedIn && offered.has(repair.runbook),
  )
}

export function useTaskExplanation(upid: string | null) {
  const cluster = useClusterId()
  return useQuery({
    ...apiQuery('readTaskExplanation', { params: { cluster }, query: { upid: upid ?? '' } }),
    enabled: upid !== null,
  })
}
