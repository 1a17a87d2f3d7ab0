import { buildRepairs, type RepairBuilder } from '@steward/causes/repairs'
import type { LocalizedText, Repair } from '@steward/contracts'
import { firstToStart, type Topology, type TopologyGuest } from '@steward/verdicts/dependencies'
import { fill, text, type TextValue } from './text.ts'
import { causeTexts, type CauseId, type CheckId, type Impact } from './texts/index.ts'

/**
 * `certain` and `likely` explain a symptom that was seen, or that must follow. A `setting` may be on purpose, and a
 * `hint` is a setting without a measured effect. An `aside` is a fault that may have nothing to do with the symptom.
 */
export type Strength = 'certain' | 'likely' | 'aside' | 'setting' | 'hint'

export type Cause = {
  id: CauseId
  impact: Impact
  strength: Strength
  title: LocalizedText
  detail: LocalizedText
  remedy: LocalizedText
  evidence: readonly string[]
  repairs: readonly Repair[]
  /** The guest that it comes from. */
  source?: number
}

type Placeholders<Text> = Text extends `${string}{{${infer Name}}}${infer Rest}` ? Name | Placeholders<Rest> : never
type ValuesOf<Id extends CauseId> = Record<
  Placeholders<(typeof causeTexts)[Id]['title' | 'detail' | 'remedy'][number]>,
  TextValue
>

export function cause<Id extends CauseId>(
  id: Id,
  strength: Strength,
  values: ValuesOf<Id>,
  more: Partial<Pick<Cause, 'evidence' | 'repairs' | 'source' | 'impact'>> = {},
): Cause {
  const { impact, title, detail, remedy } = causeTexts[id]
  const texts = { title: fill(title, values), detail: fill(detail, values), remedy: fill(remedy, values) }
  return { id, impact, strength, ...texts, evidence: [], repairs: [], ...more }
}

export const isExplanation = ({ strength }: Cause): boolean => strength === 'certain' || strength === 'likely'

/** The result of one check. It can fail without a cause. */
export type Outcome = {
  state: 'ok' | 'failed' | 'not-checked' | 'not-in-use'
  result: LocalizedText
  note?: LocalizedText | undefined
  causes: readonly Cause[]
}

export const ok = (result: LocalizedText, note?: LocalizedText): Outcome => ({ state: 'ok', result, note, causes: [] })
export const notInUse = (result: LocalizedText): Outcome => ({ state: 'not-in-use', result, causes: [] })
export const notChecked = (note?: LocalizedText): Outcome => ({
  state: 'not-checked',
  result: text('not checked', '未检查'),
  note,
  causes: [],
})
export const failed = (result: LocalizedText, ...causes: readonly Cause[]): Outcome => ({
  state: 'failed',
  result,
  causes,
})

export const failedOr = (causes: readonly Cause[], otherwise: Outcome): Outcome => {
  const first = causes.find(isExplanation) ?? causes[0]
  return first ? failed(first.title, ...causes) : otherwise
}

export const settingLines = ({ config }: TopologyGuest, ...keys: string[]): string[] =>
  keys.flatMap((key) => (config?.[key] === undefined ? [] : `${key}: ${config[key]}`))

export const repairsFor = (
  { vmid, node }: Pick<TopologyGuest, 'vmid' | 'node'>,
  builders: readonly RepairBuilder[],
  values: Record<string, string | number> = {},
): Repair[] => buildRepairs(builders, { vmid, node, values })

export const diagnoseOther = ({ vmid, name, isHidden }: TopologyGuest): Repair[] =>
  isHidden ? [] : [{ kind: 'page', label: text(`Diagnose ${name}`, `诊断 ${name}`), path: `guests/${vmid}/diagnose` }]

/** Starts the guest that another depends on, or leads to its own diagnosis if a start is not what it needs. */
export function repairProvider(provider: TopologyGuest, topology: Topology): Repair[] {
  const first = firstToStart(provider, topology)
  if (first.isHidden || !first.isStopped) return diagnoseOther(first)
  const label = text(`Start ${first.name}`, `启动 ${first.name}`)
  return [{ kind: 'plan', label, runbook: 'guest-power', input: { vmid: first.vmid, action: 'start' } }]
}

export type Checks = readonly (readonly [CheckId, Outcome])[]

/** What fails behind the first broken link of a path is no cause of its own. */
export function withoutConsequences(path: Checks): Checks {
  const first = path.findIndex(([, { causes }]) => causes.some(isExplanation))
  return path.map(([id, outcome], index) => [id, first !== -1 && index > first ? { ...outcome, causes: [] } : outcome])
}
