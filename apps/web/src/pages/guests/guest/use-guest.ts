import type { GuestRow, PassThroughReply, RunbookId } from '@steward/contracts'
import type { ConfigValues, PendingRow } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { pveQuery, apiQuery, queryClient, useSession } from '../../../api/index.ts'
import type { ChartSpan } from '../../../charts/index.ts'
import { applicationsQuery, isOnUnreachableNode, useClusterId, useGuests } from '../../../cluster/index.ts'
import { useOfferedRunbooks, useRuns } from '../../../runs/index.ts'

/** The guest in the URL, from the live list. */
export function useGuest() {
  const params = useParams({ strict: false })
  const vmid = 'vmid' in params ? params.vmid : undefined
  const source = useGuests()
  return { vmid: vmid ?? '', source, guest: source.rows.find((row) => row.id === vmid) ?? null }
}

export const guestPathParams = ({ node, kind, vmid }: GuestRow) => ({ node, kind, vmid })

const minute = 60_000

/** Query options that disable a request while the guest's node is unreachable, when it would only hang. */
const onlyWhileNodeReachable = (guest: GuestRow) => ({ enabled: !isOnUnreachableNode(guest), refetchInterval: minute })

export const historyQuery = (cluster: string, guest: GuestRow, span: ChartSpan) =>
  pveQuery(cluster, 'guestHistory', guestPathParams(guest), { timeframe: span, cf: 'AVERAGE' })

export const tasksQuery = (cluster: string, { vmid }: GuestRow, node: string) =>
  pveQuery(cluster, 'guestTasks', { node }, { vmid, limit: 20, source: 'all' })

const pendingQuery = (cluster: string, guest: GuestRow) => pveQuery(cluster, 'guestPending', guestPathParams(guest))

function toNextConfig(reply: PassThroughReply<readonly PendingRow[]>): PassThroughReply<ConfigValues> {
  const lines = reply.data.flatMap(({ key, value, pending = value, delete: isRemoved }) =>
    isRemoved || pending === undefined ? [] : [[key, String(pending)]],
  )
  return { ...reply, data: Object.fromEntries(lines) }
}

/** The configuration of the next start. PVE's list of pending changes has all keys, so one call serves both. */
export const useGuestConfig = (guest: GuestRow) =>
  useQuery({ ...pendingQuery(useClusterId(), guest), ...onlyWhileNodeReachable(guest), select: toNextConfig })

export const useSnapshots = (guest: GuestRow) =>
  useQuery({ ...pveQuery(useClusterId(), 'guestSnapshots', guestPathParams(guest)), ...onlyWhileNodeReachable(guest) })

/** The changes that wait for the next start. */
export function usePendingChanges(guest: GuestRow): PendingRow[] {
  const { data } = useQuery({ ...pendingQuery(useClusterId(), guest), ...onlyWhileNodeReachable(guest) })
  return (data?.data ?? []).filter((row) => row.pending !== undefined || row.delete)
}

/** Whether the user is offered a runbook. Its plan checks the permissions on the guest itself. */
export function useMayRun(): (runbook: RunbookId) => boolean {
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const offered = useOfferedRunbooks()
  return (runbook) => isSignedIn && offered.has(runbook)
}

/**
 * Prefetches a guest's page when its link is hovered. It requests little, because a pointer crosses many rows of a
 * list.
 */
export function prefetchGuestPage(cluster: string, vmid: string, tab: string | undefined): void {
  const guests = queryClient.getQueryData(apiQuery('listGuests', { params: { cluster } }).queryKey)
  const guest = guests?.rows.find(({ id }) => id === vmid)
  if (!guest || isOnUnreachableNode(guest)) return
  void queryClient.prefetchQuery(pendingQuery(cluster, guest))
  if (tab === undefined && !guest.template) void queryClient.prefetchQuery(historyQuery(cluster, guest, 'day'))
  // They are above the charts, which they would push down if they came later.
  if (tab === undefined && !guest.template) void queryClient.prefetchQuery(applicationsQuery(cluster, vmid))
  if (tab === 'backups') void queryClient.prefetchQuery(apiQuery('listBackups', { params: { cluster, vmid } }))
}

export const useGuestRuns = ({ id }: GuestRow) =>
  useRuns().rows.filter(
    ({ subject, isGuestReplaced }) => subject.kind === 'guest' && subject.id === id && !isGuestReplaced,
  )
