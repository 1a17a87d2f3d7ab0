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
