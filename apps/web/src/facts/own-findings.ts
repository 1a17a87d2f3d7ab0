import type { FindingRow, GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import { useAsTimeGoes } from '../api/index.ts'
import { shownState, worstFirst } from './finding-words.ts'
import { useFindings } from './use-facts.ts'

type Tone = 'critical' | 'warn' | undefined

/** The open findings of each guest, node and storage: the only judgement that lists, meters and pages draw. */
export type OwnFindings = {
  guest(guest: Pick<GuestRow, 'id'>): readonly FindingRow[]
  node(node: Pick<NodeRow, 'name'>): readonly FindingRow[]
  storage(storage: Pick<StorageRow, 'storage' | 'node' | 'shared'>): readonly FindingRow[]
}

const none: readonly FindingRow[] = []

export function ownFindings(rows: readonly FindingRow[], now: number): OwnFindings {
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
  }
}

/** Every row of a list asks, so all share one result. */
const sorted = new WeakMap<readonly FindingRow[], { minute: number; findings: OwnFindings }>()

function ownFindingsAt(rows: readonly FindingRow[], minute: number): OwnFindings {
  const known = sorted.get(rows)
  if (known?.minute === minute) return known.findings
  const findings = ownFindings(rows, minute)
  sorted.set(rows, { minute, findings })
  return findings
}

/** A snooze ends on the minute. */
export function useOwnFindings(): OwnFindings {
  const minute = useAsTimeGoes((now) => Math.floor(now / 60) * 60)
  return ownFindingsAt(useFindings().rows, minute)
}

/** How a figure is drawn: as grave as the worst finding about it. Notices colour nothing. */
export function toneOf(found: readonly FindingRow[], ...about: readonly string[]): Tone {
  const worst = found.find(({ rule }) => about.length === 0 || about.includes(rule))?.severity
  return worst === 'critical' ? 'critical' : worst === 'warning' ? 'warn' : undefined
}

/** The rules that speak of a storage's fill. */
export const aboutFill = ['storage-filling', 'thin-pool-data-filling', 'storage-full-soon'] as const
/** Where meters of storages and system disks have their mark. It only shows where "nearly full" begins to hurt. */
export const fullMark = 0.9

export const share = (used: number | null, max: number | null): number | null =>
  used === null || max === null || max === 0 ? null : used / max
