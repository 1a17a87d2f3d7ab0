import { z } from 'zod'
import { replyText } from '../reply-text.ts'
import type { RunbookId } from '../run-request.ts'
import { ApplicationPlan } from './applications.ts'
import { EffectKind } from './effects.ts'
import { TranslatableMessage } from './message.ts'
import { RebuildSummary } from './rebuild.ts'
import { WayOut } from './ways-out.ts'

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

export const StartWindow = z
  .object({ from: z.number(), until: z.number().nullable() })
  .describe('The period in which a scheduled run may start. `until` is null once a user has started the run by hand.')
export type StartWindow = z.infer<typeof StartWindow>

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

export const ScriptName = z.enum(['steward-updates.sh', 'steward-applications.sh'])
export type ScriptName = z.infer<typeof ScriptName>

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
      script: ScriptName.exactOptional().describe('The script of Steward’s whose text is sent as `input-data`.'),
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
  id: z.string().describe('In a batch, the checks of a child run begin with its subject, such as `101/`.'),
  level: z
    .enum(['ok', 'warning', 'block'])
    .describe('`block` prevents the start. In a batch, the reason why a child run is blocked is a `warning`.'),
  says: TranslatableMessage.describe('The result of the check.'),
  command: z.string().exactOptional().describe('A shell command that fixes the problem.'),
  instead: z
    .object({ runbook: RunbookName, input: z.unknown() })
    .exactOptional()
    .describe('An alternative run that achieves the same result, or one that removes the block.'),
  waysOut: z.array(WayOut).exactOptional().describe('For a block, and for some warnings. The harmless way is first.'),
  informs: z.literal(true).exactOptional().describe('An `ok` check that says what will happen, and is worth showing.'),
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
    .describe('The underlying problem, as in `listFindings`. `id` is null if the problem list does ' + 'not show it.'),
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
    downtime: z
      .enum(['none', 'restart', 'off', 'paused', 'for-good', 'maybe'])
      .describe('How guests are interrupted. `for-good`: they no longer exist afterwards.'),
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
    affected: z
      .array(
        z.object({
          how: z.enum([
            'started',
            'restarted',
            'paused',
            'off',
            'removed',
            'overwritten',
            'rolled-back',
            'disk-deleted',
            'node-down',
          ]),
          name: z.string(),
          vmid: z.int().exactOptional(),
        }),
      )
      .exactOptional()
      .describe('What the steps do to which guest, disk or node.'),
    says: TranslatableMessage.nullable().describe('A further explanation, if there is one.'),
  })
  .describe("How a run affects the guest's users and its data.")
export type RunImpact = z.infer<typeof RunImpact>

export const ComparisonRow = z.object({
  label: TranslatableMessage,
  before: z.array(TranslatableMessage),
  after: z.array(TranslatableMessage),
})
export type ComparisonRow = z.infer<typeof ComparisonRow>

export const ShutdownSummary = z
  .object({
    name: z.string().describe('The name of the cluster, or of a node without one.'),
    guests: z.int().describe('The number of guests that ran before.'),
    nodes: z.array(z.string()),
    ownNode: z.string().nullable().describe('The node on which Steward runs; null if it runs elsewhere.'),
    wakeable: z.array(z.string()).describe('The nodes that Steward can start by Wake-on-LAN while all are off.'),
    outsideStorages: z.array(z.string()).describe('Storages on other hosts, which stay on.'),
    stops: z.array(
      z.object({
        kind: z.enum(['ha', 'boot-flags', 'guests', 'ceph', 'nodes']),
        names: z.array(z.string()).describe('Its guests or nodes.'),
        steps: z.array(z.string()).describe('The IDs of its steps.'),
        expectedSec: z.number(),
        worstSec: z.number().describe('The time if all guests hang until their timeouts.'),
      }),
    ),
    starts: z.array(
      z.object({
        kind: z.enum(['nodes', 'ceph', 'storage', 'guests', 'ha', 'check', 'web-pages']),
        steps: z.array(z.string()).describe('The IDs of its steps.'),
      }),
    ),
  })
  .describe('The stages in which `cluster-shutdown` stops everything, and starts it again.')
export type ShutdownSummary = z.infer<typeof ShutdownSummary>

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
    rebuild: RebuildSummary.exactOptional(),
    shutdown: ShutdownSummary.exactOptional(),
    application: ApplicationPlan.exactOptional(),
    comparison: z.array(ComparisonRow).exactOptional().describe('What is true before and after the run, in words.'),
    isConfirmOptional: z
      .literal(true)
      .exactOptional()
      .describe('The web app asks for `confirm`, but a script may leave it out.'),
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
    needsRoot: z.boolean().describe('A step needs the password of root@pam, which an API token cannot supply.'),
    missing: z
      .array(
        z.object({
          path: z.string(),
          privilege: z.string(),
          command: z.string(),
          on: z.string().exactOptional(),
          text: replyText('permission', 'What is missing'),
        }),
      )
      .describe(
        'Missing permissions, each with the command that grants it. `on` names the cluster if it is a different one.',
      ),
    blocked: z.boolean().describe('The run cannot start. The `text` in `checks[].says` and `missing[]` says why.'),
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
    hash: z.string().describe('Send it to `startRun`.'),
  })
  .describe(
    'What a run would do, before anything is sent. `hash` identifies this exact plan; the run does not start ' +
      'if the plan has changed since.',
  )
export type RunPlan = z.infer<typeof RunPlan>

export const ExportForm = z.enum(['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python'])
export type ExportForm = z.infer<typeof ExportForm>

export const ExportReply = z
  .object({ form: ExportForm, text: z.string().nullable(), notes: z.array(TranslatableMessage) })
  .describe(
    'A plan exported as a script. `text` is null if the format cannot express the plan; `notes` list what was ' +
      'left out.',
  )
export type ExportReply = z.infer<typeof ExportReply>
