import type { TranslatableMessage } from '@steward/contracts'
import type { Act } from './acts.ts'
import type { Effect } from './effect.ts'
import type { GuestNow, PveReader, TaskEndNow } from './pve-reader.ts'
import type { Json, Output, OutputName, Outputs, StepOutputs, ActText } from './text.ts'

/**
 * One write to PVE or to a node's shell, with the reads that make it safe. The groups are in the order in which the
 * engine uses them (docs/dev/changes.md, "The life of a step").
 */
export type Step = InPlan & Flow & BeforeWrite & DuringTask & Verification & OnSuccess & OnFailure & OnUndo

/** What the plan shows and checks. */
type InPlan = {
  /** Unique within its run. */
  id: string
  title: TranslatableMessage
  /** The write, or null for a step that only waits until `verify` succeeds. */
  act: Act | null
  /** Details of the effects that `effects/calls` gives the write, such as a size. None can be left out this way. */
  effects?: readonly Effect[]
  change?: readonly { what: string; from: string | null; to: string | null }[]
  /**
   * What is deleted as a side effect, also by a later run of a job. It makes the impact a loss, and if this list changes,
   * the plan counts as changed.
   */
  deletes?: readonly string[]
  /** What the user confirms besides the call, such as the values that it overwrites. Part of the plan's hash. */
  assumes?: Json
}

/** How the step relates to the other steps of its run. */
type Flow = {
  /** If a step of a branch fails, the other branches still run, and the run stops at its end. */
  branch?: string
  /**
   * The step also runs after a failure, a cancel or a rollback, like `finally`, unless the run has sent nothing. Such
   * steps come last and have nothing to undo.
   */
  always?: true
  /**
   * The id of an earlier step whose result this step removes. It is skipped if that step changed nothing. Without
   * `always`, a failure or a cancel in between undoes the earlier step without asking.
   */
  reverts?: string
  /** A failed verification or a refused write is only a warning, and the run continues. */
  optional?: boolean
  /** Every failure whose result is known is only a warning, because later steps deal with it. */
  continuesAfterFailure?: true
  /** Asked when the step's turn has come. If false, the step is skipped, without outputs or a remark. */
  isNeeded?(pve: PveReader): Promise<boolean>
}

/** Runs before the write, in this order. */
type BeforeWrite = {
  /** Makes the run wait until its user confirms on the run's page. */
  confirmation?: Confirmation
  /** True if the requested state already exists. The step is then skipped. */
  isAlreadyDone?(pve: PveReader): Promise<boolean>
  /** For a step that destroys data: it is only repeated while its target is as this run left it. */
  targetState?: TargetState
  /** Read before the guard and sent with the call, so that PVE refuses it after an edit that the guard did not see. */
  digest?(pve: PveReader): Promise<string | null>
  /** The last check before the write. A message stops the run. */
  guard?(pve: PveReader): Promise<TranslatableMessage | null>
  /** Reads the state that `undo` needs. It is saved before the write, so that a crash loses nothing. */
  capture?(pve: PveReader): Promise<Json>
}

/** Used between the write and the end of its task. */
type DuringTask = {
  /**
   * Why the write must never be sent twice. If its response is lost, the run waits for a decision; other steps are sent
   * once more when neither a task nor their result can be found.
   */
  neverRepeat?: TranslatableMessage
  /** The call that ends the task when the run is cancelled. Without it, cancelling waits for the task. */
  stopTask?(upid: string): Act
  /** PVE reports some failed tasks as successful. Returns the log line that shows the failure, or null. */
  failedInLog?(log: readonly string[]): string | null
}

/** Decides whether the step succeeded. */
type Verification = {
  /** Reads the result through a different call than the write. Returns null if it is as requested, or what is wrong. */
  verify(pve: PveReader, before: Json): Promise<TranslatableMessage | null>
  /** How long `verify` is polled after the task has ended, in seconds; 20 by default. */
  waitSec?: number
  /** Checked between polls. Returns why `verify` can no longer succeed, or null. */
  abortReason?(pve: PveReader): Promise<TranslatableMessage | null>
  /** `verify` sees only part of the result (that a file exists, not its content), so the task must succeed too. */
  provenByTask?: true
}

/** Runs after the step has succeeded. `upid` is its task. */
type OnSuccess = {
  /** Values for later steps. They are read from PVE, because the response to the write may be lost. */
  outputs?: { readonly [Name in OutputName]?: (pve: PveReader, upid: string | null) => Promise<Outputs[Name]> }
  /** What the last `verify` has seen, for the run's page while the step waits. */
  progress?(): TranslatableMessage | null
  /** A note on the result for the run's page, or null. */
  remark?(pve: PveReader, upid: string | null): Promise<TranslatableMessage | null>
}

/** Runs after PVE refused the write or its task failed. */
type OnFailure = {
  /** True for errors that count even if `verify` succeeds: it sees a setting, but not that the setting is broken. */
  isFinalFailure?(error: string): boolean
  /**
   * Whether to send the write again: why, after how many seconds, and how often (once by default). `found` holds new
   * values to send, which become the step's outputs.
   */
  retry?(
    end: TaskEndNow,
    pve: PveReader,
    before: Json,
  ): Promise<{ says: TranslatableMessage; afterSec: number; times?: number; found?: StepOutputs } | null>
  /** A failure of this write never changes anything. */
  atomic?: boolean
  /** True if the failure changed nothing. By default the undo's `verify` decides. */
  isUnchanged?(pve: PveReader): Promise<boolean>
  /** What the failure means for this run in particular, or null. Causes belong in `@steward/causes`. */
  explainFailure?(end: TaskEndNow, taskLog?: readonly string[]): TranslatableMessage | null
  /** The state in which this failure ends a run in which nothing can be undone, if `failed` (nothing changed) is untrue. */
  endsAs?(problem: TranslatableMessage): 'partly' | 'undone' | null
  /** Volumes that a failed creation left on storages; PVE does not clean up after every failure. */
  leftoverVolumes?(pve: PveReader, sinceSec: number): Promise<readonly string[]>
}

/** Used when the run stops early or is undone. */
type OnUndo = {
  undo: Undo
  /** The state in which the step leaves a guest until a later step. Reported first if the run stops in between. */
  leavesGuest?: InterimState
  /** The backup that the step makes for a later one. It stays if the run fails. */
  leavesBackup?: { name: string; storage: string }
  /** The guest that the step creates. An aborted task leaves it incomplete and locked, so a retry must remove it. */
  createsGuest?: { vmid: number | Output<'vmid'>; name: string } | null
  /** The guest that the step restores from a backup, after the step `removedBy` of this run removed it. */
  restoresGuest?: { guest: Pick<GuestNow, 'vmid' | 'name' | 'node' | 'kind'>; archive: ActText; removedBy: string }
}

/** How a step is undone, or why it cannot be. */
export type Undo =
  | { notPossible: TranslatableMessage }
  | {
      says: TranslatableMessage
      /** The write that undoes the step, or null if there is nothing to undo. `digest` comes from `overwrites`. */
      act(before: Json, digest?: string | null, latest?: Json): Act | null
      /** Reads `latest`, for a write that depends on the state right before the undo. */
      read?(pve: PveReader): Promise<Json>
      /** Returns null once the former state is back, or what still differs. */
      verify(pve: PveReader, before: Json): Promise<TranslatableMessage | null>
      /** How long `verify` is polled, in seconds; 20 by default. */
      waitSec?: number
      /** The settings that the step overwrites. Without this, only the step's `verify` can detect a later edit. */
      overwrites?: OverwrittenSettings
      /** The last check before the undo. A message stops it, whatever the user has confirmed. */
      guard?(pve: PveReader): Promise<TranslatableMessage | null>
      /** Details of the undo's effects. A function, because a new VMID is only known by then. */
      effects?(): readonly Effect[]
      /** The message for a failed undo; by default PVE's error, or the result of `verify`. */
      failure?: TranslatableMessage
      /** The undo cannot do harm, so it runs without asking. */
      harmless?: boolean
      /** The undo removes what the step created. That may be in use after a successful run, so the undo ends there. */
      untilDone?: boolean
      /** The object to remove may have existed before, so the plan does not promise this undo. */
      unlikely?: boolean
    }
  | 'nothing-to-undo'

/** Settings by their displayed names; null or absent means not set. */
export type SettingsByLabel = { readonly [what: string]: string | null }

/** Lets an undo detect that someone else has edited the same settings since the step. */
export type OverwrittenSettings = {
  /** What has the settings, if other steps of the run may change settings of the same names elsewhere. */
  object?: string
  /** The current settings. Read after the step and again before its undo. */
  now(pve: PveReader): Promise<SettingsByLabel>
  /** The settings that the step should have written. Used for runs that did not save the result. */
  wrote: SettingsByLabel
  /** The settings after the undo. */
  back(before: Json): SettingsByLabel
  /** One sentence instead of the list of settings, for an undo that removes the whole object. */
  says?: TranslatableMessage
  /** Sent with the undo, so that PVE refuses it after a concurrent edit. */
  digest?(pve: PveReader): Promise<string | null>
}

/** Identifies the object that a step destroys, so that a resumed run does not destroy a newer one of the same name. */
export type TargetState = {
  /** null if the object does not exist. `is` is its state, `by` the last visible task that changed it. */
  now(pve: PveReader): Promise<{ is: string; by: string | null } | null>
  /** Why the step is not repeated. */
  says: TranslatableMessage
}

/** The form in which a run stores a target's state. */
export const targetStateText = (now: Awaited<ReturnType<TargetState['now']>>): string | null =>
  now && `${now.is} ${now.by ?? ''}`.trim()

export const readTargetState = async (target: TargetState, pve: PveReader): Promise<string | null> =>
  targetStateText(await target.now(pve))

/** A guest that is removed or off in the middle of a run. `is` checks whether it still is. */
export type InterimState = { how: 'gone' | 'off'; name: string; is(pve: PveReader): Promise<boolean> }

/** A question that the user must answer before a step is sent, such as whether to keep new network settings. */
export type Confirmation = {
  /** The question, including what happens without an answer. */
  says: TranslatableMessage
  /** The time to answer, counted from the write of the step `since`. */
  withinSec: number
  since: string
  /** Polled while the run waits. Returns why the question is obsolete. `late`: the time ran out a while ago. */
  over(pve: PveReader, late: boolean): Promise<{ says: TranslatableMessage; doubtful: boolean } | null>
  /** The failure message if PVE is still unreachable minutes after the time to answer. */
  unreachable?: TranslatableMessage
}
