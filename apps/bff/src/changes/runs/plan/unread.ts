import { parsePermissionError } from '@steward/pve-format'
import {
  planMissingPermission,
  planOnOfflineNode,
  planWithoutQuorum,
  PveUnreachable,
  ReadRefused,
  type BuiltPlan,
  type Json,
  type PveReader,
  type Runbook,
} from '@steward/runbooks'
import { AppError } from '../../../runtime/app-error.ts'

/**
 * If the plan needs data that the user may not read, that permission is reported as missing, like any other. A read
 * that needs quorum blocks the plan. Temporary errors are left to the caller.
 */
export async function planUnread(
  book: Runbook,
  input: Json,
  { error, pve, skipsOffline }: { error: unknown; pve: PveReader; skipsOffline?: boolean | undefined },
): Promise<BuiltPlan> {
  if (skipsOffline && error instanceof PveUnreachable) {
    const offline = (await pve.cluster.nodes()).find(({ name, isMember }) => name === error.node && !isMember)
    if (offline) return planOnOfflineNode(book, input, offline.name)
  }
  if (!(error instanceof ReadRefused)) throw error
  const subject = book.subject(input)
  const findGuest = async () => {
    const guest = subject.kind === 'guest' ? await pve.guest.find(Number(subject.id)).catch(() => null) : null
    return guest && { ...guest }
  }
  if (error.message.includes('no quorum')) return planWithoutQuorum(book, input, await findGuest())
  const need = parsePermissionError(error.message)
  // PVE begins the message of every 403 like this; its other errors have nothing to do with permissions.
  const isForbidden = /^Permission check failed|^Only root/i.test(error.message)
  if (need === null) throw new AppError(isForbidden ? 'pve-refused' : 'pve-failed', error.message)
  // PVE's message may name other, hidden objects, so only the run's own subject is shown.
  if (need.path.startsWith('/vms/') && need.path !== `/vms/${subject.id}`)
    throw new AppError('pve-refused', 'You lack permission to read everything that this plan needs.')
  return planMissingPermission(book, input, { guest: await findGuest(), need })
}
