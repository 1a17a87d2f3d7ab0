import type { RunbookId, RunRow } from '@steward/contracts'

const runbooks = new Set<RunbookId>([
  'guest-share',
  'user-create',
  'user-password',
  'api-token-create',
  'api-token-regenerate',
])

/** Whether a run ends with details to pass on, which only its page shows. */
export const endsWithSignInDetails = ({ runbook }: Pick<RunRow, 'runbook'>): boolean => runbooks.has(runbook)

export const hasSignInDetails = ({ runbook, state }: Pick<RunRow, 'runbook' | 'state'>): boolean =>
  state === 'succeeded' && runbooks.has(runbook)
