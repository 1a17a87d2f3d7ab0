import type { ProblemSubject } from '../engine/define-rule.ts'
import type { PveHaRow } from '../engine/rule-input.ts'

export type HaService = PveHaRow & { sid: string; vmid: string; subject: ProblemSubject }

/** The guests that HA manages, from rows such as "service:vm:510". */
export const haServicesOf = (rows: readonly PveHaRow[]): HaService[] =>
  rows.flatMap((row) => {
    const sid = row.sid ?? ''
    const vmid = /^(?:vm|ct):(\d+)$/.exec(sid)?.[1]
    return row.type === 'service' && vmid !== undefined
      ? [{ ...row, sid, vmid, subject: { kind: 'guest' as const, id: vmid } }]
      : []
  })

/** The HA services that HA moves and restarts. Excludes "ignored" services and those being removed from HA. */
export const activeHaServicesOf = (rows: readonly PveHaRow[]) =>
  haServicesOf(rows).filter(
    (service) => service.request_state !== 'ignored' && !['ignored', 'deleting'].includes(service.state ?? ''),
  )

export const isHaManagerDead = (row: PveHaRow) => /old timestamp/.test(row.status ?? '')
export const isHaDisarmed = (rows: readonly PveHaRow[]) =>
  rows.some((row) => row.type === 'fencing' && (row['armed-state'] ?? '').startsWith('disarm'))

/**
 * Whether an HA status row shows an armed watchdog, as in "pve1 (active, watchdog active, …)". The master closes its
 * own watchdog when it loses quorum, and so does an agent in maintenance mode once its resources have left
 * (docs/dev/pve-behaviour.md §14.3).
 */
export const hasArmedWatchdog = ({ type, status = '' }: Pick<PveHaRow, 'type' | 'status'>): boolean =>
  type === 'lrm' && /\(active\b|watchdog active/.test(status)
