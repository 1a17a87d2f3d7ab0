import type { RunCheck, RunImpact } from '@steward/contracts'
import { warn } from '../define-runbook.ts'
import type { EffectTarget, ProblemNow, PveReader, TouchedObject } from '../pve-reader.ts'
import { say } from '../say.ts'
import { checkBackup } from './backups.ts'
import { checkDiskDeletion, checkDiskMove } from './disks.ts'
import type { Effect, TakesSpace } from '../effect.ts'
import { checkGuestStart, checkGuestStop } from './guest-power.ts'
import { checkNodeStop, checkPackages } from './nodes.ts'
import { checkVoteRisk } from './quorum.ts'
import { createSafetyContext, type SafetyContext, type EffectResult, type SafetyCheck } from './result.ts'
import { checkRollback } from './rollback.ts'
import { checkSnapshot, checkSnapshotDeletion } from './snapshots.ts'
import { addUpSpace, checkSpace } from './space.ts'

export function checkEffect(effect: Effect, context: SafetyContext): EffectResult | Promise<EffectResult> {
  switch (effect.kind) {
    case 'stops-node':
      return checkNodeStop(effect, context)
    case 'risks-vote':
      return checkVoteRisk(effect, context)
    case 'stops-guest':
      return checkGuestStop(effect, context)
    case 'starts-guest':
      return checkGuestStart(effect, context)
    case 'takes-snapshot':
      return checkSnapshot(effect, context)
    case 'deletes-snapshot':
      return checkSnapshotDeletion(effect, context)
    case 'rolls-back-snapshot':
      return checkRollback(effect, context)
    case 'deletes-disks':
      return checkDiskDeletion(effect, context)
    case 'moves-disks':
      return checkDiskMove(effect, context)
    case 'relies-on-backup':
      return checkBackup(effect, context)
    case 'takes-space':
      return checkSpace(effect, context)
    case 'installs-packages':
      return checkPackages(effect, context)
    // A call has only the disk's path. Its checks need the serial number, and are in `disks/target.ts`.
    case 'erases-disk':
      return { checks: [] }
  }
}

/** The result of the safety checks. `effects` includes those implied by the declared ones. */
export type SafetyResult = { checks: RunCheck[]; impacts: RunImpact[]; effects: Effect[]; confirm: string | null }

type Options = {
  /** The objects whose open problems are listed. */
  touched?: readonly TouchedObject[]
  /** Whether the plan repairs a problem. Such a problem does not block the plan. */
  repairs?: (problem: ProblemNow) => boolean
  /** A cache of readings to share between several calls. */
  context?: SafetyContext
  /** Keys of the blocks that the user overrides. */
  overrides?: readonly string[]
}
type Checked = EffectResult & { effect: Effect }

/** The safety checks of these effects, from fresh readings and from the open problems. */
export async function checkEffects(
  declared: readonly Effect[],
  pve: PveReader,
  options: Options = {},
): Promise<SafetyResult> {
  const { repairs = () => false, context = createSafetyContext(pve), overrides = [], touched = [] } = options
  const results: Checked[] = []
  const check = async (effect: Effect) => void results.push({ ...(await checkEffect(effect, context)), effect })
  // The effects are checked one at a time, because a node's update has some for each of its guests.
  for (const effect of declared) if (!isSpace(effect)) await check(effect)
  const implied = results.flatMap(({ implies = [] }) => implies)
  for (const effect of addUpSpace([...declared, ...implied].filter(isSpace))) await check(effect)

  const guests = new Set(results.flatMap(({ effect }) => vmidOf(effect) ?? []))
  const own = results.flatMap(({ effect, checks }) => (guests.size > 1 ? perGuest(effect, checks) : checks))
  return {
    checks: withOverrides(await withProblems(own, results, { pve, repairs, touched }), overrides),
    confirm: results.find(({ confirm }) => confirm)?.confirm ?? null,
    impacts: results.flatMap(({ impact }) => impact ?? []),
    effects: results.map(({ effect }) => effect),
  }
}

const isSpace = (effect: Effect): effect is TakesSpace => effect.kind === 'takes-space'
const vmidOf = (effect: Effect): number | null => ('guest' in effect ? (effect.guest?.vmid ?? null) : null)

/**
 * Prefixes the ids of checks with the VMID, from which the plan names the guest. Passing checks are dropped to keep the
 * plan short.
 */
function perGuest(effect: Effect, checks: readonly SafetyCheck[]): readonly SafetyCheck[] {
  const vmid = vmidOf(effect)
  if (vmid === null) return checks
  return checks.flatMap((check) => (check.level === 'ok' ? [] : [{ ...check, id: `${vmid}/${check.id}` }]))
}

function targetOf({ effect, storages = [] }: Checked): EffectTarget {
  const node = 'node' in effect ? effect.node : (effect.guest?.node ?? '')
  return { kind: effect.kind, node, vmid: vmidOf(effect), storages }
}

async function withProblems(
  checks: readonly SafetyCheck[],
  results: readonly Checked[],
  { pve, repairs, touched }: { pve: PveReader } & Required<Pick<Options, 'repairs' | 'touched'>>,
): Promise<RunCheck[]> {
  const linkable: ProblemNow[] = []
  const listed = new Map<string, RunCheck>()
  const superseded = new Set<string>()
  for (const result of results) {
    const replaced = new Set(result.replaces)
    const { open, unchecked } = await pve.safety.problems(targetOf(result), replaced)
    linkable.push(...open)
    for (const problem of open) {
      // The check of free space has its own limits, so passing it does not mean that the problem is gone.
      if (replaced.has(problem.rule) && !isSpace(result.effect)) superseded.add(problem.id)
      const isKnown = listed.get(problem.id)?.level === 'block'
      if (!replaced.has(problem.rule) && !repairs(problem) && !isKnown) listed.set(problem.id, problemCheck(problem))
    }
    for (const rule of unchecked) {
      const problem = { id: null, rule, params: {} }
      listed.set(rule, { ...warn(`unchecked-${rule}`, say('safety.unchecked', { rule })), problem })
    }
  }
  const linked = checks.map(({ rules = [], ...check }) => {
    const [problem] = rules.flatMap((rule) => linkable.filter((other) => other.rule === rule && other.isVisible))
    return problem
      ? { ...check, problem: linkTo(problem), ...(check.overrideKey && { problemKey: problem.id }) }
      : check
  })
  const reported = new Set(checks.flatMap(({ rules = [] }) => rules))
  for (const { id, rule } of linkable) if (reported.has(rule)) superseded.add(id)
  const related = touched.length === 0 ? [] : await pve.safety.problemsOf([...touched, ...results.flatMap(storagesOf)])
  for (const problem of related)
    if (!listed.has(problem.id) && !superseded.has(problem.id) && !repairs(problem))
      listed.set(problem.id, advisoryCheck(problem))
  return [...linked, ...listed.values()]
}

function storagesOf(result: Checked): TouchedObject[] {
  const { node, storages } = targetOf(result)
  return storages.map((id) => ({ kind: 'storage', id, node, isDependency: true }))
}

const linkTo = ({ id, rule, params, isListed }: ProblemNow): NonNullable<RunCheck['problem']> => ({
  id: isListed ? id : null,
  rule,
  params,
})

function problemCheck(problem: ProblemNow): RunCheck {
  const { rule, blocks, isVisible } = problem
  // The problem's id would name an object that the user may not see.
  if (!isVisible)
    return { id: `problem-${rule}`, level: blocks ? 'block' : 'warning', says: say('safety.problem-hidden') }
  const says = say('safety.problem', { rule })
  const check = { ...warn(`problem-${problem.id}`, says), problem: linkTo(problem) }
  return blocks ? { ...check, level: 'block', overrideKey: problem.id } : check
}

/** The warning about a problem of an object that a plan touches. All hidden ones look the same. */
export const advisoryCheck = (problem: ProblemNow): RunCheck => ({
  ...problemCheck(problem),
  ...(!problem.isVisible && { id: 'problem-hidden' }),
  advisory: true,
})

/** Turns the blocks that the user has overridden into warnings. */
export const withOverrides = (checks: readonly RunCheck[], keys: readonly string[]): RunCheck[] =>
  checks.map((check) =>
    check.overrideKey !== undefined && keys.includes(check.overrideKey)
      ? { ...check, level: 'warning', overridden: true }
      : check,
  )
