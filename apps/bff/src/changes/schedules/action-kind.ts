import type { RunCheck, ScheduleAction, ScheduleResult, TranslatableMessage } from '@steward/contracts'
import type { Permission, RunActor, RunRecord } from '@steward/runbooks'
import type { Grant } from '../../tokens/steps.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { Firing, FiringOutcome } from './firing.ts'

/** What the grants of a schedule's token depend on, apart from its action. */
export type GrantContext = {
  confirmedGuests: readonly number[]
  hasCeph: boolean
  /** Without this, snapshots are taken without a check of the free space, and reboots without one of ISO images. */
  mayGrantOnStorages: boolean
  /** Those to which the user may back up. */
  backupStorages: readonly string[]
  isBefore9: boolean
}

/** The guests and nodes for which root@pam allows SSH access by saving the schedule. */
export type SshScope = { confirmedGuests: number[]; sshNodes: readonly string[] | null }

/** What schedules need to know about one kind of action. `action-kinds.ts` lists them. */
export type ActionKind<Action extends ScheduleAction, Deps> = {
  /** How late it is still carried out. An outage at an unexpected time is worse than one that is left out. */
  catchUpSec: number
  isRootOnly?: true
  /** What a user needs to do it by hand. */
  permissions(action: Action): Permission[]
  /** Only called for a user who has the permissions. */
  checks(actor: Actor, action: Action, deps: Deps): Promise<RunCheck[]>
  sshScope?(actor: Actor, action: Action): SshScope
  fire(firing: Firing, action: Action, deps: Deps): Promise<FiringOutcome>
} & Token<Action, Deps> &
  Results

type Token<Action, Deps> = {
  /** The grants of the schedule's own token. */
  grants(action: Action, context: GrantContext): Grant[]
  /** The token's grants reach beyond `permissions`, so a token that has those may still lack some. */
  alwaysGrants?: true
  /** The same role on the other side of PVE 9, with which a node may come back from its reinstallation. */
  roleForRelease?(role: string, isBefore9: boolean): string
  /** It runs with this token of Steward's instead of its own. That belongs to no user, so PVE does not limit it. */
  sharedToken?: { scope: Extract<RunActor, { kind: 'token' }>['scope']; idOf(deps: Deps): Promise<string> }
}

type Results = {
  /** It is meant to wait for as long as it may catch up, so only then does it begin to be overdue. */
  waitsLong?: true
  /** A guest that it has not served is only a problem after some days. */
  isFailureHarmless?: true
  /** A failure that the run was there to find. It is a problem of the guest, not of the schedule. */
  hasOwnProblem?(says: TranslatableMessage): boolean
  /** Why a step has passed over its guest, if nothing was due for that guest. */
  isNotDue?(problem: TranslatableMessage): boolean
  /** The result of a run that has succeeded or failed, where that does not say whether it did its job. */
  outcomeOf?(run: RunRecord): Pick<ScheduleResult, 'state' | 'says'> | null
}
