import type { Judged, Outcome } from '@steward/diagnostics'
import { z } from 'zod'
import { couldNotLook } from './life.ts'

/** The first round of checks of a cluster. Its findings existed before the cluster was connected. */
export type FirstLook = {
  /** When the cluster was read for the first time (Unix seconds). */
  from: number
  /** Rules that have not checked everything yet. */
  open: readonly string[]
}

const Kept = z.object({ firstLook: z.object({ from: z.number(), open: z.array(z.string()) }).nullish() })

/** The state after the first round: everything found from now on is news. */
export const finishedFirstLook: FirstLook = { from: 0, open: [] }

/** Pages show existing problems at once, but the message about them is sent a day later. */
export const settlingSec = 24 * 3600

export const beginLook = (now: number, rules: readonly { id: string }[]): FirstLook => ({
  from: now,
  open: rules.map(({ id }) => id),
})

/** The stored state; null for a cluster that was never read. Earlier releases stored none. */
export function firstLookOf(observed: string | null): FirstLook | null {
  if (observed === null) return null
  const { firstLook = finishedFirstLook } = Kept.parse(JSON.parse(observed))
  return firstLook
}

/**
 * Ends when the overview no longer says "Checking". A rule whose data are read guest by guest over hours ends with the
 * last guest.
 */
export function lookOn(look: FirstLook, outcomes: ReadonlyMap<string, Outcome>, isComplete: boolean): FirstLook {
  if (!isComplete || look.open.length === 0) return look
  const open = look.open.filter((rule) => isUnread(outcomes.get(rule)))
  return open.length === look.open.length ? look : { ...look, open }
}

function isUnread(outcome: Outcome | undefined): boolean {
  if (outcome?.state === 'not-checked') return outcome.missing.reason === 'not-read-yet'
  if (outcome?.state !== 'ok' && outcome?.state !== 'found') return false
  return outcome.unseen.some(({ missing }) => missing.reason === 'not-read-yet')
}

type Found = Pick<Judged, 'rule' | 'began' | 'subject'>

/**
 * When a problem is reported, if it existed before the cluster was connected; null: at once. The problem's own data
 * decide, or else which round found it. `before`: the rule's last result after everything had been checked; a problem
 * on an object that was fine then is news.
 */
export function tellFromOf({ from, open }: FirstLook, found: Found, before: Outcome | null = null): number | null {
  const { rule, began } = found
  const wasWell = before !== null && before.state !== 'off' && !couldNotLook(before, found)
  const isOld = began === undefined ? open.includes(rule) && !wasWell : began <= from
  return isOld ? from + settlingSec : null
}
