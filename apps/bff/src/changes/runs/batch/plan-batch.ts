import { createHash } from 'node:crypto'
import type { PlannedAction, PlannedStep, PlannedText, RunCheck, RunPlan } from '@steward/contracts'
import { batchRunbookId, block, say, worstImpact, type ChildRun, type Json, type Runbook } from '@steward/runbooks'
import { isHeldUp } from './busy-guests.ts'
import { batchStepId } from './steps-done.ts'

/** In a batch of up to this many child runs, each reads PVE by itself, as a single run does. */
export const smallBatchSize = 20

/** The plan of one child run, as shown in the plan of its batch. */
export type ChildPlan = { child: ChildRun; plan: RunPlan }
/** The batch's own runbook, plan, input and readings, apart from those of its child runs. */
type Whole = { book: Runbook; own: RunPlan; input: Json; readings: Json; atOnce: number; keepsBusy?: boolean }

/**
 * Combines the plans of child runs into the plan of their batch. Possible ones are listed. Impossible ones are named
 * and left out, or in a wizard block the whole batch.
 */
export function planBatch(
  { book, own, input, readings, atOnce, keepsBusy = false }: Whole,
  children: readonly ChildPlan[],
) {
  const isLoose = book.id === batchRunbookId
  const able = children.filter((child) => canStart(child) || (keepsBusy && isHeldUp(child)))
  // A wizard may have several child runs for one guest.
  const countOf = (some: readonly ChildPlan[]) =>
    isLoose ? some.length : new Set(some.map(({ plan }) => plan.subject.id)).size
  const unable = children.filter((child) => !able.includes(child))
  const counts = { can: countOf(children) - countOf(unable), count: countOf(children), perNode: atOnce }
  const [first] = able
  // The user may have to declare something, such as that a node is off. All child runs must share one declaration, or
  // they cannot be started together.
  const declared = isLoose ? able.filter(({ plan }) => plan.declares !== null) : []
  const confirmations = [...new Set(declared.flatMap(({ plan }) => plan.confirm ?? []))]
  const blocked = first === undefined || (!isLoose && able.length < children.length) || confirmations.length > 1
  const changed = able.filter(({ plan }) => !plan.checks.some(({ says }) => sameAlready.has(says.key)))
  const same = able.length - changed.length
  const canBeChanged =
    isLoose && same > 0
      ? say('many.can-some', { ...counts, can: changed.length, same, ...sameContext(able, same) })
      : isLoose
        ? say(atOnce === 1 ? 'many.can-singly' : 'many.can', counts)
        : say('many.can-wizard', { ...counts, ...(atOnce === 1 && { context: 'singly' }) })
  const isHeld = children.length > 0 && children.every(({ plan }) => !plan.blocked && plan.busyWith !== null)
  const noneCan = say(isHeld ? 'many.busy' : 'many.none-can')
  const summary: RunCheck = blocked
    ? block('many', first && confirmations.length < 2 ? canBeChanged : noneCan, 'input')
    : {
        id: 'many',
        level: 'ok',
        ...(isLoose && changed.length < children.length && { informs: true }),
        says: isLoose && isSingleAndClean(children) && same === 0 ? say('many.can-only') : canBeChanged,
      }
  const checks: RunCheck[] = [
    ...own.checks,
    ...(own.blocked ? [] : [summary]),
    ...uncheckedStarts(children),
    ...children.flatMap(({ plan }) => troubles(plan)).map((check) => (isLoose ? check : withFormOf(book, check))),
  ]
  const hash = createHash('sha256')
    .update(JSON.stringify([book.id, atOnce, able.map((child) => child.plan.hash)]))
    .digest('hex')
    .slice(0, 32)
  const kept = isLoose ? asRuns(able, atOnce) : input
  // In a large batch, the data comes from a list that may be ten seconds old, so child runs that look done are checked
  // again.
  const promised = isLoose && changed.length > 0 && children.length <= smallBatchSize ? changed : able
  const saves = blocked ? [] : [...new Set(able.flatMap((child) => child.plan.saves ?? []))]
  const rollback = able.find((child) => child.plan.rollback)?.plan.rollback
  const impacts = able.map((child) => child.plan.impact)
  const effects = [own, ...able.map((child) => child.plan)].flatMap((child) => child.effects ?? [])
  const plan: RunPlan = {
    runbook: book.id,
    input: isLoose
      ? {
          runs: children.map(({ child, plan: { input: given } }) => ({
            runbook: child.runbook,
            input: given,
            ...stageOf(child),
          })),
          perNode: atOnce,
        }
      : input,
    subject: isLoose ? { kind: 'bulk', id: hash } : book.subject(input),
    // The title does not count child runs that are left out or need no change.
    title: book.title(isLoose && first ? asRuns(promised, atOnce) : input, readings),
    checks,
    steps: stepsOf(promised, { withLooks: !isLoose }),
    impact: isLoose
      ? worstImpact(own.impact, ...impacts)
      : { ...worstImpact(own.impact, ...impacts), ...(own.impact.says && { says: own.impact.says }) },
    confirm:
      own.confirm ??
      confirmations[0] ??
      (able.some((child) => child.plan.confirm !== null) ? String(able.length) : null),
    declares: own.declares ?? declared[0]?.plan.declares ?? null,
    needsRoot: able.some((child) => child.plan.needsRoot),
    missing: distinct([...own.missing, ...children.flatMap((child) => child.plan.missing)]),
    blocked: own.blocked || blocked,
    busyWith: isLoose
      ? null
      : ([own, ...(keepsBusy ? [] : children).map((child) => child.plan)].find(isBusy)?.busyWith ?? null),
    ...(rollback && { rollback }),
    ...(saves.length > 0 && { saves }),
    ...(effects.length > 0 && {
      effects: [...new Map(effects.map((effect) => [`${effect.kind} ${effect.id}`, effect])).values()],
    }),
    hash,
  }
  return { plan, kept }
}

const isSingleAndClean = (children: readonly ChildPlan[]): boolean =>
  children.length === 1 && children.every(({ plan }) => troubles(plan).length === 0)

/** A large batch does not read each guest's configuration, and relies on the open problems instead. */
function uncheckedStarts(children: readonly ChildPlan[]): RunCheck[] {
  const starts = children.some(({ plan }) => plan.effects?.some(({ kind, id }) => kind === 'starts-guest' && id))
  if (!starts || children.length <= smallBatchSize) return []
  return [{ id: 'starts', level: 'warning', unchecked: true, says: say('power.batch-unchecked') }]
}

/** An ad-hoc batch omits the child runs for which this is false. */
export const canStart = ({ plan }: Pick<ChildPlan, 'plan'>): boolean => !plan.blocked && plan.busyWith === null

const stageOf = ({ stage }: ChildRun): { stage?: number } => (stage === undefined ? {} : { stage })

const asRuns = (children: readonly ChildPlan[], perNode: number) => ({
  runs: children.map(({ child, plan }) => ({ runbook: child.runbook, input: toJson(plan.input), ...stageOf(child) })),
  perNode,
})

/** The message keys of checks that show that a child run has nothing to change. */
const sameAlready: ReadonlySet<string> = new Set(['power.on-already', 'power.off-already'])

/** Selects the sentence that names the state of the guests that need no change. */
function sameContext(children: readonly ChildPlan[], same: number): { context?: string } {
  const keys = new Set(children.flatMap(({ plan }) => plan.checks.map(({ says }) => says.key)))
  const [isOff, isOn] = [keys.has('power.off-already'), keys.has('power.on-already')]
  return isOff === isOn ? {} : { context: `${isOff ? 'off' : 'on'}${same === 1 ? 'Single' : ''}` }
}

const isBusy = ({ busyWith }: RunPlan) => busyWith !== null
export const toJson = (value: unknown): Json => JSON.parse(JSON.stringify(value ?? null))

/**
 * All calls of the child runs in one list. A child run is shown by its first step. Steps that only check are listed in
 * a wizard, whose runs count them, but not for hundreds of guests.
 */
function stepsOf(children: readonly ChildPlan[], { withLooks }: { withLooks: boolean }): PlannedStep[] {
  const steps: PlannedStep[] = []
  const starts: number[] = []
  for (const { plan } of children) {
    const start = steps.length + 1
    starts.push(start)
    const places = new Map<number, number>()
    for (const [at, step] of plan.steps.entries()) {
      if (at > 0 && step.act.kind === 'look' && !withLooks) continue
      places.set(at + 1, steps.length + 1)
      const numberOf = (own: number) => (own < 0 ? (starts[-own - 1] ?? 0) : (places.get(own) ?? start))
      steps.push({
        ...step,
        id: batchStepId(plan.subject.id, step.id, at),
        ...(at === 0 && { title: plan.title }),
        act: renumbered(step.act, numberOf),
      })
    }
  }
  return steps
}

function renumbered(act: PlannedAction, numberOf: (step: number) => number): PlannedAction {
  if (act.kind !== 'pve') return act
  const text = (given: PlannedText): PlannedText =>
    typeof given === 'string'
      ? given
      : given.map((child) =>
          typeof child === 'object' && 'output' in child ? { ...child, step: numberOf(child.step) } : child,
        )
  return {
    ...act,
    path: text(act.path),
    parameters: Object.fromEntries(Object.entries(act.parameters).map(([name, value]) => [name, text(value)])),
    shell: act.shell === null ? null : text(act.shell),
  }
}

/** The blocks and warnings of a child run, under the name of its subject. */
function troubles({ subject, checks, missing, blocked }: RunPlan): RunCheck[] {
  const lifted = checks
    .filter((check) => check.level !== 'ok')
    .map((check): RunCheck => ({
      ...check,
      // A check about one of the child run's guests keeps that VMID, by which the plan names the guest.
      id: /^\d+\//.test(check.id) ? check.id : `${subject.id}/${check.id}`,
      level: 'warning',
    }))
  return blocked && missing.length > 0 && lifted.length === 0
    ? [{ id: subject.id, level: 'warning', says: say('many.part-blocked', { what: subject.id }) }]
    : lifted
}

/** The fields of a wizard's child run can only be edited in the wizard's form, if that has one. */
const withFormOf = ({ form }: Runbook, { waysOut, ...check }: RunCheck): RunCheck => ({
  ...check,
  ...(waysOut && {
    waysOut: waysOut.map((way) => (way.kind === 'field' ? { ...way, hasForm: form !== undefined } : way)),
  }),
})

const distinct = (missing: RunPlan['missing']) => [
  ...new Map(missing.map((permission) => [permission.command, permission])).values(),
]
