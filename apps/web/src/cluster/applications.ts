import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../api/index.ts'
import { useClusterId } from './cluster-context.ts'

/** Without `vmid`, those of all guests. */
export const applicationsQuery = (cluster: string, vmid?: string) =>
  apiQuery('listApplications', { params: { cluster }, query: vmid === undefined ? {} : { vmid } })

/** One guest's applications. `status` is undefined for a guest that cannot have them turned on. */
export function useGuestApplications({ id, vmid, template }: GuestRow) {
  const { data, isLoading, isFetched } = useQuery({ ...applicationsQuery(useClusterId(), id), enabled: !template })
  return {
    status: data?.guests.find((guest) => guest.vmid === vmid),
    rows: data?.applications.filter((row) => row.vmid === vmid) ?? [],
    // After a failure, each component that mounts asks again. What waits for the answer must not be hidden again then.
    isLoading: isLoading && !isFetched,
  }
}
