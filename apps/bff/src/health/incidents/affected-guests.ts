import type { GuestRow, Incident, IncidentGuest } from '@steward/contracts'
import { guestVerdict, hasIncidentEnded, isAwaited, nodeVerdict } from '@steward/verdicts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { IncidentFacts } from './facts.ts'
import { explainedBootOf, idsOf, isRepairedMinorFault, objectOf } from './problem-roles.ts'

/** Start times are derived from uptimes, which are read some seconds apart. */
const sameStartSec = 30
/** A guest that fails again sooner than this was of no use in between, so its downtime goes on. */
const workedSec = 60

const affected = ({ vmid, id, name, node }: GuestRow, since: number, startedAt: number | null): IncidentGuest => ({
  vmid,
  name: name ?? id,
  node,
  state: 'unknown',
  since,
  until: null,
  startedAt,
  movedTo: null,
  isMovedByHa: false,
})

/** The guests that ran on the nodes that are missing or have rebooted. */
function guestsOfNodes({ failures, problems, startedAt, guests }: Incident, facts: IncidentFacts): IncidentGuest[] {
  const { nodes, quorum, isReadable, snapshotOf } = facts
  const isBlind = !isReadable && problems.some(({ rule, endedAt }) => rule === 'blind-away' && endedAt === null)
  const listed = new Set(guests.map(({ vmid }) => vmid))
  return idsOf('node', failures).flatMap((name) => {
    const node = nodes.get(name)
    if (isBlind) return (snapshotOf(name)?.guests ?? []).map((guest) => affected(guest, startedAt, guest.startedAt))
    if (node && nodeVerdict(node).state === 'down')
      return (snapshotOf(name)?.guests ?? []).flatMap((before) => {
        const row = facts.guests.get(before.id)
        const isMissed = row?.node === name && !['works', 'off'].includes(guestVerdict(row, quorum).state)
        return isMissed
          ? affected(
              before,
              Math.max(startedAt, node.downSince ?? 0, snapshotOf(name)?.cutOffAt ?? 0),
              before.startedAt,
            )
          : []
      })
    // A node that reboots quickly, or together with Steward, is never seen offline.
    const event = problems.findLast((problem) => problem.role === 'event' && objectOf(problem) === `node/${name}`)
    const snapshot = event && snapshotOf(name, explainedBootOf(event) ?? 0)
    return (snapshot?.guests ?? []).flatMap((guest) =>
      listed.has(guest.vmid)
        ? []
        : affected(guest, Math.max(startedAt, snapshot?.cutOffAt ?? snapshot?.at ?? 0), guest.startedAt),
    )
  })
}

/** The guests that run when the shutdown for a power cut begins. */
function guestsOfShutdown({ problems }: Incident, { guests, now }: IncidentFacts): IncidentGuest[] {
  if (!problems.some((problem) => problem.endedAt === null && objectOf(problem) === 'ups/shutdown')) return []
  return [...guests.values()].flatMap((row) =>
    row.state === 'running' ? { ...affected(row, now, row.startedAt), state: 'down' } : [],
  )
}

/** The guests that have a problem in the incident, or run on one of its storages. */
function guestsWithSymptoms({ failures, problems, startedAt }: Incident, facts: IncidentFacts): IncidentGuest[] {
  const open = problems.filter(({ endedAt }) => endedAt === null).map(objectOf)
  const storages = [...failures, ...open].filter((object) => object.startsWith('storage/'))
  const onStorages =
    storages.length === 0
      ? []
      : [...facts.guests.values()].filter(
          ({ id, obstacle, state }) =>
            obstacle === 'storage-unusable' &&
            state !== 'stopped' &&
            facts.failedUpstreamOf(`guest/${id}`).some((object) => storages.includes(object)),
        )
  return [...idsOf('guest', open).flatMap((id) => facts.guests.get(id) ?? []), ...onStorages]
    .filter((row) => guestVerdict(row, facts.quorum).state === 'down')
    .map((row) => affected(row, row.downSince ?? startedAt, null))
}

function advance(guest: IncidentGuest, { guests, quorum, isReadable, isShutDown, now }: IncidentFacts): IncidentGuest {
  if (!isAwaited(guest) || !isReadable) return guest
  const row = guests.get(String(guest.vmid))
  // During a shutdown of everything, a guest that still runs is about to stop, and a stopped one is not meant to stay off.
  if (isShutDown && (row?.startedAt ?? 0) <= guest.since) return guest
  if (!row) return { ...guest, state: 'removed', until: now }
  const { state } = guestVerdict(row, quorum)
  // That a guest does not start at boot is no reason for it to be off, if it ran before.
  if (state === 'off' && row.offOnPurpose !== 'not-started-at-boot') return { ...guest, state: 'off', until: now }
  if (state !== 'works') {
    const next = guest.state === 'down' || row.state === 'stopped' || state === 'down' ? 'down' : 'unknown'
    return next === guest.state ? guest : { ...guest, state: next }
  }
  const [startedAt, isMoved] = [row.startedAt ?? now, row.node !== guest.node]
  if (!isMoved && guest.startedAt !== null && Math.abs(startedAt - guest.startedAt) <= sameStartSec)
    return { ...guest, state: 'kept-running', until: now }
  // Steward may have been off as well, so it has not seen the guest return.
  const times = [startedAt, row.pageCheck?.since ?? 0].filter((at) => at > guest.since)
  return {
    ...guest,
    state: 'back',
    until: times.length > 0 ? Math.min(now, Math.max(...times)) : now,
    movedTo: isMoved ? row.node : null,
    isMovedByHa: isMoved && row.ha === 'started',
  }
}

/** Adds the guests that an incident affects now, and follows each until it works again. */
export function advanceGuests(incident: Incident, facts: IncidentFacts): IncidentGuest[] {
  const all = new Map(incident.guests.map((guest) => [guest.vmid, guest]))
  const found =
    incident.state === 'active' && !isRepairedMinorFault(incident)
      ? [guestsOfShutdown, guestsOfNodes, guestsWithSymptoms].flatMap((find) => find(incident, facts))
      : []
  for (const guest of found) {
    const known = all.get(guest.vmid)
    if (known && isAwaited(known)) continue
    const isRelapse = known?.state === 'back' && guest.since - (known.until ?? 0) < workedSec
    all.set(guest.vmid, isRelapse ? { ...guest, since: known.since, startedAt: null } : guest)
  }
  const next = [...all.values()].map((guest) => advance(guest, facts))
  const isSame =
    next.length === incident.guests.length && next.every((guest, index) => guest === incident.guests[index])
  return isSame ? incident.guests : next
}

/** By VMID, since when the guests of open incidents have been down. */
export const guestsDownIn = memoizeByObject(
  (incidents: readonly Incident[]): ReadonlyMap<string, number> =>
    new Map(
      incidents
        .flatMap((incident) => (hasIncidentEnded(incident) ? [] : incident.guests))
        .flatMap(({ vmid, state, since }) => (state === 'down' ? [[String(vmid), since] as const] : [])),
    ),
)
