import type { GuestWithoutMetrics } from '@steward/contracts'
import type { ObservedSince, QemuPackage } from '@steward/diagnostics'
import type { ClusterState } from '@steward/cluster-state'
import type { DiskHistory } from '@steward/verdicts/disks'
import type { InitialScan } from './initial-scan.ts'
import { trackIsolations, type Isolation, type IsolationFacts } from './isolations.ts'
import { noAbsences, trackNodeAbsences, type NodeAbsences } from './node-absences.ts'

const storageStepSec = 3600
const storageKeptSec = 21 * 86_400

export const emptyObservations: ObservedSince = {
  lockSince: new Map(),
  stateSince: new Map(),
  wentOff: new Set(),
  storageUsed: new Map(),
}

type Guests = Pick<ObservedSince, 'lockSince' | 'stateSince' | 'wentOff'>
type Seen = Pick<ClusterState, 'nodes' | 'storages' | 'quorum'> &
  Partial<Pick<IsolationFacts, 'armed' | 'change'>> & { guests: ReadonlyMap<string, GuestWithoutMetrics> }

/**
 * Tracks how long locks, states and absences have lasted, and how fast storages fill up, which PVE does not report.
 * Pure; returns the same object if nothing has changed. `guestsBefore` is the previously observed list.
 */
export function updateObservations(
  before: ObservedSince,
  seen: Seen,
  now: number,
  guestsBefore?: Seen['guests'],
): ObservedSince {
  const next: ObservedSince = {
    ...before,
    ...(seen.guests !== guestsBefore && observeGuests(before, seen.guests, now, guestsBefore)),
    isolations: trackIsolations(before.isolations ?? new Map(), { armed: [], change: null, ...seen }, now),
    nodeAbsences: trackNodeAbsences(before.nodeAbsences ?? noAbsences, seen.nodes, now),
    silentSince: since(before.silentSince ?? noTimes, silentNodes(seen), now),
    storageUsed: usage(before.storageUsed, seen, now),
  }
  const isSame =
    seen.guests === guestsBefore &&
    next.isolations === before.isolations &&
    next.nodeAbsences === before.nodeAbsences &&
    next.silentSince === before.silentSince &&
    next.storageUsed === before.storageUsed
  return isSame ? before : next
}

function observeGuests(before: Guests, guests: Seen['guests'], now: number, guestsBefore?: Seen['guests']): Guests {
  const lockSince = new Map<string, number>()
  const stateSince = new Map<string, number>()
  const wentOff = new Set<string>()
  for (const guest of guests.values()) {
    if (guest.lock !== null)
      lockSince.set(`${guest.id}:${guest.lock}`, before.lockSince.get(`${guest.id}:${guest.lock}`) ?? now)
    stateSince.set(`${guest.id}:${guest.state}`, before.stateSince.get(`${guest.id}:${guest.state}`) ?? now)
    const isNew = guestsBefore?.has(guest.id) === false
    const newSince = isNew ? now : before.stateSince.get(`${guest.id}:new`)
    if (newSince !== undefined && guest.state !== 'running') stateSince.set(`${guest.id}:new`, newSince)
    const change = memoryChangeOf(guest, guestsBefore?.get(guest.id))
    const raisedAt = change > 0 ? now : before.stateSince.get(`${guest.id}:memory-raised`)
    if (raisedAt !== undefined && change >= 0) stateSince.set(`${guest.id}:memory-raised`, raisedAt)
    const ranBefore = before.wentOff.has(guest.id) || before.stateSince.has(`${guest.id}:running`)
    if (guest.state === 'stopped' && ranBefore) wentOff.add(guest.id)
  }
  return { lockSince, stateSince, wentOff }
}

const memoryChangeOf = ({ memoryMax }: GuestWithoutMetrics, before: GuestWithoutMetrics | undefined): number =>
  memoryMax && before?.memoryMax ? memoryMax - before.memoryMax : 0

const silentNodes = ({ quorum }: Seen) =>
  quorum.views.filter(({ notAsked }) => notAsked === 'silent').map(({ node }) => node)

type Times = ReadonlyMap<string, number>
const noTimes: Times = new Map()

/** When each of the named states began, keeping the times of those already known. */
function since(before: Times, names: readonly string[], now: number): Times {
  const isSame = before.size === names.length && names.every((name) => before.has(name))
  return isSame ? before : new Map(names.map((name) => [name, before.get(name) ?? now]))
}

function usage(before: ObservedSince['storageUsed'], { storages }: Seen, now: number): ObservedSince['storageUsed'] {
  const points = new Map<string, { at: number; used: number }>()
  for (const storage of storages.values()) {
    const key = storage.shared ? storage.storage : storage.id
    const lastAt = points.get(key)?.at ?? before.get(key)?.at(-1)?.at ?? 0
    if (storage.used !== null && now - lastAt >= storageStepSec) points.set(key, { at: now, used: storage.used })
  }
  if (points.size === 0) return before
  const next = new Map(before)
  for (const [key, point] of points)
    next.set(key, [...(before.get(key) ?? []).filter(({ at }) => now - at < storageKeptSec), point])
  return next
}

/** Serialises the observations. `checkedAt`: when everything was last checked (Unix seconds); null: never. */
export const serializeObservations = (
  observed: ObservedSince,
  checkedAt: number | null,
  initialScan: InitialScan | null,
) =>
  JSON.stringify({
    lookedAt: checkedAt,
    firstLook: initialScan,
    lockSince: [...observed.lockSince],
    isolations: [...(observed.isolations ?? [])],
    nodeAbsences: observed.nodeAbsences,
    stateSince: [...observed.stateSince],
    disks: [...(observed.disks ?? [])],
    unscrubbedSince: [...(observed.unscrubbedSince ?? [])],
    qemuPackages: [...(observed.qemuPackages ?? [])],
    agentAnsweredAt: [...(observed.agentAnsweredAt ?? [])],
    storageUsed: [...observed.storageUsed],
  })

export function parseLastCheckedAt(text: string | null): number | null {
  const parsed: { lookedAt?: number | null } = text === null ? {} : JSON.parse(text)
  return parsed.lookedAt ?? null
}

export function parseObservations(text: string | null): ObservedSince {
  if (text === null) return emptyObservations
  const parsed: {
    lockSince: [string, number][]
    isolations?: [string, Isolation][]
    nodeAbsences?: NodeAbsences
    stateSince: [string, number][]
    disks?: [string, DiskHistory][]
    unscrubbedSince?: [string, number][]
    qemuPackages?: [string, QemuPackage][]
    agentAnsweredAt?: [string, number][]
    storageUsed: [string, { at: number; used: number }[]][]
  } = JSON.parse(text)
  return {
    lockSince: new Map(parsed.lockSince),
    isolations: new Map(parsed.isolations),
    nodeAbsences: parsed.nodeAbsences ?? noAbsences,
    // A guest that was running may have ended in any way while Steward was off.
    stateSince: new Map(parsed.stateSince.filter(([key]) => !key.endsWith(':running'))),
    wentOff: new Set(),
    disks: new Map(parsed.disks),
    unscrubbedSince: new Map(parsed.unscrubbedSince),
    qemuPackages: new Map(parsed.qemuPackages),
    agentAnsweredAt: new Map(parsed.agentAnsweredAt),
    storageUsed: new Map(parsed.storageUsed),
  }
}
