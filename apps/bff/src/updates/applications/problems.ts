import type { FindingRow } from '@steward/contracts'

/** Whether a problem says that an application does not work, by itself or after an update. */
export const isFailingApplication = ({ rule, state, severity, params }: FindingRow): boolean =>
  state === 'open' && 'application' in params && (rule === 'application-failing' || severity === 'critical')
