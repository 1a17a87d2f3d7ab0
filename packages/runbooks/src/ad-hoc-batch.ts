import { textPropertiesOf, uncheckedRequest, type TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { defineRunbook, noImpact } from './define-runbook.ts'
import { say } from './say.ts'

/** The input of a batch: each entry becomes a child run, with a limit for each node. */
const BatchInput = z.object({
  runs: z
    .array(z.object({ runbook: z.string().max(60), input: z.unknown(), stage: z.number().int().min(0).optional() }))
    .min(1)
    .max(1000),
  /** How many child runs may run at a time on one node; the others wait. */
  perNode: z.number().int().min(1).max(16).default(4),
})
type BatchInput = z.infer<typeof BatchInput>

export const batchRunbookId = 'many'

/** A batch of actions that were selected in a list: the same one for each object, or any combination. */
export const adHocBatch = defineRunbook<BatchInput, null>({
  id: batchRunbookId,
  input: BatchInput,
  // The planner builds the subject's id from the child runs that are possible.
  subject: () => ({ kind: 'bulk', id: batchRunbookId }),
  read: async () => null,
  title: batchTitle,
  checks: () => [],
  steps: () => [],
  // Backups on one node wait for each other's lock, also across different users (PVE/VZDump.pm getlock).
  batch: ({ runs, perNode }) => ({
    runs: runs.map((run) => ({
      ...uncheckedRequest(run),
      ...(run.stage !== undefined && { stage: run.stage }),
      ...(isTest(run) && { lanes: ['restore-test'] }),
    })),
    atOnce: runs.every(isBackup) || runs.some(isTest) ? 1 : perNode,
  }),
  impact: () => noImpact,
  permissions: [],
})

const isBackup = ({ runbook }: BatchInput['runs'][number]) => runbook === 'guest-backup'
const isTest = ({ runbook }: BatchInput['runs'][number]) => runbook === 'restore-test'

const actionTitles = {
  start: (count: number) => say('many.title-start', { count }),
  shutdown: (count: number) => say('many.title-shutdown', { count }),
  stop: (count: number) => say('many.title-stop', { count }),
  reboot: (count: number) => say('many.title-reboot', { count }),
  'guest-snapshot': (count: number) => say('many.title-snapshot', { count }),
  'guest-snapshot-rotate': (count: number) => say('many.title-snapshot', { count }),
  'guest-snapshot-keep': (count: number) => say('many.title-keep', { count }),
  'guest-backup': (count: number) => say('many.title-backup', { count }),
  'guest-migrate': (count: number) => say('many.title-migrate', { count }),
  'guest-rescue': (count: number) => say('many.title-rescue', { count }),
  'guest-clear-lock': (count: number) => say('many.title-unlock', { count }),
  'guest-clone': (count: number) => say('many.title-clone', { count }),
  'guest-delete': (count: number) => say('many.title-delete', { count }),
  'guest-config': (count: number) => say('many.title-config', { count }),
} as const

/** Names the action if all child runs have the same one. */
function batchTitle({ runs }: BatchInput): TranslatableMessage {
  const actions = new Set(runs.map(({ runbook, input }) => (runbook === 'guest-power' ? actionOf(input) : runbook)))
  const [only] = actions
  const name = runs.length === 1 && only === 'guest-clone' ? Named.safeParse(runs[0]?.input).data?.name : undefined
  if (name !== undefined) return say('many.title-create', { name })
  const [target, ...otherTargets] = new Set(runs.map(({ input }) => textPropertiesOf(input)['target']))
  if (actions.size === 1 && only === 'guest-migrate' && target !== undefined && otherTargets.length === 0)
    return say('many.title-migrate', { count: runs.length, target, context: 'to' })
  const title = actions.size === 1 && only !== undefined && isTitled(only) ? actionTitles[only] : null
  return title ? title(runs.length) : say('many.title', { count: runs.length })
}

const Named = z.object({ name: z.string() })
const isTitled = (action: string): action is keyof typeof actionTitles => action in actionTitles
const actionOf = (input: unknown): string =>
  typeof input === 'object' && input !== null && 'action' in input ? String(input.action) : ''
