import type { RunCheck, RunLock, RunImpact, RunSubject, Said, ScreenCommands } from '@steward/contracts'
import type * as z from 'zod'
import type { Act } from './acts.ts'
import type { Effect } from './effects/effect.ts'
import type { SourceGuest, Typed } from './form/fields.ts'
import type { GuestNow, PveReader, TaskEndNow } from './pve-reader.ts'
import type { RunKey } from './say.ts'
import type { StepOutputs, Known, Output, OutputName, Outputs, Text } from './text.ts'

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/**
 * A permission that a run needs: path and privilege (`or`: an alternative that PVE also accepts). If it is missing, the
 * plan names it with the line that grants it.
 */
export type Permission = {
  path: string
  privilege: string
  or?: string
  /** Another path that is also accepted: for a new guest in a pool, the guest itself. */
  orOn?: string
  /** The connected cluster that requires it, if not the run's own. */
  cluster?: string
}

export type Undo =
  | { notPossible: Said }
  | {
      says: Said
      /**
       * The write that undoes the step, made from what was captured before. null: nothing to undo. `digest`: from
       * `over`.
       */
      act(before: Json, digest?: string | null): Act | null
      /** null when the former state is restored, or a sentence that says why not. */
      verify(pve: PveReader, before: Json): Promise<Said | null>
      /**
       * The settings that the step writes over. Without it, only the step's `verify` shows whether they were changed
       * since.
       */
      over?: OverwrittenSettings
      /** Checked right before: a reason not to undo now, whatever the person has confirmed. */
      guard?(pve: PveReader): Promise<Said | null>
      /** Their checks run right before the undo. A function, because a new guest's VMID is only known by then. */
      effects?(): readonly Effect[]
      /** Explains a failed undo; by default PVE's refusal, or the result of `verify`. */
      failure?: Said
      /** May be done without asking, because it cannot do any harm. */
      harmless?: boolean
      /**
       * It removes what the step has made. After a successful run that may be in use, so it can no longer be undone.
       */
      untilDone?: boolean
      /** The object that it would remove may have existed before, so the plan does not promise this undo. */
      unlikely?: boolean
    }
  | 'nothing-to-undo'

/** Settings by their displayed names; null or absent: not set. */
export type Settings = { readonly [what: string]: string | null }
export type OverwrittenSettings = {
  /**
   * Read after the step has succeeded and again before it is undone: a difference means that the settings were changed
   * by others.
   */
  now(pve: PveReader): Promise<Settings>
  /** The settings that the step was to write, for runs of older releases, which did not save the result. */
  wrote: Settings
  /** The settings after the undo. */
  back(before: Json): Settings
  /** If the undo removes everything: one sentence instead of the list of settings. */
  says?: Said
  /** Sent with the undo, so that PVE refuses it after a change by others. */
  digest?(pve: PveReader): Promise<string>
}

/** The object that a step destroys. A run that is resumed later must not destroy a newer one in its place. */
export type TargetState = {
  /**
   * null: it does not exist. `is`: its present state; `by`: the last task that changed it, as far as the person may
   * see.
   */
  now(pve: PveReader): Promise<{ is: string; by: string | null } | null>
  /** Why the step is not repeated. */
  says: Said
}

/** `is`: whether that is still the case. */
export type Leaves = { how: 'gone' | 'off'; name: string; is(pve: PveReader): Promise<boolean> }

/** A step that is only sent after a person has confirmed what the steps before it have done. */
export type Confirmation = {
  /** The question: what happens without an answer. */
  says: Said
  /** The time for the answer, which begins when the step `since` is sent. */
  withinSec: number
  since: string
  /** Read while it waits: the reason to stop asking. `late`: the time has been over for a while. */
  over(pve: PveReader, late: boolean): Promise<{ says: Said; doubtful: boolean } | null>
  /** Ends the wait if PVE still cannot be read minutes after the time for the answer. */
  unreachable?: Said
}

export type Step = {
  /** Unique within its run. */
  id: string
  title: Said
  /** The write. null: the step only waits for its proof. */
  act: Act | null
  /** The write's effects on the cluster: the plan gets the safety checks of each. */
  effects?: readonly Effect[]
  /**
   * Its result must not outlast the run: if the run stops early, by a failure or by a cancel, this step is undone
   * without asking.
   */
  temporary?: true
  /** The id of the temporary step whose result it removes. It is skipped if that step has changed nothing. */
  reverts?: string
  change?: readonly { what: string; from: string | null; to: string | null }[]
  /** It is only sent after a person has confirmed it on the run's page. */
  asks?: Confirmation
  /** The objects that PVE deletes along with it: if they change, the plan has changed. */
  deletes?: readonly string[]
  /** Checked first: true if the requested state already exists, so that nothing is sent. */
  already?(pve: PveReader): Promise<boolean>
  /** Checked right before the write: a sentence stops the run before it does harm. */
  guard?(pve: PveReader): Promise<Said | null>
  /** Reads the state that `undo` needs; saved before the write, so that a crash loses nothing. */
  capture?(pve: PveReader): Promise<Json>
  /** The state in which it leaves a guest until a later step completes it. Reported first if the run stops early. */
  leaves?: Leaves
  /** Names of volumes that a failed creation has left on storages: PVE does not clean up after every failure. */
  litter?(pve: PveReader, sinceSec: number): Promise<readonly string[]>
  /**
   * For a step that removes or overwrites for good: it is only repeated while the object is as this run has left it.
   */
  stake?: TargetState
  /**
   * Why it must never be sent twice: without an answer the run then ends as needs-attention. Without this, `already`
   * must be able to decide.
   */
  once?: Said
  /**
   * After a failed task: why it is right to send it again, after how many seconds, and how often at most (once by
   * default). `found`: new values to send it with, which become this step's outputs for later steps and are reported.
   */
  again?(
    end: TaskEndNow,
    pve: PveReader,
    before: Json,
  ): Promise<{ says: Said; afterSec: number; times?: number; found?: StepOutputs } | null>
  /** A failed task has changed nothing. */
  atomic?: boolean
  /** Read after a failed task: whether everything is as before. With `undo`, its check decides instead. */
  unchanged?(pve: PveReader): Promise<boolean>
  /**
   * Steps that do not depend on other branches: if one fails, the other branches continue, and the run stops for a
   * person at its end.
   */
  branch?: string
  /**
   * Texts of a failed task after which `verify` proves nothing: it sees the setting, not that the setting does not
   * work.
   */
  refuted?(words: string): boolean
  /** PVE calls some tasks successful that have failed: the words of the log that show it, or null. */
  failedInLog?(log: readonly string[]): string | null
  /** Explains a failed task, or a refusal, if PVE's own words are not clear. */
  failure?(end: TaskEndNow): Said | null
  /** Reads the result through another call than the write: null if it is as requested, otherwise a sentence. */
  verify(pve: PveReader, before: Json): Promise<Said | null>
  /**
   * `verify` sees less than what was requested (that a file exists, not which): only the task proves that it was done.
   */
  byTask?: true
  /** How long `verify` may take to succeed after the task's end, in seconds; 20 by default. */
  waitSec?: number
  /**
   * The step may make its own node unreachable. In that case the run does not wait for the node: after `waitSec`
   * without an answer it fails with these words, and a person reverts the change with `back`.
   */
  cutsOff?: { says: Said; back: ScreenCommands }
  /** Checked while waiting: why it can no longer succeed. */
  abortReason?(pve: PveReader): Promise<Said | null>
  /**
   * Read after the step has succeeded, and saved with it for later steps. Not taken from the reply to the write, which
   * may be lost; `upid` is the task that did it.
   */
  outputs?: { readonly [Name in OutputName]?: (pve: PveReader, upid: string | null) => Promise<Outputs[Name]> }
  undo: Undo
  /**
   * The guest that it creates. After an aborted task PVE keeps an incomplete, locked guest, which has to be removed
   * before another try.
   */
  makes?: { vmid: number | Output<'vmid'>; name: string } | null
  /** The guest that it restores from a backup, after this run has removed it (in the step `removedBy`). */
  bringsBack?: { guest: Pick<GuestNow, 'vmid' | 'name' | 'node' | 'kind'>; archive: Text; removedBy: string }
  /** How to end its task when the run is cancelled; without it, cancelling waits for the task. */
  stop?(upid: string): Act
  /** Read after it has succeeded: a useful remark about the result, or null. `upid` is the task that did it. */
  remark?(pve: PveReader, upid: string | null): Promise<Said | null>
  /** A failed verification is reported as a warning, and the run continues. */
  optional?: boolean
}

/**
 * A guided change. Only `read` reads from PVE; all other parts are pure functions of its result, so that the plan can
 * be shown, compared, and made again after a restart.
 */
export type Runbook<Input = unknown, Readings extends Json = Json> = {
  /** A verb phrase in kebab case, never reused. */
  id: string
  input: z.ZodType<Input>
  /** The form that is filled in before it can be planned: the fields of `input` that are described with `fields.ts`. */
  form?: {
    /** May name the guest: {{name}}. */
    title: RunKey
    /** The steps of a wizard; without them, all fields are on one page. */
    steps?: readonly { title: RunKey; fields: readonly (keyof Input & string)[] }[]
    /** Initial values of the fields, for a guest that resembles an existing one. */
    like?: (source: SourceGuest) => Readonly<Record<string, Typed>>
  }
  /** A field of `input` that Steward fills in: the key that identifies messages from this cluster's PVE. */
  ownKey?: keyof Input & string
  subject(input: Input): RunSubject
  /** Other objects that must not change meanwhile: a template that is cloned, VMIDs that are in use. */
  holds?(input: Input, readings: Readings): readonly RunLock[]
  /** `overrides`: keys of the blocks that the user overrides, for a runbook that leaves out blocked guests. */
  read(input: Input, pve: PveReader, overrides?: readonly string[]): Promise<Readings>
  /** Of the facts, only the guest is certain to exist: a plan needs its title even if nothing else may be read. */
  title(input: Input, readings: Readings): Said
  /**
   * The input, completed with the choices that `read` has made from what is free. They are sent back when the plan is
   * confirmed, and `read` keeps them as long as they are possible: what is free changes with every reading.
   */
  settled?(input: Input, readings: Readings): Input
  checks(input: Input, readings: Readings): RunCheck[]
  /**
   * Acts refer to results of earlier steps as `output(step, name)`; the functions of a step get the values from
   * `known`.
   */
  steps(input: Input, readings: Readings, known: Known): Step[]
  /** Effects that belong to no single step, such as the space for all new disks. Not called for a blocked plan. */
  effects?(input: Input, readings: Readings): readonly Effect[]
  /** Runs that it consists of, instead of steps. */
  parts?(input: Input, readings: Readings): Batch
  impact(input: Input, readings: Readings): RunImpact
  needs(input: Input, readings: Readings): readonly Permission[]
  /** Those needs that are known before anything is read. */
  first?(input: Input): readonly Permission[]
  /**
   * The privileges without which it can never succeed: it is not offered to users who have one of them nowhere.
   * `VM.Config` means any privilege of that group.
   */
  rights?: readonly Pick<Permission, 'privilege' | 'or'>[]
  /** Runs on the same subject that it replaces, because it fixes what they wait for. */
  overtakes?: readonly string[]
  /** The text to type as a confirmation. */
  confirm?(input: Input, readings: Readings): string | null
  /** The statement that typing it confirms, if it cannot be proved otherwise. */
  declares?(input: Input, readings: Readings): Said | null
  /** Runs that may be useful after this one has succeeded. `told`: keys of the remarks of its steps. */
  next?(input: Input, readings: Readings, told: ReadonlySet<string>): readonly NextRun[]
  /** Runs that may be useful after this one has failed. */
  otherwise?(input: Input, readings: Readings): readonly NextRun[]
  /** The run that brings back the former state where no undo can. Offered as soon as something was written. */
  wayBack?(input: Input, readings: Readings): NextRun | null
  /** Guests for which a save point is offered before it starts. */
  saves?(input: Input, readings: Readings): readonly number[]
  /** A run that Steward schedules when this one has ended, to remove what it has made (`at`: Unix seconds). */
  cleanUp?(input: Input, readings: Readings): { runbook: string; input: unknown; at: number } | null
  /** For a run that cleans up: there is nothing left to remove. */
  isNeedless?(input: Input, readings: Readings): boolean
}

/** One run of a fan-out, with its own runbook. */
export type ChildRun = {
  /** The name by which other parts refer to it; its index in the list by default. */
  id?: string
  runbook: string
  /** May contain `output(part, name)` of earlier parts. */
  input: unknown
  /** Parts that have to succeed first. */
  after?: readonly string[]
  /**
   * The expected result of its `read`, if its subject does not exist yet. The plan is made from it, and the part does
   * not start if the real plan then differs in its calls.
   */
  forecast?: Json
  /**
   * Resources that only handle a limited number of parts at a time: a storage, a source. By default, the node of its
   * guest.
   */
  lanes?: readonly string[]
}
export type Batch = {
  runs: readonly ChildRun[]
  atOnce: number
  /**
   * The parts belong to one moment: they are planned first and then begin at the same time. A part that could not begin
   * so many seconds after the start of the run is left out.
   */
  together?: { withinSec: number }
}

/**
 * A suggestion, which is planned and shown like any other run. Its input may contain `output(step, name)`; `ask`: its
 * form has to be filled in first.
 */
export type NextRun = { runbook: string; input: unknown; title: Said; ask?: boolean }

/** Lets each runbook keep its own types while the registry is a plain list. */
export function defineRunbook<Input, Readings extends Json>(book: Runbook<Input, Readings>): Runbook {
  // The engine parses every input with the runbook's own schema, and passes facts only to the runbook that read them.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return book as unknown as Runbook
}

export const ok = (id: string, says: Said): RunCheck => ({ id, level: 'ok', says })
export const warn = (id: string, says: Said): RunCheck => ({ id, level: 'warning', says })
export const block = (id: string, says: Said): RunCheck => ({ id, level: 'block', says })
