import { z } from 'zod'
import type { RunbookId } from '../run-request.ts'
import { EffectKind } from './effects.ts'
import { CreatedGuest } from './run-results.ts'

export const TranslatableMessage = z
  .object({ key: z.string(), params: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional() })
  .describe(
    'A translatable message: the key of a string in the `runs` namespace, and its parameters. Parameters may ' +
      'contain untrusted text, such as guest names.',
  )
export type TranslatableMessage = z.infer<typeof TranslatableMessage>

/** Any string in the API, because later releases add runbooks. Steward's own code sees the ids that exist now. */
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- replies only name runbooks from the registry
export const RunbookName = z.string().describe('The ID of a runbook.') as unknown as z.ZodType<RunbookId>

export const RunSubject = z
  .object({ kind: z.enum(['guest', 'node', 'storage', 'cluster', 'bulk']), id: z.string() })
  .describe(
    'The object that a run changes. Only one run may work on an object at a time, but a run that is waiting ' +
      'for the user does not block others.',
  )
export type RunSubject = z.infer<typeof RunSubject>

export const RunLock = z
  .object({
    kind: z.enum([...RunSubject.shape.kind.options, 'address']),
    id: z.string(),
    shared: z.boolean().exactOptional(),
    cluster: z.string().exactOptional().describe("The ID of the object's cluster, if that is not the run's own."),
  })
  .describe(
    'A further object that must not change during a run. The lock is exclusive, or `shared` with other runs ' +
      'that only rely on the object.',
  )
export type RunLock = z.infer<typeof RunLock>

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

export const StartWindow = z
  .object({ from: z.number(), until: z.number().nullable() })
  .describe('The period in which a scheduled run may start. `until` is null once a user has started the run by hand.')
export type StartWindow = z.infer<typeof StartWindow>

export const StepState = z.enum(['waiting', 'doing', 'done', 'skipped', 'failed', 'undone', 'kept', 'undo-failed'])
export type StepState = z.infer<typeof StepState>

export const ShellCommandRunner = z.enum(['hand', 'ssh'])
export type ShellCommandRunner = z.infer<typeof ShellCommandRunner>

export const ValuePlaceholder = z
  .union([z.object({ output: z.string(), step: z.int() }), z.object({ secret: z.string() })])
  .describe('A placeholder for a value that the plan cannot show: the output of an earlier step, or a secret.')
export type ValuePlaceholder = z.infer<typeof ValuePlaceholder>

export const PlannedText = z.union([z.string(), z.array(z.union([z.string(), ValuePlaceholder]))])
export type PlannedText = z.infer<typeof PlannedText>

export const PlannedTarget = z
  .union([z.object({ cluster: z.string() }), z.object({ node: z.string() }), z.object({ address: z.string() })])
  .describe("Where a call is sent if not to the run's own cluster as a whole.")
export type PlannedTarget = z.infer<typeof PlannedTarget>

export const PlannedAction = z
  .discriminatedUnion('kind', [
    z.object({
      kind: z.literal('pve'),
      method: z.enum(['POST', 'PUT', 'DELETE']),
      path: PlannedText.describe('Relative to /api2/json, with the path parameters filled in.'),
      parameters: z.record(z.string(), PlannedText),
      lists: z
        .array(z.string())
        .readonly()
        .exactOptional()
        .describe('The parameters that PVE takes as arrays. Their values have one item per line.'),
      shell: PlannedText.nullable().describe('The equivalent shell command on the node; null if there is none.'),
      asRoot: z.boolean().describe('Whether the call requires a root@pam ticket.'),
      at: PlannedTarget.nullable(),
    }),
    z
      .object({ kind: z.literal('shell'), node: z.string(), command: z.string(), by: ShellCommandRunner })
      .describe('A shell command. `by` says whether the user runs it by hand or Steward runs it over SSH.'),
    z
      .object({
        kind: z.literal('person'),
        says: TranslatableMessage,
        commands: z.array(z.object({ on: z.string(), lines: z.array(z.string()) })),
      })
      .describe(
        'A manual step, usually inside the guest. `commands` are grouped by operating system ("Debian, Ubuntu").',
      ),
    z.object({ kind: z.literal('look') }),
  ])
  .describe(
    'The exact request that a step sends. A `look` step sends nothing and only waits for PVE to report the ' +
      'expected state.',
  )
export type PlannedAction = z.infer<typeof PlannedAction>

export const RunCheck = z.object({
  id: z.string(),
  level: z.enum(['ok', 'warning', 'block']),
  says: TranslatableMessage,
  command: z.string().exactOptional().describe('A shell command that fixes the problem.'),
  instead: z
    .object({ runbook: RunbookName, input: z.unknown() })
    .exactOptional()
    .describe('An alternative run that achieves the same result.'),
  passes: z
    .literal(true)
    .exactOptional()
    .describe('The problem is temporary, so a scheduled run waits for it to clear.'),
  advisory: z
    .literal(true)
    .exactOptional()
    .describe('The warning only informs, so it does not hold back a scheduled run.'),
  unchecked: z
    .literal(true)
    .exactOptional()
    .describe(
      'The warning is about something that Steward could not check. A harmless change still starts with one click.',
    ),
  problem: z
    .object({
      id: z.string().nullable(),
      rule: z.string(),
      params: z.record(z.string(), z.union([z.string(), z.number()])),
    })
    .exactOptional()
    .describe(
      'The underlying problem, described by the strings `rules:<rule>.*`. `id` is null if the problem list does ' +
        'not show it.',
    ),
  overrideKey: z
    .string()
    .exactOptional()
    .describe('Set on a block that an administrator may override, by sending this key in `override`.'),
  problemKey: z
    .string()
    .exactOptional()
    .describe(
      'The override key of `problem`. The override covers it too, because child runs meet the same fault as ' +
        'that problem.',
    ),
  overridden: z
    .literal(true)
    .exactOptional()
    .describe('The check would block the run, but was overridden and is now only a warning.'),
})
export type RunCheck = z.infer<typeof RunCheck>

export const PlannedEffect = z
  .object({ kind: EffectKind, id: z.string().nullable() })
  .describe(
    'One effect of a plan. `id` is a VMID, a node name, `node/storage` or a backup volume; null for a guest ' +
      'that does not exist yet.',
  )
export type PlannedEffect = z.infer<typeof PlannedEffect>

export const ConsoleRecoveryCommands = z
  .object({ says: TranslatableMessage, commands: z.array(z.string()) })
  .describe('Recovery commands for the local console of a node that the step may make unreachable.')
export type ConsoleRecoveryCommands = z.infer<typeof ConsoleRecoveryCommands>

export const PlannedStep = z.object({
  id: z.string(),
  title: TranslatableMessage,
  act: PlannedAction,
  change: z
    .array(z.object({ what: z.string(), from: z.string().nullable(), to: z.string().nullable() }))
    .describe('The values before and after the step, where they are known.'),
  undo: z
    .object({ possible: z.boolean(), says: TranslatableMessage, onlyIfFailed: z.boolean().exactOptional() })
    .nullable()
    .describe(
      'How the step can be undone; null if there is nothing to undo. `onlyIfFailed`: it cannot be undone once ' +
        'the whole run has succeeded.',
    ),
  always: z.literal(true).exactOptional().describe('The step also runs after the run has failed or was cancelled.'),
  conditional: z.literal(true).exactOptional().describe('The step only runs if earlier results call for it.'),
  wayBack: ConsoleRecoveryCommands.exactOptional(),
  waitsSec: z
    .number()
    .exactOptional()
    .describe('The time after which a waiting step ends, whatever its result. Absent for short waits.'),
  confirmWithinSec: z
    .number()
    .exactOptional()
    .describe('The step is sent only if the user confirms it within this time.'),
})
export type PlannedStep = z.infer<typeof PlannedStep>

export const RunImpact = z
  .object({
    downtime: z.enum(['none', 'restart', 'off', 'paused', 'for-good', 'maybe']),
    irreversible: z
      .literal(true)
      .exactOptional()
      .describe('The change cannot be undone, although it destroys no data.'),
    data: z
      .enum(['none', 'identity', 'settings', 'unsaved-work', 'old-backups', 'if-rolled-back', 'if-alive', 'lost'])

      .describe(
        '`if-rolled-back`: an automatic rollback would lose recent data. ' +
          '`if-alive`: data is lost if a node that is believed to be off is still running.',
      ),
    says: TranslatableMessage.nullable().describe('A further explanation, if there is one.'),
  })
  .describe("How a run affects the guest's users and its data.")
export type RunImpact = z.infer<typeof RunImpact>

export const RunPlan = z
  .object({
    runbook: RunbookName,
    input: z
      .unknown()
      .describe(
        'The requested input, with each secret replaced by a reference. Use this input in subsequent requests.',
      ),
    subject: RunSubject,
    title: TranslatableMessage,
    checks: z.array(RunCheck),
    steps: z.array(PlannedStep),
    impact: RunImpact,
    confirm: z
      .string()
      .nullable()
      .describe('The text that the user must type, and that is sent as `confirm`, to start the run.'),
    declares: TranslatableMessage.nullable().describe(
      'What the user declares by typing `confirm`, where Steward cannot verify it: for example, that a node is ' +
        'powered off.',
    ),
    rollback: TranslatableMessage.exactOptional().describe(
      'When the run rolls itself back without asking, and what is lost then.',
    ),
    needsRoot: z.boolean(),
    missing: z
      .array(z.object({ path: z.string(), privilege: z.string(), command: z.string(), on: z.string().exactOptional() }))
      .describe(
        'Missing permissions, each with the command that grants it. `on` names the cluster if it is a different one.',
      ),
    blocked: z.boolean(),
    busyWith: z.int().nullable().describe('The ID of an active run on the same object.'),
    saves: z
      .array(z.int())
      .exactOptional()
      .describe('The VMIDs of the guests for which a save point is offered first. Absent if there are none.'),
    effects: z
      .array(PlannedEffect)
      .exactOptional()
      .describe('Absent if the plan has no effects, or is blocked before they are known.'),
    mayOverride: z
      .array(z.string())
      .exactOptional()
      .describe(
        'The keys to send in `override`. Present if only open problems block the plan and this user may override ' +
          'them.',
      ),
    hash: z.string(),
  })
  .describe(
    'What a run would do, before anything is sent. `hash` identifies this exact plan; the run does not start ' +
      'if the plan has changed since.',
  )
export type RunPlan = z.infer<typeof RunPlan>

export const RunStepView = PlannedStep.extend({
  state: StepState,
  startedAt: z.number().nullable(),
  endedAt: z.number().nullable(),
  upid: z.string().nullable().describe('The PVE task that carries out the step.'),
  found: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .describe("The step's outputs, keyed by the names in `runs:output.*`."),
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

export const RunRow = z.object({
  id: z.int(),
  runbook: RunbookName,
  subject: RunSubject,
  title: TranslatableMessage,
  state: RunState,
  pausedFor: PausedFor.nullable(),
  waitsOn: z
    .string()
    .nullable()
    .describe('The node on which the user must run a shell command before the run continues.'),
  user: z.string(),
  token: z.string().exactOptional().describe('The ID of the API token that acts on behalf of `user`.'),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  stepsDone: z.int(),
  stepsTotal: z.int(),
  told: TranslatableMessage.nullable().describe('How the run ended: why it failed, or the result of its last step.'),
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
        'For the kinds `state` and `person`, names the string `runs:log-<text>`. Calls and responses are ' +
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
    created: z.array(CreatedGuest),
    changed: z
      .array(z.int())
      .describe('After the end: the VMIDs of the guests that it was about, if they still exist.'),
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
    continues: z.int().nullable(),
    continuedBy: z.int().nullable(),
  })
  .describe('What a run has achieved and what is left, including the runs that it continues.')
export type RunResult = z.infer<typeof RunResult>

export const RunReply = RunRow.extend({
  result: RunResult,
  manual: ManualStep.exactOptional(),
  input: z.unknown(),
  checks: z.array(RunCheck),
  steps: z.array(RunStepView),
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
      startNow: z.boolean().describe('Start a scheduled run ahead of its time.'),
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
  cancelling: z.boolean().describe('Cancelling was requested; the run stops before its next write.'),
  cancels: CancelOutcome.exactOptional().describe('Absent for parent runs, and while the run cannot be cancelled.'),
  log: z.array(RunLogEntry),
  runs: z.array(RunRow),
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

export const ExportForm = z.enum(['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python'])
export type ExportForm = z.infer<typeof ExportForm>

export const ExportReply = z
  .object({ form: ExportForm, text: z.string().nullable(), notes: z.array(TranslatableMessage) })
  .describe(
    'A plan exported as a script. `text` is null if the format cannot express the plan; `notes` list what was ' +
      'left out.',
  )
export type ExportReply = z.infer<typeof ExportReply>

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

export const SavedGuest = z.object({ vmid: z.int(), name: z.string() })
export type SavedGuest = z.infer<typeof SavedGuest>

export const SavePointRow = z
  .object({
    name: z.string().describe('The name that all its snapshots share.'),
    label: z.string(),
    at: z.number().describe('Unix seconds.'),
    until: z.number(),
    isKept: z.literal(true).exactOptional().describe('The save point does not expire, whatever `until` says.'),
    guests: z.array(SavedGuest).describe('The guests that can be rolled back to it.'),
    missing: z.array(SavedGuest).describe('Guests that were selected but have no complete snapshot.'),
    unread: z.array(SavedGuest).describe('Guests whose snapshots could not be read.'),
    storages: z
      .array(z.string())
      .describe('The storages that hold its snapshots; empty if another installation created it.'),
  })
  .describe('A save point: snapshots of several guests taken together, as PVE currently lists them.')
export type SavePointRow = z.infer<typeof SavePointRow>
