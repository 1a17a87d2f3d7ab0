import { traitsOf, type RunRow } from '@steward/contracts'

/** Whether a run ends with details to pass on, which only its page shows. */
export const endsWithSignInDetails = ({ runbook }: Pick<RunRow, 'runbook'>): boolean =>
  traitsOf(runbook).result === 'sign-in'

export const hasSignInDetails = ({ runbook, state }: Pick<RunRow, 'runbook' | 'state'>): boolean =>
  state === 'succeeded' && endsWithSignInDetails({ runbook })
