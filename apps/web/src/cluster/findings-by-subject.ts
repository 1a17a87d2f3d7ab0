import {
  ruleTraitsOf,
  type FindingRow,
  type GuestRow,
  type MeterKind,
  type MeterLimits,
  type NodeRow,
  type StorageRow,
} from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, useTimeDerivedValue } from '../api/index.ts'
import { useClusterId } from './cluster-context.ts'
import { findingDisplayState, compareFindingsByRank } from './finding-strings.ts'
import { type MeterAppearance, meterAppearanceOf } from './meters.ts'
import { useFindings } from './use-rows.ts'

type Tone = 'critical' | 'warn' | undefined

/** The open findings of each guest, node and storage. Lists, meters and pages all derive their warnings from these. */
export type FindingsBySubject = {
  guest: (guest: Pick<GuestRow, 'id'>) => readonly FindingRow[]
  node(node: Pick<NodeRow, 'name'>): readonly FindingRow[]
  storage(storage: Pick<StorageRow, 'storage' | 'node' | 'shared'>): readonly FindingRow[]
  /** For every meter: `<Meter {...findings.meter('storage', fraction)} label=… />`. */
  meter: (kind: MeterKind, fraction: number | null) => MeterAppearance
}

const none: readonly FindingRow[] = []
const noLimits: MeterLimits = {}

export function indexFindingsBySubject(
  rows: readonly FindingRow[],
  now: number,
  limits: MeterLimits = noLimits,
): FindingsBySubject {
  // Consequences of another finding are still problems of their own subject.
  const open = rows.filter((row) => findingDisplayState(row, now) === 'open').toSorted(compareFindingsByRank)
  const bySubject = Map.groupBy(open, ({ subject }) => `${subject.kind}/${subject.id.split('/')[0]}`)
  const ofStorage = Map.groupBy(
    open.filter(({ subject }) => subject.kind === 'storage'),
    ({ params }) => params['storage'],
  )
  return {
    guest: ({ id }) => bySubject.get(`guest/${id}`) ?? none,
    node: ({ name }) => bySubject.get(`node/${name}`) ?? none,
    storage: ({ storage, node, shared }) =>
      (ofStorage.get(storage) ?? none).filter(({ params }) => shared || (params['node'] ?? node) === node),
    meter: (kind, fraction) => meterAppearanceOf(limits, kind, fraction),
  }
}

/** Cached, because every row of a list needs the same result. */
const sorted = new WeakMap<
  readonly FindingRow[],
  { minute: number; limits: MeterLimits; findings: FindingsBySubject }
>()

function ownFindingsAt(rows: readonly FindingRow[], minute: number, limits: MeterLimits): FindingsBySubject {
  const known = sorted.get(rows)
  if (known?.minute === minute && known.limits === limits) return known.findings
  const findings = indexFindingsBySubject(rows, minute, limits)
  sorted.set(rows, { minute, limits, findings })
  return findings
}

/** A snooze ends on the minute. */
export function useFindingsBySubject(): FindingsBySubject {
  const minute = useTimeDerivedValue((now) => Math.floor(now / 60) * 60)
  const { data } = useQuery(apiQuery('readCluster', { params: { cluster: useClusterId() } }))
  return ownFindingsAt(useFindings().rows, minute, data?.judgement.meters ?? noLimits)
}

/** The colour of the worst finding, or of the worst one of these rules. Notices colour nothing. */
export function worstFindingTone(found: readonly FindingRow[], ...about: readonly string[]): Tone {
  const worst = found.find(({ rule }) => about.length === 0 || about.includes(rule))?.severity
  return worst === 'critical' ? 'critical' : worst === 'warning' ? 'warn' : undefined
}

export const usageFraction = (used: number | null, max: number | null): number | null =>
  used === null || max === null || max === 0 ? null : used / max

/** With such a problem, an empty list of updates does not mean that a node is up to date. */
export const isRepositoryProblem = ({
  rule,
  severity,
  state,
}: Pick<FindingRow, 'rule' | 'severity' | 'state'>): boolean =>
  ruleTraitsOf(rule).isAboutRepositories === true && severity !== 'notice' && state !== 'resolved'
