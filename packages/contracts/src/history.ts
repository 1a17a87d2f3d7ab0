import type { FindingRow } from './findings.ts'

/** Data that Steward keeps for a year because PVE does not. */
export const historyKinds = ['guest', 'node', 'storage'] as const
export type HistoryKind = (typeof historyKinds)[number]

/**
 * When a state began (Unix seconds). The states are those of the rows; `restarted` separates two periods of running,
 * and `unknown` includes times when Steward could not read.
 */
export type HistoryState = { at: number; state: string; node: string | null }

export type HistorySpan = { from: number; to: number; is: 'up' | 'down' | 'unknown' }

/** Unknown time counts neither as up nor as down. */
export type Availability = {
  spans: HistorySpan[]
  upSec: number
  downSec: number
  unknownSec: number
  stops: number
  /** A paused guest keeps its memory, so it does not count as stopped. */
  pauses: number
}

/** Days until it is full, and the earliest and latest day; `to` is null if it may never happen. */
export type FullForecast = { days: number; from: number; to: number | null }

/** Values at equal intervals; null if there was no reading. */
export type HistorySeries = {
  /** `used`: bytes. `celsius`: a temperature. */
  unit: 'used' | 'celsius'
  /** A mount point, a disk or a sensor, in its own words (untrusted); '' for the object itself. */
  name: string
  from: number
  step: number
  values: (number | null)[]
  max: number | null
  full: FullForecast | null
}

export type HistoryProblem = Pick<FindingRow, 'id' | 'rule' | 'severity' | 'params'> & {
  at: number
  /** null while the problem exists. */
  endedAt: number | null
}

/** The history of the requested days. */
export type ObjectHistory = {
  /** Its last name; untrusted. */
  name: string
  /** When Steward began to observe it. */
  since: number
  /** When its removal was noticed. */
  goneAt: number | null
  availability: Availability
  /** Newest first. */
  states: HistoryState[]
  series: HistorySeries[]
  /** Newest first; null: they might name objects that this person may not see. */
  problems: HistoryProblem[] | null
}

/** The change of one object over some days. */
export type HistoryEvent = {
  kind: HistoryKind
  id: string
  name: string
  at: number
  /**
   * `new` and `gone`; `moved`: to another node; `state`: its state has changed; `restarted`: it is running as before,
   * after a restart; `away`: it has its former state again after another one in between.
   */
  what: 'new' | 'gone' | 'moved' | 'state' | 'restarted' | 'away'
  from: string | null
  to: string | null
  times: number
}

export type Changes = {
  /** Steward has no data from before. */
  since: number
  /** Newest first. */
  changes: HistoryEvent[]
  /** Number of further changes. */
  more: number
  /** Newest first; null: they might name objects that this person may not see. */
  problems: HistoryProblem[] | null
  /** Storages whose usage has changed most, in bytes. */
  storages: { id: string; name: string; before: number; now: number; max: number | null }[]
}
