/** What a change of HA's configuration means for the guests, as the checks and the comparison of its plan. */
import type { ComparisonRow, RunCheck, RunImpact } from '@steward/contracts'
import { listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { namesOf, type HaCluster } from './cluster.ts'
import { eitherOf, forecastFailover, recoveryNodesOf, sayOutcome } from './forecast.ts'
import { activeGuestsOf, settle, type Move } from './placement.ts'

const maxListed = 8

function newMoves(before: HaCluster, after: HaCluster): Move[] {
  const pending = new Map(settle(before).moves.map(({ guest, targets }) => [guest.sid, targets.join()]))
  return settle(after).moves.filter(({ guest, targets }) => pending.get(guest.sid) !== targets.join())
}

export const moveChecks = (moves: readonly Move[], isDisarmed = false): RunCheck[] =>
  listChecks(
    moves.slice(0, maxListed).flatMap(({ guest: { sid, name, kind, obstacles }, targets }) => {
      const obstacle = targets.flatMap((node) => obstacles[node] ?? []).find(({ level }) => level !== 'note')
      const says = say(isDisarmed ? 'ha.moves-later' : `ha.moves-${kind}`, { name, ...eitherOf(targets) })
      return listChecks(warn(`move-${sid}`, says), obstacle && warn(`move-obstacle-${sid}`, obstacle.says))
    }),
    moves.length > maxListed && warn('moves', say('ha.moves-total', { total: moves.length })),
  )

/** The guests in `named`, and all others whose forecast changes. */
function forecastsAround(before: HaCluster, after: HaCluster, named: readonly string[]) {
  const [now, later] = [settle(before).ha, settle(after).ha]
  const guests = Object.values(later.guests).flatMap((guest) => {
    const [from, to] = [forecastFailover(now, guest.sid), forecastFailover(later, guest.sid)]
    const isChanged = from.outcome !== to.outcome || from.nodes.join() !== to.nodes.join()
    return isChanged || named.includes(guest.sid) ? [{ guest, from, to }] : []
  })
  return { now, later, guests }
}

const pinnedGuests = (ha: HaCluster): string[] =>
  ha.nodes.length === 1
    ? []
    : activeGuestsOf(ha).flatMap((guest) => (recoveryNodesOf(ha, guest).length === 0 ? guest.sid : []))

/** `actual` differs from `after` if that treats a stopped guest as started. */
export function previewChecks(before: HaCluster, after: HaCluster, actual = after): RunCheck[] {
  const { now, later, guests } = forecastsAround(before, after, [])
  const wasPinned = new Set(pinnedGuests(now))
  const pinned = pinnedGuests(later).filter((sid) => !wasPinned.has(sid))
  const moves = newMoves(before, actual)
  const invalid = before.rules === after.rules ? [] : Object.keys(after.ruleErrors)
  const recovered = guests
    .filter(
      ({ guest, to }) => to.nodes.length > 0 && after.nodes.some(({ name, online }) => name === guest.node && !online),
    )
    .map(({ guest: { sid, name }, to }) => warn(`recovery-${sid}`, say('ha.recovers', { name, ...eitherOf(to.nodes) })))
  const outcomes = (['stays-off', 'uncertain', 'unknown'] as const).flatMap((outcome) => {
    const sids = guests.flatMap(({ guest, to }) => (to.outcome === outcome ? guest.sid : []))
    return sids.length > 0 ? warn(outcome, say(`ha.would-${outcome}`, { names: namesOf(after, sids) })) : []
  })
  return listChecks(
    outcomes,
    pinned.length > 0 && warn('pinned', say('ha.pinned', { names: namesOf(after, pinned) })),
    recovered,
    invalid.length > 0 && warn('invalid', say('ha.may-apply', { rules: listNames(invalid) })),
    moves.length + recovered.length + invalid.length === 0
      ? ok('moves', say('ha.no-moves'))
      : moveChecks(moves, after.isDisarmed),
  )
}

export const compareFailover = (before: HaCluster, after: HaCluster, named: readonly string[]): ComparisonRow[] =>
  forecastsAround(before, after, named)
    .guests.toSorted((a, b) => Number(a.to.outcome === 'restarts') - Number(b.to.outcome === 'restarts'))
    .slice(0, maxListed)
    .map(({ guest: { name, vmid }, from, to }) => ({
      label: say('ha.if-node-fails', { name, vmid }),
      before: [sayOutcome(from)],
      after: [sayOutcome(to), ...to.reasons],
    }))

/** A container cannot migrate while it runs. */
export function impactOfMoves(before: HaCluster, after: HaCluster): RunImpact {
  const names = newMoves(before, after).flatMap(({ guest }) => (guest.kind === 'lxc' ? guest.name : []))
  if (names.length === 0) return noImpact
  return {
    ...noImpact,
    downtime: 'restart',
    says: say('impact.restarted', { count: names.length, names: names.join(', ') }),
  }
}
