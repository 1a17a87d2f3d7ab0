import type { ByRunbook, RunPlan } from '@steward/contracts'
import { type ComponentType, lazy, type ReactNode } from 'react'
import type { PlanView, RunRequest } from '../../../runs/index.ts'
import { StartAfterRollback } from './StartAfterRollback.tsx'

const ApplicationPlan = lazy(async () => ({
  default: (await import('../applications/ApplicationPlan.tsx')).ApplicationPlan,
}))

type PlanParts = {
  /** Replaces the general page, unless it returns nothing. */
  page?: (props: { view: PlanView; plan: RunPlan; runRequest: RunRequest; details: ReactNode }) => ReactNode
  /** Above the button that starts it. */
  Choice?: ComponentType<{ runRequest: RunRequest }>
  /** No later start is offered. */
  startsAtOnce?: true
}

/** What single runbooks add to the page of a plan. */
export const planParts: ByRunbook<PlanParts> = {
  'application-update': {
    page: (props) =>
      props.plan.application && !props.plan.blocked && <ApplicationPlan {...props} summary={props.plan.application} />,
  },
  'guest-rollback': { Choice: StartAfterRollback },
  'prepared-change': { startsAtOnce: true },
  'save-point': { startsAtOnce: true },
}
