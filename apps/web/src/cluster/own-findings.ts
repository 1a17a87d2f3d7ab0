import type { FindingRow, GuestRow, MeterKind, MeterLimits, NodeRow, StorageRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { q, useAsTimeGoes } from '../api/index.ts'
import { useClusterId } from './cluster-context.ts'
import { shownState, worstFirst } from './finding-words.ts'
import { type MeterLook, meterLook } from './meters.ts'
import { useFindings } from './use-rows.ts'

type Tone = 'critical' | 'warn' | undefined

/** The open findings of each guest, node and storage. Lists, meters and pages all derive their warnings from these. */
export type OwnFindings = {
  guest: (guest: Pick<GuestRow, 'id'>) => readonly FindingRow[]
  node(node: Pick<NodeRow, 'name'>): readonly FindingRow[]
  storage(storage: Pick<StorageRow, 'storage' | 'node' | 'shared'>): readonly FindingRow[]
  /** For every meter: `<Meter {...findings.meter('storage', fraction)} label=… />`. */
  meter: (kind: MeterKind, fraction: number | null) => MeterLook
}

const none: readonly FindingRow[] = []
const noLimits: MeterLimits = {}

export function ownFindings(rows: readonly FindingRow[], now: number, limits: MeterLimits = noLimits): OwnFindings {
  // Consequences of another finding are still problems of their own subject.
  const open = rows.filter((row) => shownState(row, now) === 'open').toSorted(worstFirst)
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
    meter: (kind, fraction) => meterLook(limits, kind, fraction),
  }
}

/** Cached, because every row of a list needs the same result. */
const sorted = new WeakMap<readonly FindingRow[], { minute: number; limits: MeterLimits; findings: OwnFindings }>()

function ownFindingsAt(rows: readonly FindingRow[], minute: number, limits: MeterLimits): OwnFindings {
  const known = sorted.get(rows)
  if (known?.minute === minute && known.limits === limits) return known.findings
  const findings = ownFindings(rows, minute, limits)
  sorted.set(rows, { minute, limits, findings })
  return findings
}

/** A snooze ends on the minute. */
export function useOwnFindings(): OwnFindings {
  const minute = useAsTimeGoes((now) => Math.floor(now / 60) * 60)
  const { data } = useQuery(q('readCluster', { params: { cluster: useClusterId() } }))
  return ownFindingsAt(useFindings().rows, minute, data?.judgement.meters ?? noLimits)
}

/** The colour of the worst finding, or of the worst one of these rules. Notices colour nothing. */
export function toneOf(found: readonly FindingRow[], ...about: readonly string[]): Tone {
  const worst = found.find(({ rule }) => about.length === 0 || about.includes(rule))?.severity
  return worst === 'critical' ? 'critical' : worst === 'warning' ? 'warn' : undefined
}

export const share = (used: number | null, max: number | null): number | null =>
  used === null || max === null || max === 0 ? null : used / max
