import type { RunbookId } from '@steward/contracts'
import { assert, describe, expect, test } from 'vitest'
import { resolveActRefs, toWireRequest, type PveAct } from '../acts.ts'
import type { Runbook } from '../define-runbook.ts'
import { withSafetyChecks } from '../engine/safety-guards.ts'
import { makePlan, type BuiltPlan } from '../engine/plan.ts'
import { outputLookupFor } from '../engine/record.ts'
import { outcomeOfTitle } from '../engine/outcome.ts'
import { findRunbook } from '../registry.ts'
import type { RunMessageKey } from '../say.ts'
import type { Step } from '../step.ts'
import type { OutputLookup } from '../text.ts'
import { expectBlock, expectReason } from './assertions.ts'
import { expectSafeCalls } from './call-rules.ts'
import { combine, readerFor, type Situation } from './situation.ts'
import { expectWaysOut } from './ways-out.ts'

/** A condition, how it differs from the table's situation, and the message that refuses it; null if it is allowed. */
export type Row = readonly [condition: string, change: Situation, refusal: RunMessageKey | null]

export async function planIn(
  id: RunbookId,
  situation: Situation,
): Promise<{ book: Runbook; input: unknown; plan: BuiltPlan }> {
  const book = findRunbook(id)
  assert(book)
  const input = book.input.parse(situation.input ?? {})
  const { overrides = [], hasSiblings = false } = situation
  const plan = await makePlan(book, input, readerFor(situation), { overrides, hasSiblings })
  if (!plan.blocked) expectSafeCalls(id, book.steps(input, plan.readings, outputLookupFor({ steps: [] })))
  if (!plan.blocked) assert(outcomeOfTitle(plan.title), `messages/*/outcomes.ts lack 'done.${plan.title.key}'`)
  expectWaysOut(id, plan.checks)
  return { book, input, plan }
}

/** Tests that a runbook can be planned in a situation, and what each row's change does to the plan. */
export function testChecks(id: RunbookId, situation: Situation, rows: readonly Row[]): void {
  describe(`the plan of ${id}`, () => {
    for (const [condition, change, key] of [['nothing is wrong', {}, null] as const, ...rows])
      test(`is ${key ? 'blocked' : 'allowed'} if ${condition}`, async () => {
        const { checks, blocked } = (await planIn(id, combine(situation, change))).plan
        // A change of many guests shows what blocks one of them as a warning under its VMID.
        const reasons = checks.filter((check) => check.level === 'block' || (blocked && /^\d+\//.test(check.id)))
        expectReason(
          reasons.map(({ says }) => says),
          key,
        )
        expect(blocked).toBe(key !== null)
      })
  })
}

/** The steps as the engine runs them, from a plan that is not blocked. */
export async function plannedSteps(id: RunbookId, situation: Situation): Promise<Step[]> {
  const { book, input, plan } = await planIn(id, situation)
  expectBlock(plan.checks, null)
  const known: OutputLookup = ({ output, usual }) => {
    const value = situation.outputs?.[output] ?? usual
    if (value === undefined) throw new TypeError(`the situation has no output ${output}`)
    return value
  }
  return withSafetyChecks(book.steps(input, plan.readings, known), { overrides: situation.overrides ?? [] })
}

/** The calls to PVE of a plan, each as method, path and parameters. */
export async function plannedCalls(id: RunbookId, situation: Situation): Promise<string[]> {
  return (await plannedSteps(id, situation)).flatMap(({ act }) => (act?.kind === 'pve' ? [formatCall(act)] : []))
}

export function formatCall(act: PveAct): string {
  const resolved = resolveActRefs(act, (ref) => ('output' in ref ? `<${ref.output}>` : null))
  const { path, parameters } = toWireRequest(resolved, () => '<secret>')
  const options = Object.entries(parameters).map(([name, value]) => (name === 'digest' ? name : `${name}=${value}`))
  return [act.method, decodeURIComponent(path), ...options].join(' ')
}

export async function plannedStep(id: RunbookId, stepId: string, situation: Situation): Promise<Step> {
  const steps = await plannedSteps(id, situation)
  const step = steps.find((candidate) => candidate.id === stepId)
  assert(step, `no step ${stepId} in ${steps.map((other) => other.id).join(', ')}`)
  return step
}

/** `atStep` is what the earlier steps have changed by the time that the guard runs. */
type GuardSituation = Situation & { atStep?: Situation }

/** Refusals that cannot come before the first irreversible step, and why. */
const onlyKnownLate = {
  'corosync-edit corosync.changed': 'compares the file that the run has written',
  'corosync-repair corosync.changed': 'compares the file that the run has written',
  'corosync-edit check.quorum-lost': 'the earlier steps are what brings quorum back',
  'guest-discard delete.changed': 'the guest can only start once the run has moved it',
  'node-rebuild rebuild.guest-changed': 'the guest can only be read once the run has brought it or its node back',
  'node-rebuild rebuild.hold-copy': 'a copy that was off at the plan may start during the restores',
  'node-rebuild rebuild.hold-secrets': 'the plan names them, and the run itself adds the storage with the backup',
  'node-rebuild rebuild.no-group': 'the run itself connects the iSCSI target',
  'node-rebuild rebuild.no-room': 'the plan warns, and earlier restores take an unknown part of the room',
  'node-rebuild restore.full': 'the run itself adds the storage, and its restores fill it',
  'node-rebuild rebuild.not-mounted': 'the run itself mounts it',
  'node-rebuild storage-config.inactive': 'the run itself adds the storage',
  'node-update node-power.came': 'the run itself moves the guests that run at its start',
  'node-update update.task': 'the plan warns, and the task may end during the upgrade',
}

const isIrreversible = ({ act, undo }: Step): boolean =>
  act !== null && typeof undo === 'object' && 'notPossible' in undo

/** If what a guard refuses is so from the start, the run must stop before its first step that cannot be undone. */
async function expectEarlyRefusal(
  id: RunbookId,
  stepId: string,
  situation: GuardSituation,
  change: Situation,
): Promise<void> {
  const isLate = (steps: readonly Step[]) =>
    steps
      .slice(
        0,
        Math.max(
          0,
          steps.findIndex((step) => step.id === stepId),
        ),
      )
      .some(isIrreversible)
  if (!isLate(await plannedSteps(id, situation))) return
  const atStart = combine(situation, change)
  if ((await planIn(id, atStart)).plan.blocked) return
  const steps = await plannedSteps(id, atStart)
  if (!isLate(steps)) return
  for (const step of steps.slice(0, steps.findIndex(isIrreversible) + 1))
    if (await step.guard?.(readerFor(atStart))) return
  const late = steps.find((step) => step.id === stepId)
  const refusal = await late?.guard?.(readerFor(combine(situation, situation.atStep ?? {}, change)))
  expect(
    refusal?.key,
    `refused only after step ${steps.find(isIrreversible)?.id}, which cannot be undone`,
  ).toBeUndefined()
}

const guardTable =
  (label: string, ownerOf: (step: Step) => Pick<Step, 'guard'>) =>
  (id: RunbookId, stepId: string, situation: GuardSituation, rows: readonly Row[]): void => {
    describe(`${label} ${stepId} of ${id}`, () => {
      for (const [condition, change, key] of [['nothing else has changed', {}, null] as const, ...rows])
        test(`${key ? 'is refused' : 'goes ahead'} if, after the plan, ${condition}`, async () => {
          const owner = ownerOf(await plannedStep(id, stepId, situation))
          assert(owner.guard, 'there is no guard')
          const refusal = await owner.guard(readerFor(combine(situation, situation.atStep ?? {}, change)))
          expectReason(refusal ? [refusal] : [], key)
          if (key && label === 'step' && !(`${id} ${key}` in onlyKnownLate))
            await expectEarlyRefusal(id, stepId, situation, change)
        })
    })
  }

/** Plans a runbook in a situation, then applies each row's change and asks the guard of one step. */
export const testGuard = guardTable('step', (step) => step)
export const testUndoGuard = guardTable('the undo of step', ({ undo }) =>
  typeof undo === 'object' && 'act' in undo ? undo : {},
)
