import { traitsOf, type RunCheck, type RunPlan } from '@steward/contracts'
import { commonWaysOut, type WayOut } from './common-ways-out.ts'

export type CheckLine = Omit<RunCheck, 'id'> & { key: string; of: string[]; leftOut: boolean }

const weight = { block: 0, warning: 1, ok: 2 } as const

/**
 * Blocking checks come first. A plan for many guests has one check per guest (`<vmid>/<check>`): equal ones become one
 * line that names their guests. Guests that are not in `able` are left out of the run.
 */
export function groupChecks(checks: readonly RunCheck[], able?: ReadonlySet<string>): CheckLine[] {
  const lines = new Map<string, CheckLine>()
  const refused = new Set(checks.flatMap(({ id, waysOut }) => (waysOut ? id.split('/', 1) : [])))
  const ways = new Map<string, WayOut[][]>()
  for (const { id, ...check } of checks) {
    // That all of a wizard's child runs are possible goes without saying.
    if (check.level === 'ok' && check.says.key === 'many.can-wizard' && checks.length > 1) continue
    const of = /^(\d+)(?:\/|$)/.exec(id)?.[1]
    const leftOut = of !== undefined && able !== undefined && !able.has(of)
    // What would have happened to a guest that is skipped does not matter.
    if (leftOut && !check.waysOut && refused.has(of)) continue
    const text = JSON.stringify([check.says, check.problem?.params])
    // Two checks may have the same id, such as quorum now and after a reboot.
    const key = `${of === undefined ? id : leftOut} ${check.level} ${text}`
    const line = lines.get(key) ?? { ...check, key, of: [], leftOut }
    if (of !== undefined) line.of.push(of)
    lines.set(key, line)
    if (check.waysOut) ways.set(key, [...(ways.get(key) ?? []), check.waysOut])
  }
  for (const line of lines.values())
    if (line.waysOut && line.of.length > (able ? 0 : 1)) line.waysOut = commonWaysOut(ways.get(line.key) ?? [])
  return [...lines.values()].toSorted(
    (a, b) => weight[a.level] - weight[b.level] || Number(b.leftOut) - Number(a.leftOut),
  )
}

/** The guests that a plan changes, if it goes on without those that it cannot change. */
export const includedGuestsOf = ({ runbook, steps }: RunPlan): { able?: ReadonlySet<string> } =>
  traitsOf(runbook).result === 'each-guest' ? { able: new Set(steps.map(({ id }) => id)) } : {}

/** Whether a check has nothing to tell. One that could not be made has not passed, even if it is no warning. */
export const isPassed = ({ level, unchecked, informs }: RunCheck): boolean => level === 'ok' && !unchecked && !informs
