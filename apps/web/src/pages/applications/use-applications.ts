import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, toApiError } from '../../api/index.ts'
import { applicationsQuery, useClusterId, useGuests } from '../../cluster/index.ts'
import { applicationKey, type ApplicationLine, groupApplications, isPreselected, mayJoinBatch } from './groups.ts'

/** The applications of all guests, and the ones that are selected for the next update. */
export function useApplicationList() {
  const query = useQuery(applicationsQuery(useClusterId()))
  const rows = new Map(useGuests().rows.map((guest) => [guest.vmid, guest]))
  const [chosen, setChosen] = useState<ReadonlyMap<string, boolean>>(new Map())
  const guests = (query.data?.guests ?? []).flatMap((row) => {
    const guest = rows.get(row.vmid)
    return guest ? { ...row, guest } : []
  })
  const configurable = new Set(guests.flatMap(({ vmid, mayConfigure }) => (mayConfigure ? vmid : [])))
  const lines = (query.data?.applications ?? []).flatMap((row): ApplicationLine[] => {
    const guest = rows.get(row.vmid)
    return guest ? [{ ...row, guest, mayConfigure: configurable.has(row.vmid) }] : []
  })
  const groups = groupApplications(lines)
  const selectable = groups.waiting.filter(mayJoinBatch)
  const enabled = guests.filter(({ isEnabled }) => isEnabled)
  return {
    ...groups,
    lines,
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
    hasEnabledGuests: enabled.length > 0,
    unread: enabled.filter(({ obstacle, listedAt }) => obstacle !== null || listedAt === null),
    candidates: guests.flatMap(({ isEnabled, mayConfigure, guest }) => (!isEnabled && mayConfigure ? guest : [])),
    checkable: enabled.filter(({ mayConfigure, guest }) => mayConfigure && guest.state === 'running'),
    selectable,
    selected: selectable.filter((line) => chosen.get(applicationKey(line)) ?? isPreselected(line)),
    /** Selecting all leaves out those that the user has to choose one by one. */
    selectAll: (isSelected: boolean) =>
      setChosen(
        new Map(
          isSelected ? [...chosen].filter(([, is]) => is) : selectable.map((line) => [applicationKey(line), false]),
        ),
      ),
    select: (line: ApplicationLine, isSelected: boolean) =>
      setChosen(new Map(chosen).set(applicationKey(line), isSelected)),
  }
}
export type ApplicationList = ReturnType<typeof useApplicationList>

export const applicationQuery = (cluster: string, vmid: string, name: string) =>
  apiQuery('readApplication', { params: { cluster, vmid, name } })
