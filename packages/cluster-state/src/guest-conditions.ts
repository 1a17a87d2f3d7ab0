import type { GuestRow, NodeRow, PageCheck, TaskRow } from '@steward/contracts'
import { guestVerdict } from '@steward/verdicts'
import type { IncompleteShutdown } from './tasks.ts'

/** What Steward has found out about guests by itself, by VMID. */
export type GuestObservations = {
  pageCheck(id: string): PageCheck | null
  /** Since when a VM's QEMU is known not to answer (Unix seconds); null if it does, or was not asked. */
  frozenAt(id: string): number | null
  /** Whether a run that may interrupt the guest is working on it or on its node. */
  isInRun(guest: Pick<GuestRow, 'id' | 'node'>): boolean
  isBrokenByUpdate?(vmid: number): boolean
  incompleteShutdown?(): IncompleteShutdown | undefined
}

type Context = {
  now: number
  before: ReadonlyMap<string, GuestRow>
  nodes?: ReadonlyMap<string, NodeRow>
  tasks: Iterable<TaskRow>
  /** Whether the guest's node has just booted, and is about to start it. */
  isAboutToStart?: (id: string, node: string) => boolean
  observations: GuestObservations | undefined
}

const interruptsGuest = /^(qm|vz|ha)(start|stop|shutdown|reboot|reset|suspend|m?igrate|rollback|restore|create)$/
const interruptsNode = /^(start|stop|suspend|migrate)all$/
const movedByHa = new Set(['migrate', 'relocate', 'request_start', 'request_start_balance', 'request_stop'])
/** PVE's list of guests lags behind the end of a task by a round of pvestatd. */
const listLagSec = 20

/** Brings the inputs of `guestVerdict` up to date, also in rows that were reused because PVE reports no change. */
export function applyGuestConditions(
  rows: Map<string, GuestRow>,
  { now, before, nodes, tasks, isAboutToStart, observations }: Context,
): void {
  const isInTask = createTaskLookup(tasks, now)
  for (const [id, row] of rows) {
    const pageCheck = row.webPage === null ? null : (observations?.pageCheck(id) ?? null)
    const frozenAt = row.state === 'running' ? (observations?.frozenAt(id) ?? null) : null
    // A check from before the guest started was about a different process.
    const frozen = frozenAt !== null && frozenAt >= (row.startedAt ?? 0)
    // No task or run works on a guest whose node has failed.
    const beingChanged =
      row.unknown === 'node-offline'
        ? Boolean(nodes?.get(row.node)?.shutdownAt)
        : isInTask(row) ||
          (row.state === 'stopped' && !row.lostWithNode && isAboutToStart?.(id, row.node) === true) ||
          movedByHa.has(row.ha ?? '') ||
          observations?.isInRun(row) === true
    const brokenByUpdate = observations?.isBrokenByUpdate?.(row.vmid) ?? false
    const isSame =
      brokenByUpdate === row.brokenByUpdate &&
      pageCheck === row.pageCheck &&
      frozen === row.frozen &&
      beingChanged === row.beingChanged
    const updated = isSame ? row : { ...row, pageCheck, frozen, beingChanged, brokenByUpdate }
    const downSince = downSinceOf(updated, before.get(id), now)
    if (!isSame || downSince !== row.downSince) rows.set(id, { ...updated, downSince })
  }
}

function createTaskLookup(tasks: Iterable<TaskRow>, now: number): (guest: GuestRow) => boolean {
  const [guests, nodes, lockers] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const { state, endedAt, unconfirmed, type, subject, node } of tasks) {
    if (unconfirmed || state === 'failed' || (state !== 'running' && now - (endedAt ?? 0) > listLagSec)) continue
    if (interruptsGuest.test(type)) guests.add(subject)
    else if (interruptsNode.test(type)) nodes.add(node)
    else if (type === 'vzdump') lockers.add(node)
  }
  return ({ id, node, lock, state }) =>
    guests.has(id) || nodes.has(node) || (lock === 'backup' && state !== 'running' && lockers.has(node))
}

/** An outage lasts until the guest is seen to work or is turned off, however its cause changes meanwhile. */
function downSinceOf(row: GuestRow, last: GuestRow | undefined, now: number): number | null {
  const { state, reason } = guestVerdict(row)
  if (state === 'works' || state === 'off') return null
  if (last && last.downSince !== null) return last.downSince
  if (reason === 'web-page') return row.pageCheck?.since ?? null
  return state === 'down' && last?.rawState === 'running' ? now : null
}
