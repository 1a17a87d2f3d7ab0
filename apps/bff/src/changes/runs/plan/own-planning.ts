import type { ByRunbook } from '@steward/contracts'
import { planRestoreTest } from '../../../backups/restore-tests/plan.ts'
import type { Actor } from '../../../users/access/actor.ts'
import { withNotificationKey } from './notification-key.ts'

export type OwnPlanningDeps = Parameters<typeof planRestoreTest>[1] & Parameters<typeof withNotificationKey>[2]

type OwnPlanning = {
  /** Adds what only the server knows, before the input is validated. */
  completeInput?: (input: unknown, actor: Actor, deps: OwnPlanningDeps) => Promise<unknown>
  /** Plans it with other credentials than the actor's. */
  plan?: typeof planRestoreTest
}

/** The runbooks that are not planned from the actor's input and credentials alone. */
export const ownPlanning: ByRunbook<OwnPlanning> = {
  'pve-notifications': { completeInput: withNotificationKey },
  'restore-test': { plan: planRestoreTest },
}
