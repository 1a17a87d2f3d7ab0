/** Tables for what an allowed plan does. Each row is a condition, its change to the situation, and the result. */
import type { RunbookId } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { RunMessageKey } from '../say.ts'
import type { Step } from '../step.ts'
import { expectBlock } from './assertions.ts'
import { combine, readerFor, type Situation } from './situation.ts'
import { planIn, plannedCalls, plannedStep, plannedSteps } from './tables.ts'

type Rows<Result> = readonly (readonly [condition: string, change: Situation, result: Result])[]

const planTable =
  <Result>(label: string, read: (id: RunbookId, situation: Situation) => Promise<Result>) =>
  (id: RunbookId, situation: Situation, rows: Rows<Result>): void => {
    for (const [condition, change, result] of rows)
      test(`${id} has the right ${label} if ${condition}`, async () => {
        expect(await read(id, combine(situation, change))).toEqual(result)
      })
  }

/** The IDs of all steps in their order, separated by spaces. */
export const testSteps = planTable('steps', async (id, situation) =>
  (await plannedSteps(id, situation)).map((step) => step.id).join(' '),
)

export const testCalls = planTable('calls', plannedCalls)

export const testChildRuns = planTable('child runs', async (id, situation) => {
  const { book, input, plan } = await planIn(id, situation)
  expectBlock(plan.checks, null)
  return book
    .batch?.(input, plan.readings)
    .runs.map((run) =>
      [
        run.runbook,
        ...Object.entries(run.input).map(([name, value]) => `${name}=${String(value)}`),
        ...(run.after ?? []).map((other) => `after ${other}`),
        ...(run.alone ? ['alone'] : []),
      ].join(' '),
    )
})

export const testLocks = planTable('locks', async (id, situation) => {
  const { book, input, plan } = await planIn(id, situation)
  return book.locks?.(input, plan.readings).map((lock) => `${lock.kind} ${lock.id}${lock.shared ? ' shared' : ''}`)
})

/** The text that the user has to type. */
export const testConfirmation = planTable(
  'confirmation',
  async (id, situation) => (await planIn(id, situation)).plan.confirm,
)

/** Whether the plan has a warning. Unlike `testWarnings`, rows can also fix where it must not appear. */
export const testWarning = (key: RunMessageKey) =>
  planTable(`warning ${key}`, async (id, situation) =>
    (await planIn(id, situation)).plan.checks.some(({ level, says }) => level === 'warning' && says.key === key),
  )

/** Each row's change must cause a warning that the situation itself does not have. */
export function testWarnings(id: RunbookId, situation: Situation, rows: Rows<RunMessageKey>): void {
  const warningsAfter = async (change: Situation) =>
    (await planIn(id, combine(situation, change))).plan.checks.flatMap(({ level, says }) =>
      level === 'warning' ? [says.key] : [],
    )
  for (const [condition, change, key] of rows)
    test(`${id} warns if ${condition}`, async () => {
      expect(await warningsAfter({})).not.toContain(key)
      expect(await warningsAfter(change)).toContain(key)
    })
}

const stepTable =
  <Result extends string>(ask: (step: Step, situation: Situation) => Promise<Result>) =>
  (id: RunbookId, stepId: string, situation: Situation, rows: Rows<Result>): void => {
    for (const [condition, change, result] of rows)
      test(`step ${stepId} of ${id} ${result} if, after the plan, ${condition}`, async () => {
        expect(await ask(await plannedStep(id, stepId, situation), combine(situation, change))).toBe(result)
      })
  }

export const testSkipping = stepTable(async (step, situation) => {
  const pve = readerFor(situation)
  return (await step.isNeeded?.(pve)) === false || (await step.isAlreadyDone?.(pve)) ? 'is skipped' : 'runs'
})

export const testVerify = stepTable(async (step, situation) =>
  (await step.verify(readerFor(situation), null)) ? 'fails' : 'succeeds',
)

/** The engine only sends an undo whose `verify` still finds a difference. */
export const testUndo = stepTable(async ({ undo }, situation) =>
  typeof undo === 'object' && 'act' in undo && (await undo.verify(readerFor(situation), null))
    ? 'is undone'
    : 'is left alone',
)

/** What follows a task that could not get its guest's lock file. */
export const testLockTimeout = stepTable(async (step, situation) => {
  const words = "can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout"
  const retry = await step.retry?.({ outcome: 'failed', words, warnings: 0 }, readerFor(situation), null)
  return retry ? `is retried after ${retry.afterSec} s` : 'fails'
})

const flags = new Set([
  'neverRepeat',
  'targetState',
  'provenByTask',
  'optional',
  'continuesAfterFailure',
  'always',
  'reverts',
  'branch',
  'harmless',
  'untilDone',
])

/** By step, the members that decide whether it is repeated, passed over or undone. Steps without any are left out. */
export const testFailureHandling = planTable(
  'failure handling',
  async (id, situation): Promise<Record<string, string>> =>
    Object.fromEntries(
      (await plannedSteps(id, situation)).flatMap((step) => {
        const undo = typeof step.undo === 'object' && 'act' in step.undo ? step.undo : null
        const names = Object.entries({ ...step, ...undo }).flatMap(([name, value]) =>
          value && flags.has(name) ? [name] : [],
        )
        const all = [...(undo ? ['undo'] : []), ...names.toSorted()]
        return all.length > 0 ? [[step.id, all.join(' ')]] : []
      }),
    ),
)
