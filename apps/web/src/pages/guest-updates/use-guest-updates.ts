import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, toApiError } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { groupGuests, mayJoinBatch } from './groups.ts'

/** All guests with their updates, and the ones that are selected for the next update. */
export function useGuestUpdateList() {
  const query = useQuery(apiQuery('listGuestUpdates', { params: { cluster: useClusterId() } }))
  const guests = new Map(useGuests().rows.map((guest) => [guest.vmid, guest]))
  const [deselected, setDeselected] = useState<ReadonlySet<number>>(new Set())
  const lines = (query.data?.guests ?? []).flatMap((row) => {
    const guest = guests.get(row.vmid)
    return guest ? { ...row, guest } : []
  })
  const groups = groupGuests(lines)
  return {
    ...groups,
    lines,
    atOnce: query.data?.atOnce ?? 1,
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
    checkable: lines.filter((line) => line.settings && line.mayConfigure && line.guest.state === 'running'),
    selectable: groups.waiting.filter(mayJoinBatch).map(({ vmid }) => vmid),
    selected: groups.waiting.filter((line) => mayJoinBatch(line) && !deselected.has(line.vmid)),
    select(vmids: readonly number[], isSelected: boolean) {
      setDeselected(
        new Set(isSelected ? [...deselected].filter((vmid) => !vmids.includes(vmid)) : [...deselected, ...vmids]),
      )
    },
  }
}
export type GuestUpdateList = ReturnType<typeof useGuestUpdateList>

export const useGuestUpdateDetails = (vmid: string) =>
  useQuery(apiQuery('readGuestUpdates', { params: { cluster: useClusterId(), vmid } }))
