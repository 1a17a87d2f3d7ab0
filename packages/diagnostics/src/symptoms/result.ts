import { buildRepairs, type RepairBuilder } from '@steward/causes/repairs'
import type { LocalizedText, Repair } from '@steward/contracts'
import { localizeString, mapText, type PlaceholdersOf, type TextValue } from '@steward/messages'
import { firstToStart, type Topology, type TopologyGuest } from '@steward/verdicts/dependencies'
import { causeStrings } from '../messages/symptoms.ts'
import { printable, localize } from './text.ts'
import { impacts, type CauseId, type CheckId, type Impact } from './impacts.ts'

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

type ValuesOf<Id extends CauseId> = Record<
  PlaceholdersOf<typeof causeStrings.en, `${Id}.${'title' | 'detail' | 'remedy'}`>,
  TextValue
>

export function cause<Id extends CauseId>(
  id: Id,
  strength: Strength,
  values: ValuesOf<Id>,
  more: Partial<Pick<Cause, 'evidence' | 'repairs' | 'source' | 'impact'>> = {},
): Cause {
  const write = (part: string) => mapText(localizeString(causeStrings, `${id}.${part}`, values), printable)
  const texts = { title: write('title'), detail: write('detail'), remedy: write('remedy') }
  return { id, impact: impacts[id], strength, ...texts, evidence: [], repairs: [], ...more }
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
  result: localize('not-checked'),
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
  isHidden ? [] : [{ kind: 'page', label: localize('diagnose-guest', { name }), path: `guests/${vmid}/diagnose` }]

/** Starts the guest that another depends on, or leads to its own diagnosis if a start is not what it needs. */
export function repairProvider(provider: TopologyGuest, topology: Topology): Repair[] {
  const first = firstToStart(provider, topology)
  if (first.isHidden || !first.isStopped) return diagnoseOther(first)
  const label = localize('start-guest', { name: first.name })
  return [{ kind: 'plan', label, runbook: 'guest-power', input: { vmid: first.vmid, action: 'start' } }]
}

export type Checks = readonly (readonly [CheckId, Outcome])[]

/** What fails behind the first broken link of a path is no cause of its own. */
export function withoutConsequences(path: Checks): Checks {
  const first = path.findIndex(([, { causes }]) => causes.some(isExplanation))
  return path.map(([id, outcome], index) => [id, first !== -1 && index > first ? { ...outcome, causes: [] } : outcome])
}
