import type { ScheduleAction } from '@steward/contracts'
import { scheduledRestoreTest, type RestoreTestDeps } from '../../backups/restore-tests/schedule.ts'
import { scheduledGuestUpdates, scheduledUpdateCheck, type GuestUpdateDeps } from '../../updates/guests/schedule.ts'
import { scheduledNodeUpdates, type NodeUpdateDeps } from '../../updates/node-schedule.ts'
import type { ActionKind } from './action-kind.ts'
import { scheduledPower, scheduledReboot, scheduledSnapshot, type GuestActionDeps } from './guest-actions.ts'

export type ActionDeps = GuestActionDeps & GuestUpdateDeps & NodeUpdateDeps & RestoreTestDeps

const kinds: { [Kind in ScheduleAction['kind']]: ActionKind<ScheduleAction & { kind: Kind }, ActionDeps> } = {
  start: scheduledPower,
  shutdown: scheduledPower,
  reboot: scheduledReboot,
  snapshot: scheduledSnapshot,
  'restore-test': scheduledRestoreTest,
  'guest-update-check': scheduledUpdateCheck,
  'guest-updates': scheduledGuestUpdates,
  'application-updates': scheduledGuestUpdates,
  'node-updates': scheduledNodeUpdates,
}

/** Its methods must be called with the same action. */
export const kindOf = (action: ScheduleAction): ActionKind<ScheduleAction, ActionDeps> => kinds[action.kind]
