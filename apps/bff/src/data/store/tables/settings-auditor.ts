import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { AuditEntry, AuditLog } from './audit.ts'

export type SettingsAuditor = (
  action: string,
  by: Pick<AuditEntry, 'user' | 'address'>,
  detail: string,
  more?: Partial<AuditEntry>,
) => Promise<void>

/** Records changes of Steward's own settings in the audit log. */
export const createSettingsAuditor =
  ({ clock, audit }: { clock: Clock; audit: AuditLog }): SettingsAuditor =>
  (action, { user, address }, detail, more) =>
    audit.append({
      at: unixSeconds(clock),
      cluster: null,
      user,
      address,
      action,
      calls: [],
      outcome: 'done',
      detail,
      ...more,
    })
