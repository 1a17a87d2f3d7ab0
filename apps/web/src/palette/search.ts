import { scoreSearchTerm, rankSearchResults, splitSearchTerms } from './rank.ts'
import type { SearchResult, ObjectResult } from './result.ts'

const shownAtMost = 14
const expandedAtMost = 5
/** The minimum score at which a term counts as naming an object: a fragment of its name, or its whole id. */
const namesThing = 40

/** Searches for an action, an object or both, and groups the results by kind, best first. */
export function search(
  typed: string,
  things: readonly ObjectResult[],
  others: readonly SearchResult[],
): SearchResult[] {
  const terms = splitSearchTerms(typed)
  const named = (terms.length > 1 ? things.filter(({ more }) => more) : [])
    .map((thing) => {
      const points = terms.map((word) => scoreSearchTerm({ ...thing, also: thing.also.slice(0, 1) }, word))
      return { thing, points: points.filter((one) => one >= namesThing).reduce((sum, one) => sum + one, 0) }
    })
    .filter(({ points }) => points > 0)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, expandedAtMost)
  const more = named.flatMap(({ thing }) => thing.more?.() ?? [])
  const found = rankSearchResults([...others, ...things, ...more], typed, shownAtMost)
  return [...Map.groupBy(found, ({ kind }) => kind).values()].flat()
}

/** After a verb alone: the guests that it applies to. */
export function searchGuestsFor(verb: string, typed: string, things: readonly ObjectResult[]): SearchResult[] {
  const guests = things.filter(({ kind }) => kind === 'guest')
  const ranked =
    splitSearchTerms(typed).length === 0
      ? guests.toSorted((a, b) => (a.name < b.name ? -1 : 1))
      : rankSearchResults(guests, typed, Infinity)
  const found: SearchResult[] = []
  for (const guest of ranked) {
    const action = guest.more?.().find((result) => result.verb === verb)
    if (action) found.push({ ...guest, target: action.target, off: action.off ?? null })
    if (found.length === 2 * shownAtMost) break
  }
  return found
}
