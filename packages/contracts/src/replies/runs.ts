import { AttachmentTestResult } from './guest-diagnosis.ts'
import { z } from 'zod'
import { changeTopics } from '../resource-kinds.ts'
import { PlannedStep, RunCheck, RunImpact, RunSubject, RunbookName, ShutdownSummary, StartWindow } from './run-plans.ts'
import { TranslatableMessage } from './message.ts'
import { RebuildSummary } from './rebuild.ts'
import { CreatedGuest } from './run-results.ts'

export const RunState = z
  .enum(['running', 'paused', 'needs-attention', 'succeeded', 'failed', 'partly', 'cancelled', 'undone', 'given-up'])
  .describe(
    'The state of a run. `paused` waits for an external event (see `pausedFor`) and continues by itself. ' +
      "`needs-attention` waits for the user's decision. Apart from these two and `running`, all states are " +
      'final. `failed`: the run failed without changing anything. `partly`: some of its child runs failed, or an update ' +
      'changed its guest and did not end well.',
  )
export type RunState = z.infer<typeof RunState>

export const PausedFor = z
  .enum(['sign-in', 'root-sign-in', 'freeze', 'pve', 'person', 'busy', 'time', 'confirmation'])
  .describe(
    'What a paused run is waiting for. `person`: the effect of a manual step. `busy`: another run or a task ' +
      'that is working on the same object. `time`: its scheduled time. `confirmation`: the user must confirm ' +
      'the change in time, or it is undone.',
  )
export type PausedFor = z.infer<typeof PausedFor>

export const StepState = z.enum(['waiting', 'doing', 'done', 'skipped', 'failed', 'undone', 'kept', 'undo-failed'])
export type StepState = z.infer<typeof StepState>

export const RunStepView = PlannedStep.extend({
  state: StepState,
  startedAt: z.number().nullable(),
  endedAt: z.number().nullable(),
  upid: z.string().nullable().describe('The PVE task that carries out the step.'),
  found: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .describe("The step's outputs by name, such as `vmid`."),
  problem: TranslatableMessage.nullable().describe('Why the step failed, or a warning if it succeeded.'),
  words: z.string().nullable().describe("PVE's own message; untrusted input."),
  unanswered: z
    .boolean()
    .exactOptional()
    .describe('The expected state did not appear in time, and the run continued without it.'),
  unneeded: z.literal(true).exactOptional().describe('A conditional step that was skipped.'),
})
export type RunStepView = z.infer<typeof RunStepView>

export const CancelOutcome = z
  .object({
    ends: z.enum(['task', 'waiting']).nullable(),
    made: z.enum(['keeps', 'removes', 'asks']),
    says: TranslatableMessage.nullable(),
  })
  .describe(
    'What cancelling would do. `ends`: what is ended at once (null: the current step finishes first). `made`: ' +
      'what happens to objects that the run has created. `says`: how they are removed.',
  )
export type CancelOutcome = z.infer<typeof CancelOutcome>

export const ShutdownProgress = z
  .object({
    phase: z.enum(['stopping', 'off', 'starting']).describe('`off`: no node answers.'),
    offSince: z.number().nullable().describe('When the last node was told to shut down; null if none was.'),
    backAt: z.number().nullable().describe('When the first node answered again.'),
    isCutShort: z.boolean().describe('A failure or a cancel has ended the shutdown before all nodes were off.'),
  })
  .describe('How far a run of `cluster-shutdown` has come.')
export type ShutdownProgress = z.infer<typeof ShutdownProgress>

export const RunRow = z.object({
  id: z.int(),
  runbook: RunbookName,
  subject: RunSubject,
  isGuestReplaced: z.literal(true).exactOptional().describe('The VMID of its subject has passed to another guest.'),
  title: TranslatableMessage,
  state: RunState,
  pausedFor: PausedFor.nullable(),
  waitsOn: z
    .string()
    .nullable()
    .describe('The node on which the user must run a shell command before the run continues.'),
  user: z.string().describe('The user or API token that the run belongs to.'),
  token: z.string().exactOptional().describe('The ID of the API token that acts on behalf of `user`.'),
  startedAt: z.number(),
  endedAt: z.number().nullable().describe('null until the run has reached a final state, and again during an undo.'),
  changes: z.array(z.enum(changeTopics)).exactOptional().describe('What to read again once the run has ended.'),
  stepsDone: z.int().describe('The steps that are done or were skipped, including those of child runs.'),
  stepsTotal: z.int().describe('The number of steps in the plan, including those of child runs.'),
  told: TranslatableMessage.nullable().describe(
    'The closing message: why the run has failed or stopped, or a remark of its last step. null if there is none; `result.outcome` says what a run has achieved.',
  ),
  parent: z.int().nullable().describe('The ID of the parent run, if this is a child run.'),
  children: z
    .object({ total: z.int(), ended: z.int(), failed: z.int() })
    .nullable()
    .describe('The progress of the child runs; null if this is not a parent run.'),
  planned: StartWindow.nullable().describe('The start window of a scheduled run that has not started yet.'),
  follows: z
    .int()
    .exactOptional()
    .describe('The ID of the run after which this scheduled run cleans up. Absent otherwise.'),
  schedule: z
    .int()
    .exactOptional()
    .describe('The ID of the recurring schedule that creates this run. Absent otherwise.'),
  returnsAt: z
    .number()
    .exactOptional()
    .describe('When a timer undoes the change unless the user confirms it (Unix seconds). Absent otherwise.'),
  power: ShutdownProgress.exactOptional(),
  againAt: z
    .number()
    .exactOptional()
    .describe('When a run that is waiting for a locked file retries (Unix seconds). Absent otherwise.'),
})
export type RunRow = z.infer<typeof RunRow>

export const RunLogEntry = z
  .object({
    at: z.number(),
    step: z.string().nullable(),
    kind: z.enum(['state', 'call', 'answer', 'task', 'person']),
    text: z
      .string()
      .describe(
        'For the kinds `state` and `person`, a keyword such as `cancel`. Calls and responses are ' +
          'verbatim, as sent or received.',
      ),
    user: z.string(),
  })
  .describe("One line of a run's append-only log.")
export type RunLogEntry = z.infer<typeof RunLogEntry>

export const ChangedSince = z
  .object({
    step: z.string().describe('The step that would be undone.'),
    what: z
      .string()
      .nullable()
      .describe('The name of the setting; null if there is no single one, in which case `says` explains the change.'),
    says: TranslatableMessage.nullable(),
    left: z
      .string()
      .nullable()
      .describe(
        'The value that the run left. `now` is the current value, and `back` the value after an undo. null: not ' +
          'set. Untrusted input.',
      ),
    now: z.string().nullable(),
    back: z.string().nullable(),
  })
  .describe('A value that has changed since the run set it, so that undoing the run would overwrite a later change.')
export type ChangedSince = z.infer<typeof ChangedSince>

export const ManualStep = z
  .object({
    run: z.int().describe('The run that waits: this one, or one of its child runs.'),
    title: TranslatableMessage,
    says: TranslatableMessage.nullable().describe('Instructions, if running the command is not all.'),
    risk: TranslatableMessage.nullable(),
    change: PlannedStep.shape.change,
    commands: z.array(
      z.discriminatedUnion('kind', [
        z
          .object({ kind: z.literal('node'), node: z.string().nullable(), line: z.string() })
          .describe("One line for a node's root shell. `node` is null if any node with quorum will do."),
        z
          .object({ kind: z.literal('other'), on: z.string(), lines: z.array(z.string()) })
          .describe('Commands for a guest or another host.'),
      ]),
    ),
  })
  .describe('A step or an undo that the user has to carry out. Steward notices its effect.')
export type ManualStep = z.infer<typeof ManualStep>

export const RunResult = z
  .object({
    outcome: TranslatableMessage.nullable().describe('What the run has achieved; null unless all of it has succeeded.'),
    created: z
      .array(CreatedGuest)
      .describe(
        'A `created` guest was verified in PVE. `listGuests` has it some seconds later, and `listTemplates` once Steward has read its configuration.',
      ),
    changed: z
      .array(z.int())
      .describe('After the end: the VMIDs of the guests that it was about, if they still exist.'),
    attachment: AttachmentTestResult.exactOptional(),
    total: z.int().describe('The number of child runs; 0 if this is not a parent run.'),
    unfinished: z
      .array(
        z.object({
          name: z.string(),
          run: z.int().nullable(),
          state: RunState.nullable(),
          problem: TranslatableMessage.nullable(),
        }),
      )
      .describe('After the end: the child runs that have not succeeded. `run` is null for one that was not started.'),
    remainder: z
      .object({ runbook: RunbookName, input: z.unknown() })
      .nullable()
      .describe('A run that does what is left. Start it with `continues` set to the ID of this run.'),
    continues: z.int().nullable().describe('The ID of the run whose remainder this one does.'),
    continuedBy: z.int().nullable().describe('The ID of the run that does the remainder of this one.'),
  })
  .describe('What a run has achieved and what is left, including the runs that it continues.')
export type RunResult = z.infer<typeof RunResult>

export const RunReply = RunRow.extend({
  result: RunResult,
  manual: ManualStep.exactOptional(),
  rebuild: RebuildSummary.exactOptional(),
  shutdown: ShutdownSummary.exactOptional(),
  input: z.unknown().describe('The input, with the choices of its plan.'),
  checks: z.array(RunCheck),
  steps: z.array(RunStepView).describe('Empty for a parent run: see `runs`.'),
  impact: RunImpact,
  problem: TranslatableMessage.nullable().describe("The reason for the run's current state."),
  left: TranslatableMessage.nullable().describe(
    'Names the guests that the run removed or shut down without restoring them; null if there are none.',
  ),
  guests: z
    .array(
      z.object({
        vmid: z.int(),
        name: z.string(),
        node: z.string(),
        state: z.enum(['running', 'stopped', 'locked', 'offline', 'unknown']),
      }),
    )
    .exactOptional()
    .describe(
      "Where the guests of an interrupted run are now. `offline`: the guest's node is offline, so its state is " +
        'unknown.',
    ),
  may: z
    .object({
      confirm: z.boolean().describe('The run is waiting for a confirmation (see `asks`).'),
      cancel: z.boolean(),
      retry: z.boolean(),
      undo: z.boolean(),
      undoAnyway: z.boolean().describe('Undo the run and overwrite the changes in `changedSince`.'),
      giveUp: z.boolean(),
      takeOver: z.boolean(),
      signInAsRoot: z.boolean(),
      startNow: z
        .boolean()
        .describe('Start a scheduled run ahead of its time, or wake the nodes that `cluster-shutdown` has shut down.'),
      keepTime: z.boolean().describe('The run was stopped before its scheduled time and can still start at that time.'),
    })
    .describe('The actions that the user may take now.'),
  changedSince: z
    .array(ChangedSince)
    .readonly()
    .describe('The later changes that stopped an undo before it sent anything. `give-up` leaves everything as it is.'),
  asks: z
    .object({ says: TranslatableMessage, until: z.number() })
    .exactOptional()
    .describe(
      'The question that the run is waiting on, and the deadline for the answer (Unix seconds). Absent otherwise.',
    ),
  cancelling: z
    .boolean()
    .describe('Cancelling was requested; the run stops before its next write, unless it is `undoing`.'),
  undoing: z
    .literal(true)
    .exactOptional()
    .describe('An undo or rollback has begun. Only its manual steps can be cancelled.'),
  cancels: CancelOutcome.exactOptional().describe('Absent for parent runs, and while the run cannot be cancelled.'),
  log: z.array(RunLogEntry),
  runs: z.array(RunRow).describe('The child runs that have started.'),
  next: z
    .array(
      z.object({
        runbook: RunbookName,
        input: z.unknown(),
        title: TranslatableMessage,
        ask: z.boolean().exactOptional().describe('Its form has to be filled in first.'),
      }),
    )
    .describe('Runs that may be useful now that this one has succeeded.'),
})
export type RunReply = z.infer<typeof RunReply>

export const Freeze = z
  .object({ by: z.string(), at: z.number(), until: z.number().nullable(), reason: z.string() })
  .describe("A pause of all of Steward's writes to a cluster.")
export type Freeze = z.infer<typeof Freeze>

export const RunOffer = z
  .object({ runbook: RunbookName, input: z.unknown(), title: TranslatableMessage })
  .describe(
    'A run that can fix a problem or the reason why a guest is stuck. It is planned and shown before anything ' +
      'is sent.',
  )
export type RunOffer = z.infer<typeof RunOffer>
