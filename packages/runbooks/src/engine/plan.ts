import {
  propertiesOf,
  type PlannedStep,
  type RunCheck,
  type RunLock,
  type RunPlan,
  type RunSubject,
} from '@steward/contracts'
import { isRiskyAct, alwaysManual, refsInAct, toPlannedAct, type ShellModeOf } from '../acts.ts'
import { commandText } from '../channel/command-text.ts'
import { block, noImpact, warn, type Permission, type Runbook } from '../define-runbook.ts'
import { checkEffects, type SafetyResult } from '../effects/check.ts'
import { otherEffectsOf, touchedBy, withAllEffects } from '../effects/derive.ts'
import { toPlannedEffect, type Effect } from '../effect.ts'
import { firewallCardChecks } from '../effects/firewall-card.ts'
import { newProblemChecks } from '../effects/forecast/new-problems.ts'
import { worstImpact } from '../effects/impact.ts'
import { memorySizeChecks } from '../effects/memory-size.ts'
import { ownGuestChecks } from '../effects/own-guest.ts'
import { isSecretValue } from '../form/fields.ts'
import { permissionsBeforeReading, permissionsForPlan } from '../permissions.ts'
import type { Assumptions, GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { isSecret, type Json } from '../text.ts'
import { deletedBy, withDeletions } from './deletions.ts'
import { outputLookupFor } from './record.ts'
import { findAffected } from '../effects/affected.ts'
import { withAssumptions } from '../ways-out/assumptions.ts'
import { withWaysOut } from '../ways-out/resolve.ts'

export type BuiltPlan = Omit<RunPlan, 'hash' | 'busyWith' | 'missing' | 'input'> & {
  readings: Json
  /** All objects that the run locks, its subject first. */
  locks: readonly RunLock[]
  needs: readonly Permission[]
  /** The input with the choices that were made for it. */
  settled: unknown
  /** Identifies the plan: two plans with the same text send the same calls. */
  identity: string
}

type Options = {
  readWays?: () => Promise<ShellModeOf>
  /** Keys of the blocks that the user overrides. */
  overrides?: readonly string[]
  /** Whether the run is one of several child runs of a batch. */
  hasSiblings?: boolean
  assumes?: Assumptions | undefined
}

/** Reads, checks and lists the steps. Sends no changes. */
export async function makePlan(
  book: Runbook,
  input: unknown,
  pve: PveReader,
  options: Options = {},
): Promise<BuiltPlan> {
  const plan = await readAndCheck(book, input, options.assumes ? withAssumptions(pve, options.assumes) : pve, options)
  return { ...plan, checks: withWaysOut(book, { ...plan, input }) }
}

async function readAndCheck(
  book: Runbook,
  input: unknown,
  pve: PveReader,
  { readWays, overrides = [], hasSiblings = false }: Options,
): Promise<BuiltPlan> {
  const readings = await book.read(input, pve, overrides)
  // SSH access is checked after the readings, one of which may have found that the node presents another host key.
  const wayOf = (await readWays?.()) ?? alwaysManual
  const own = planFromReadings(book, input, readings, { wayOf })
  if (own.blocked || book.traits?.emergency?.isNow(readings)) return own
  const ofRun = book.effects?.(input, readings) ?? []
  const steps = await withAllEffects(book.steps(input, readings, outputLookupFor({ steps: [] })), ofRun, pve)
  const safety = await checkEffects([...steps.flatMap(({ effects = [] }) => effects), ...ofRun], pve, {
    repairs: (problem) => problem.repairedBy.includes(book.id),
    touched: touchedBy(steps),
    overrides,
  })
  safety.checks.push(...(await ownGuestChecks({ steps, effects: ofRun, hasSiblings }, pve)))
  for (const { act } of steps) safety.checks.push(...(await firewallCardChecks(act, pve)))
  const allSteps = [...steps, ...(book.childSteps?.(input, readings, outputLookupFor({ steps: [] })) ?? [])]
  for (const { act } of allSteps) safety.checks.push(...(await memorySizeChecks(act, pve)))
  const isBlocked = safety.checks.some(({ level }) => level === 'block')
  if (!isBlocked) safety.checks.push(...(await newProblemChecks(allSteps, [...own.checks, ...safety.checks], pve)))
  safety.impacts.push({ ...noImpact, affected: findAffected(steps, ofRun) })
  return withSafety(
    isBlocked ? planFromReadings(book, input, readings, { wayOf, isBlocked }) : withoutOwnSave(own, pve),
    safety,
  )
}

/** Returning to a save point that includes Steward's guest would also roll back Steward's own data. */
function withoutOwnSave({ saves = [], ...plan }: BuiltPlan, pve: PveReader): BuiltPlan {
  const others = saves.filter((vmid) => vmid !== pve.self.vmid)
  return others.length > 0 ? { ...plan, saves: others } : plan
}

const effectsOf = (steps: readonly Step[], ofRun: readonly Effect[]): Effect[] => [
  ...steps.flatMap(({ act, effects = [] }) => [...effects, ...otherEffectsOf(act, [...effects, ...ofRun])]),
  ...ofRun,
]

const listed = (effects: readonly Effect[]): Pick<BuiltPlan, 'effects'> =>
  effects.length === 0 ? {} : { effects: distinct(effects.map(toPlannedEffect)) }

/** A step and its runbook may have the same check, such as quorum. */
const distinct = <Item>(items: readonly Item[]): Item[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
]

const withSafety = (plan: BuiltPlan, { checks, impacts, effects, confirm }: SafetyResult): BuiltPlan => ({
  ...plan,
  checks: distinct([...plan.checks, ...checks]),
  confirm: plan.confirm ?? confirm,
  impact: worstImpact(plan.impact, ...impacts),
  ...listed(effects),
})

type Making = {
  wayOf?: ShellModeOf
  /** The ids of the other child runs in the same batch, whose outputs this run may use. */
  siblings?: readonly string[]
  /** Whether a safety check of the run's effects blocks the plan. */
  isBlocked?: boolean
}

/**
 * Builds the plan from the readings. A placeholder for another child run's output has that run's position as a negative
 * number, counted from -1.
 */
export function planFromReadings(
  book: Runbook,
  input: unknown,
  readings: Json,
  { wayOf = alwaysManual, siblings = [], isBlocked = false }: Making = {},
): BuiltPlan {
  const given = book.checks(input, readings)
  const checks = book.traits?.emergency?.isNow(readings) ? given.map(withoutBlock) : given
  const settled = book.resolveInput?.(input, readings) ?? input
  const blocked = isBlocked || checks.some((check) => check.level === 'block')
  const steps = blocked ? [] : book.steps(input, readings, outputLookupFor({ steps: [] }))
  refuseUnknown(steps, siblings)
  refuseMisplacedAlways(steps)
  const rollback = blocked ? null : book.automaticRollback?.(input, readings)
  const toSteps = (made: readonly Step[]) => toPlannedSteps(made, () => wayOf, siblings)
  const planned = toSteps(steps)
  const lasting = blocked || !isDated(readings) ? planned : toSteps(comparableSteps(book, input, readings))
  const impact = book.impact(input, readings)
  const comparison = book.compare?.(input, readings) ?? []
  const saves = blocked ? [] : [...(book.savePointGuests?.(input, readings) ?? [])]
  const plan: BuiltPlan = {
    runbook: book.id,
    subject: book.subject(input),
    title: book.title(input, readings),
    checks: [...checks, ...manualNotices(steps, wayOf)],
    steps: planned,
    impact,
    ...(comparison.length > 0 && { comparison }),
    ...book.summary?.(input, readings),
    confirm: book.confirm?.(input, readings) ?? riskyConfirm(steps),
    declares: book.declaration?.(input, readings) ?? null,
    ...(rollback && { rollback: rollback.says }),
    needsRoot: steps.some((step) => step.act?.kind === 'pve' && step.act.asRoot),
    blocked,
    ...(saves.length > 0 && { saves }),
    ...listed(blocked ? [] : effectsOf(steps, book.effects?.(input, readings) ?? [])),
    readings,
    locks: book.locksNothing
      ? []
      : withSubject(book.subject(input), blocked ? [] : (book.locks?.(input, readings) ?? [])),
    needs: permissionsForPlan(book, input, readings),
    settled,
    identity: serializePlanIdentity([
      book.id,
      book.resolveInput ? withSortedKeys(settled) : settled,
      lasting.map(({ id, act }) => [id, act]),
      deletedBy(steps),
      ...steps.flatMap(({ assumes }) => assumes ?? []),
      ...steps.flatMap(({ act }) => (act?.kind === 'pve' ? (act.staged ?? []) : [])),
      ...(rollback ? [rollback] : []),
    ]),
  }
  return withDeletions(plan, steps)
}

/** A choice is added at the end of the input, but comes back in the order of its schema. */
const withSortedKeys = (input: unknown) =>
  Object.entries(propertiesOf(input))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .filter(([, value]) => value !== undefined)

export const withoutBlock = (check: RunCheck): RunCheck =>
  check.level === 'block' ? { ...check, level: 'warning' } : check

const manualNotices = (steps: readonly Step[], wayOf: ShellModeOf): RunCheck[] =>
  steps.flatMap(({ id, act }) =>
    act?.kind === 'shell' && act.manualNotice && wayOf(act.node, act.command.name) === 'hand'
      ? [{ ...warn(`manual-${id}`, act.manualNotice), advisory: true }]
      : [],
  )

type Dated = { readonly today: string; readonly [key: string]: Json }
const isDated = (readings: Json): readings is Dated =>
  typeof readings === 'object' && readings !== null && 'today' in readings
/**
 * Removes today's date, which goes into the notes of new objects, so that a plan confirmed after midnight still counts
 * as the same.
 */
const undated = (readings: Dated): Json => ({ ...readings, today: '' })

export const comparableSteps = (book: Runbook, input: unknown, readings: Json): Step[] =>
  book.steps(input, isDated(readings) ? undated(readings) : readings, outputLookupFor({ steps: [] }))

/** The subject is locked exclusively, unless the runbook defines another lock for it. */
const withSubject = (subject: RunSubject, locks: readonly RunLock[]): readonly RunLock[] =>
  locks.some(({ kind, id, cluster }) => kind === subject.kind && id === subject.id && cluster === undefined)
    ? locks
    : [subject, ...locks]

/**
 * A plan for a subject that could not be read without a permission: it names the purpose and the missing permission,
 * and has no steps.
 */
export function planMissingPermission(
  book: Runbook,
  input: unknown,
  { guest, need }: { guest: GuestNow | null; need: Permission },
): BuiltPlan {
  const plan = blockedPlan(book, input, guest)
  return { ...plan, needs: [...plan.needs, need], identity: serializePlanIdentity([book.id, input, need]) }
}

/** A plan for a subject that could not be read, because some of PVE's reads take a cluster-wide lock. */
export const planWithoutQuorum = (book: Runbook, input: unknown, guest: GuestNow | null): BuiltPlan => ({
  ...blockedPlan(book, input, guest),
  checks: withWaysOut(book, {
    checks: [block('quorum', say('check.quorum-lost'))],
    input,
    subject: book.subject(input),
  }),
})

/** A plan for a guest that could not be read, because its node is offline. */
export const planOnOfflineNode = (book: Runbook, input: unknown, node: string): BuiltPlan => ({
  ...blockedPlan(book, input, null),
  checks: withWaysOut(book, {
    checks: [block('node', say('many.node-offline', { node }))],
    input,
    subject: book.subject(input),
  }),
})

function blockedPlan(book: Runbook, input: unknown, guest: GuestNow | null): BuiltPlan {
  return {
    runbook: book.id,
    subject: book.subject(input),
    title: book.title(input, { guest }),
    checks: [],
    steps: [],
    impact: noImpact,
    confirm: null,
    declares: null,
    needsRoot: false,
    blocked: true,
    readings: null,
    locks: [],
    needs: permissionsBeforeReading(book, input),
    settled: input,
    identity: serializePlanIdentity([book.id, input]),
  }
}

/**
 * Serializes the values that identify a plan. The ids of secrets are left out, because a secret gets a new one when it
 * is typed again.
 */
export const serializePlanIdentity = (values: readonly unknown[]): string =>
  JSON.stringify(values, (_, value: unknown) => (isSecretValue(value) ? value.secret : value))

/**
 * A risky shell command needs a typed confirmation, and a check right before it, whether Steward or a user runs it. A
 * step without that check is a bug in its runbook, and is refused.
 */
function riskyConfirm(steps: readonly Step[]): string | null {
  const risky = steps.filter((step) => isRiskyAct(step.act))
  const unproven = risky.find((step) => step.guard === undefined)
  if (unproven) throw new Error(`the step ${unproven.id} runs a risky command without a guard`)
  const [act] = risky.map((step) => step.act)
  // The content of a file is too long to type.
  return act?.kind === 'shell' ? (commandText(act.command).split(' && printf ')[0] ?? null) : null
}

/** An act that refers to an output which no earlier step has is a bug in its runbook, and is refused. */
function refuseUnknown(steps: readonly Step[], siblings: readonly string[]): void {
  const found = new Set<string>()
  for (const { id, act, outputs = {} } of steps) {
    const missing = refsInAct(act).find(
      (ref) =>
        !isSecret(ref) &&
        ref.usual === undefined &&
        !siblings.includes(ref.of) &&
        !found.has(`${ref.of} ${ref.output}`),
    )
    if (missing) throw new Error(`the step ${id} uses an output that no earlier step produces`)
    for (const name of Object.keys(outputs)) found.add(`${id} ${name}`)
  }
}

function refuseMisplacedAlways(steps: readonly Step[]): void {
  const first = steps.findIndex(({ always }) => always)
  const wrong = first < 0 ? null : steps.slice(first).find(({ always, undo }) => !always || undo !== 'nothing-to-undo')
  if (wrong) throw new Error(`step ${wrong.id}: steps that always run must come last and have nothing to undo`)
}

export function toPlannedSteps(
  steps: readonly Step[],
  wayOf: (step: Step) => ShellModeOf = () => alwaysManual,
  siblings: readonly string[] = [],
): PlannedStep[] {
  const numberOf = (id: string) => steps.findIndex((step) => step.id === id) + 1 || -1 - siblings.indexOf(id)
  // If one permanent step remains in the end, those before it remain too.
  const stays = steps.some(({ undo }) => typeof undo === 'object' && 'act' in undo && undo.untilDone)
  return steps.map((step) => ({
    id: step.id,
    title: step.title,
    act: toPlannedAct(step.act, { wayOf: wayOf(step), numberOf }),
    change: [...(step.change ?? [])],
    undo: undoOf(step, stays),
    ...(step.always && { always: true }),
    ...(step.isNeeded && { conditional: true }),
    ...(step.act?.kind === 'pve' && step.act.mayDisconnect && { wayBack: step.act.mayDisconnect.back }),
    ...(step.confirmation && { confirmWithinSec: step.confirmation.withinSec }),
    ...(step.act === null && !step.isNeeded && (step.waitSec ?? 0) >= 60 && { waitsSec: step.waitSec }),
  }))
}

const undoOf = ({ undo }: Step, onlyIfFailed: boolean): PlannedStep['undo'] => {
  if (undo === 'nothing-to-undo') return null
  if ('notPossible' in undo) return { possible: false, says: undo.notPossible }
  if (undo.unlikely) return null
  return { possible: true, says: undo.says, ...(onlyIfFailed && { onlyIfFailed }) }
}
