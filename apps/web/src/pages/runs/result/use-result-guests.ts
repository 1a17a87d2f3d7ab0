import type { GuestAccess, RunReply } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { api } from '../../../api/index.ts'
import { useClusterId, useGuests } from '../../../cluster/index.ts'
import type { ResultGuest } from './result-guests.ts'

const bootingMs = 2000
const unansweredMs = 20_000
/** Larger batches are only listed as child runs. */
const changedUpTo = 20

let lastCheck: Promise<unknown> = Promise.resolve()

/** One check at a time: a silent agent occupies one of its node's three workers for seconds. */
function inTurn<Reply>(check: () => Promise<Reply>): Promise<Reply> {
  const next = lastCheck.then(check, check)
  lastCheck = next
  return next
}

function intervalAfter(access: GuestAccess | undefined): number | false {
  if (!access) return unansweredMs
  if (access.isBooting) return bootingMs
  const isUnanswered =
    access.state === 'running' && (!(access.answersSsh || access.setupPage?.url) || access.agent === 'silent')
  return isUnanswered || !access.isDiagnosed ? unansweredMs : false
}

/** The guests that a run has created, checked until they answer; otherwise those that it has changed. */
export function useResultGuests(run: RunReply): ResultGuest[] {
  const cluster = useClusterId()
  const { rows } = useGuests()
  const rowOf = (vmid: number) => rows.find((row) => row.vmid === vmid)
  const { created, changed } = run.result
  const checks = useQueries({
    queries: created.map(({ vmid, state, sshKeys }) => ({
      queryKey: ['checkCreatedGuest', cluster, run.id, vmid, sshKeys],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        inTurn(() => api.checkCreatedGuest({ params: { cluster, run: String(run.id), vmid: String(vmid) } }, signal)),
      enabled: state === 'created',
      gcTime: 0,
      retry: false,
      refetchInterval: ({ state: { data } }: { state: { data: GuestAccess | undefined } }) => {
        const row = rowOf(vmid)
        const isOutdated = data && (!row || (row.state === 'running') !== (data.state === 'running'))
        return isOutdated ? bootingMs : intervalAfter(data)
      },
    })),
  })
  if (created.length === 0)
    return (changed.length > changedUpTo ? [] : changed).flatMap((vmid) => {
      // PVE's list may still have a guest that was just removed.
      const isRemoved =
        run.state === 'succeeded' && run.impact.affected?.some((item) => item.vmid === vmid && item.how === 'removed')
      const row = isRemoved ? undefined : rowOf(vmid)
      return row ? [{ vmid, name: row.name ?? row.id, state: 'changed', row, access: undefined }] : []
    })
  return created.map((guest, index) => {
    const check = guest.state === 'created' ? checks[index] : undefined
    const row = guest.state === 'removed' || guest.state === 'not-created' ? undefined : rowOf(guest.vmid)
    return { ...guest, row, access: check?.isError ? null : check?.data }
  })
}
