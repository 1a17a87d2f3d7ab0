import type { ApplicationRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { applicationsQuery, useClusterId, useGuests } from '../../cluster/index.ts'
import { type Draft, selectedVmids, selectorOf } from './draft.ts'

/** The applications that Steward can update in the guests of a schedule. None for any other kind of schedule. */
export function useUpdatableApplications(draft: Draft): ApplicationRow[] {
  const enabled = draft.kind === 'application-updates'
  const { data } = useQuery({ ...applicationsQuery(useClusterId()), enabled })
  const guests = useGuests().rows
  const selector = selectorOf(draft)
  if (!enabled || !data || !selector) return []
  const vmids = new Set(selectedVmids(guests, selector))
  return data.applications.filter(({ vmid, kind, leftAlone }) => vmids.has(vmid) && kind === 'compose' && !leftAlone)
}
