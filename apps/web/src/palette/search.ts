import { searchWords } from './messages/index.ts'
import { scoreSearchTerm, rankSearchResults, splitSearchTerms } from './rank.ts'
import type { SearchResult, ObjectResult } from './result.ts'

const maxShown = 14
const maxExpanded = 5
/** The minimum score at which a term counts as naming an object: a fragment of its name, or its whole id. */
const namesThing = 40

const withoutGeneralWords = (typed: string): string =>
  Object.values(searchWords).reduce((rest, { generalWords }) => rest.replace(generalWords, ' '), typed)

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
      return { thing, points: points.filter((point) => point >= namesThing).reduce((sum, point) => sum + point, 0) }
    })
    .filter(({ points }) => points > 0)
    .toSorted((a, b) => b.points - a.points)
    .slice(0, maxExpanded)
  const more = named.flatMap(({ thing }) => thing.more?.() ?? [])
  const found = rankSearchResults([...others, ...things, ...more], typed, maxShown)
  // What belongs to a node or storage, such as uploading an ISO, is also found without its name.
  if (terms.length > 0 && more.length === 0 && found.every(({ key }) => !things.some((thing) => thing.key === key))) {
    const some = (kind: string) => things.filter((thing) => thing.kind === kind).slice(0, 2 * maxExpanded)
    const ofPlaces = [...some('node'), ...some('storage')].flatMap((thing) => thing.more?.() ?? [])
    found.push(...rankSearchResults(ofPlaces, typed, maxShown - found.length))
  }
  if (found.length === 0) {
    const withoutVerb = withoutGeneralWords(typed).trim()
    if (withoutVerb !== '' && withoutVerb !== typed.trim()) return search(withoutVerb, things, others)
  }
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
    if (found.length === 2 * maxShown) break
  }
  return found
}
