import {
  propertiesOf,
  type ComparisonRow,
  type InputOf,
  type RunbookId,
  type RunCheck,
  type RunLock,
  type RunImpact,
  type RunState,
  type RunSubject,
  type StepState,
  type TranslatableMessage,
  type ChangeTopic,
  type RunPlan,
} from '@steward/contracts'
import type * as z from 'zod'
import type { Effect } from './effect.ts'
import type { SourceGuest, FieldValue } from './form/field-types.ts'
import type { Assumptions, PveReader } from './pve-reader.ts'
import type { Message, RunMessageKey } from './say.ts'
import type { Step } from './step.ts'
import type { Json, OutputLookup, Output } from './text.ts'
import type { BlockGroup, BlockKey } from './ways-out/table.ts'
import type { ServerTraits } from './server-traits.ts'

/** A privilege on a path that a run needs. If it is missing, the plan shows the command that grants it. */
export type Permission = {
  path: string
  privilege: string
  /** Another privilege that PVE also accepts. */
  or?: string
  /** Another path that PVE also accepts, such as the guest itself for a new guest in a pool. */
  orOn?: string | readonly string[]
  /** The connected cluster that requires it, if that is not the run's own. */
  cluster?: string
}

/**
 * An entry of `Runbook.permissions`: a required privilege, or a function for further permissions of a single plan. Only
 * required privileges decide who is offered the runbook.
 */
export type PermissionRule<Input, Readings> =
  | RequiredPrivilege<Input>
  | ((input: Input, readings: Readings) => readonly Permission[])

/** A privilege without which a runbook can never succeed. Users who have it on no path are not offered the runbook. */
export type RequiredPrivilege<Input> = Pick<Permission, 'privilege' | 'or'> & {
  /**
   * The path on which every plan needs the privilege. Leave it out if a function or the child runs name the paths; only
   * then may `privilege` be a group, such as `VM.Config` for any of its privileges.
   */
  on?: string | ((input: Input) => string)
  /** The plan lists the privilege even if PVE refuses a reading, so that the user can request both at once. */
  beforeReading?: true
}

/**
 * The definition of a change. Only `read` calls PVE. All other members are pure functions of the input and the
 * readings, so that a plan can be shown, compared, and rebuilt after a restart.
 */
export type Runbook<Input = unknown, Readings extends Json = Json, Id = RunbookId> = Members<Input, Readings, Id> & {
  subject(input: Input): RunSubject
}

type Members<Input, Readings, Id> = Definition<Input, Readings, Id> &
  Planning<Input, Readings> &
  Execution<Input, Readings> &
  FollowUps<Input, Readings>

type Definition<Input, Readings, Id> = {
  /** Kebab case. Stored with runs and used in URLs, so it never changes. `pnpm generate` adds it to `RunbookId`. */
  id: Id
  input: z.ZodType<Input>
  /** The form for `input`, made of the fields that are described with `form/fields.ts`. */
  form?: {
    /** May name the guest with {{name}}. */
    title: RunMessageKey
    /** The pages of a wizard. Without them, all fields are on one page. */
    steps?: readonly { title: RunMessageKey; fields: readonly (keyof Input & string)[] }[]
    /** Initial values for a guest that is modelled on an existing one. */
    like?: (source: SourceGuest) => Readonly<Record<string, FieldValue>>
    /** What its suggestions need besides the cluster state: the replication jobs, or the storages with such files. */
    needs?: 'replicas' | 'iso' | 'vztmpl'
    /** Its keys and mirror are not preselected in later forms. */
    forgetsChoices?: true
  }
  /** What the run is about, and locks. By default the guest of the input's `vmid`, or else the node of its `node`. */
  subject?: (input: Input) => RunSubject
  /** What pages and the server read again when a run ends. Guests, nodes and storages are kept current anyway. */
  changes?: readonly ChangeTopic[]
  /** Runs on the same subject that this one ends, because it fixes what they are waiting for. */
  replaces?: readonly RunbookId[]
  traits?: ServerTraits<Input, Readings>
}

type Planning<Input, Readings> = {
  /** `overrides` are the keys of the checks that the user overrides, for a runbook that skips blocked guests. */
  read(input: Input, pve: PveReader, overrides?: readonly string[]): Promise<Readings>
  /** Required once the type of the readings has changed, because a stored run may be continued or undone. */
  stored?: ReadingsUpgrade<Input, Readings>
  /** May only rely on `readings.guest`: a plan needs a title even if the user may read nothing else. */
  title(input: Input, readings: Readings): TranslatableMessage
  /**
   * The input, completed with the choices that `read` made, such as a free VMID. The client sends it back to start the
   * run, and `read` keeps these choices while they are possible.
   */
  resolveInput?(input: Input, readings: Readings): Input
  checks(input: Input, readings: Readings): RunCheck[]
  /** Effects that belong to no single step, such as the space for all new disks. Not called for a blocked plan. */
  effects?(input: Input, readings: Readings): readonly Effect[]
  impact(input: Input, readings: Readings): RunImpact
  /** What is true before and after the run, in words. Also called for a blocked plan. */
  compare?(input: Input, readings: Readings): ComparisonRow[]
  /** The data for a plan that has a page of its own. Also called for a blocked plan. */
  summary?(input: Input, readings: Readings): Pick<RunPlan, 'application' | 'shutdown'>
  /** Decides who is offered the runbook, and which permissions its plans need. */
  permissions: readonly PermissionRule<Input, Readings>[]
  /** The text that the user must type to start the run. */
  confirm?(input: Input, readings: Readings): string | null
  /** A statement that Steward cannot verify, such as that a node is off. The user asserts it by typing `confirm`. */
  declaration?(input: Input, readings: Readings): TranslatableMessage | null
  /** Guests for which a save point is offered before the start. */
  savePointGuests?(input: Input, readings: Readings): readonly number[]
}

type Execution<Input, Readings> = {
  /** Objects besides the subject that other runs must not change meanwhile, such as a template or new VMIDs. */
  locks?(input: Input, readings: Readings): readonly RunLock[]
  /** Not even its subject, because no other run can conflict with it. */
  locksNothing?: true
  /** Acts refer to results of earlier steps with `output(step, name)`; a step's functions get them from `known`. */
  steps(input: Input, readings: Readings, known: OutputLookup): Step[]
  /** Child runs, for a runbook that has no steps of its own. */
  batch?(input: Input, readings: Readings): Batch
  /** The steps of child runs that are planned from a `forecast`, so that the rules can check their result. */
  childSteps?(input: Input, readings: Readings, known: OutputLookup): Step[]
  /** Undoes the run without asking when certain steps fail. The plan announces it. */
  automaticRollback?(input: Input, readings: Readings): AutomaticRollback | null
}

type FollowUps<Input, Readings> = {
  /** Runs to suggest after success. `remarks` are the message keys of the steps' remarks. */
  next?(input: Input, readings: Readings, remarks: ReadonlySet<string>): readonly NextRun[]
  /** Warnings about several runs of one ad-hoc batch, each of which is planned as if it ran alone. */
  jointWarnings?(all: readonly Readings[]): RunCheck[]
  /** What a cancel has left half done. Its key is then the only remark that `alternatives` gets. */
  cancelNotice?(input: Input, hasSent: (step: string) => boolean): TranslatableMessage | null
  /** Runs to suggest after a failure. */
  alternatives?(input: Input, readings: Readings, remarks: ReadonlySet<string>): readonly NextRun[]
  /** For a batch whose order or limits matter: the run that does the child runs that are `left`. */
  remainder?(input: Input, left: readonly ChildRun[], state: BatchState): DeferredRunRequest
  /** A run that restores the former state where no undo can. Suggested as soon as something was written. */
  revertRun?(input: Input, readings: Readings): NextRun | null
  /** A run that Steward schedules for `at` (Unix seconds) to remove what this one has created. */
  cleanUp?(input: Input, readings: Readings, run: EndedRun): (DeferredRunRequest & { at: number }) | null
  /** For a clean-up runbook: true if nothing is left to remove. */
  isNeedless?(input: Input, readings: Readings): boolean
}

/** `others`: the child runs that are not left, because they have changed something. */
type BatchState = { others: readonly ChildRun[]; isVmidTaken: (vmid: number) => boolean }

type EndedRun = {
  state: RunState
  endedAt: number | null
  steps: readonly { id: string; state: StepState }[]
}

/** Converts the readings that an earlier release stored with a run. Called once, when the run is loaded. */
export type ReadingsUpgrade<Input, Readings> = {
  /** The version that `read` returns now. A runbook without `stored` is at version 1. */
  version: number
  /** Annotate `old` with the earlier type. The result must produce the same steps as when the run was started. */
  upgrade(old: never, from: { version: number; input: Input }): Readings
  /** Today's values of the flags that only keep a started run's steps. A scheduled change does not stop for them. */
  beforeStart?: Readonly<Record<string, boolean>>
}

export type AutomaticRollback = {
  /** Shown in the plan: when the rollback happens, what it loses, and what it does not undo. */
  says: TranslatableMessage
  /** The ids of the steps whose failure triggers it. A step whose result is unknown never does. */
  onFailureOf: readonly string[]
  /** Counted from the run's first write. Later a rollback would lose too much, so the user decides. */
  withinSec: number
}

/** A value in which any nested value may be the `output(step, name)` of a step or child run that has yet to finish. */
type WithOutputs<Value> = Output | (Value extends object ? { [Key in keyof Value]: WithOutputs<Value[Key]> } : Value)

/** A runbook with its input, to be planned once the outputs in it are known. */
export type DeferredRunRequest = { [Id in RunbookId]: { runbook: Id; input: WithOutputs<InputOf<Id>> } }[RunbookId]

/** One run of a batch. */
export type ChildRun = DeferredRunRequest & {
  /** The name by which other child runs refer to it; its index by default. */
  id?: string
  /** Child runs that must succeed first. */
  after?: readonly string[]
  /**
   * The expected readings, if its subject does not exist yet. The plan is built from them, and the child run does not
   * start if its real plan has different calls.
   */
  forecast?: Json
  /** What the child runs before it will have done. Only the batch's plan relies on it. */
  assumes?: Assumptions
  /** Resources that handle only `atOnce` child runs at a time, such as a storage. By default, its guest's node. */
  lanes?: readonly string[]
  /** Starts only when all child runs before it have ended, whatever their result. */
  alone?: true
  /** Starts only when all child runs of lower stages have ended, whatever their result. */
  stage?: number
}

export type Batch = {
  runs: readonly ChildRun[]
  atOnce: number
  /** The child runs are the steps of one change, so their checks and typed confirmation are the batch's own. */
  isSequence?: true
  /** All child runs are planned first and then start together. One that cannot start in time is skipped. */
  together?: { withinSec: number }
  /** A child run whose guest is busy waits for it instead of being skipped, as in every batch of a schedule. */
  waitsForGuests?: true
  /** No further child run starts once `count` have stopped with one of these problems. */
  stopsAfter?: { count: number; problems: readonly string[] }
}

/** A suggested run, which is planned and shown like any other. With `ask`, its form opens first. */
export type NextRun = { title: TranslatableMessage } & (
  | (DeferredRunRequest & { ask?: false })
  | { [Id in RunbookId]: { runbook: Id; input: WithOutputs<Partial<InputOf<Id>>>; ask: true } }[RunbookId]
)

/** Lets each runbook keep its own types while the registry is a plain list. Callers use `InputOf<Id>`. */
export function defineRunbook<Input, Readings extends Json>(book: Members<Input, Readings, string>): Runbook {
  // The engine parses every input with the runbook's own schema, and passes readings only to the runbook that read them.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return { ...book, subject: book.subject ?? defaultSubject(book) } as unknown as Runbook
}

function defaultSubject({
  id,
  input,
}: {
  id: string
  input: z.ZodType
}): (input: Record<string, unknown>) => RunSubject {
  const fields = propertiesOf(Reflect.get(input, 'shape'))
  if ('vmid' in fields) return ({ vmid }) => ({ kind: 'guest', id: String(vmid) })
  if ('node' in fields) return ({ node }) => ({ kind: 'node', id: String(node) })
  throw new TypeError(`${id} needs a subject, because its input has neither vmid nor node`)
}

export const vmidsOf = (runs: readonly ChildRun[]): number[] => [
  ...new Set(runs.flatMap(({ input }) => ('vmid' in input && typeof input.vmid === 'number' ? input.vmid : []))),
]

export const noImpact: RunImpact = { downtime: 'none', data: 'none', says: null }

export const ok = (id: string, says: TranslatableMessage): RunCheck => ({ id, level: 'ok', says })
/** Says what will happen. Unlike a passed check, the plan does not fold it. */
export const inform = (id: string, says: TranslatableMessage): RunCheck => ({ ...ok(id, says), informs: true })
export const warn = (id: string, says: TranslatableMessage): RunCheck => ({ id, level: 'warning', says })
/** A warning that does not hold back a scheduled change. */
export const advise = (id: string, says: TranslatableMessage): RunCheck => ({ ...warn(id, says), advisory: true })

/** Only compiles if `ways-out/table.ts` has a way out for its message, or for its group. */
export const block = (
  id: string,
  ...[says, group]: [says: Message<BlockKey>] | [says: TranslatableMessage, group: BlockGroup]
): RunCheck => ({ id, level: 'block', says, ...(group && { group }) })

/** Lets a warning offer the ways out of a group. */
export const offering = (group: BlockGroup): { group: BlockGroup } => ({ group })

/** One condition per argument: `listChecks(quorateCheck(readings), isTaken && block(…), diskChecks(readings))`. */
export const listChecks = (
  ...entries: (RunCheck | readonly RunCheck[] | false | '' | 0 | null | undefined)[]
): RunCheck[] => entries.flatMap((entry) => entry || [])
