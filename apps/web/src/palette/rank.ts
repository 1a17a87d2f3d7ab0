export type Searchable = {
  key: string
  kind: 'page' | 'node' | 'guest' | 'storage' | 'action' | 'pve'
  name: string
  /** The guest, node or storage that an action or a tab belongs to. */
  subject?: string
  also: readonly string[]
}

const kindBonus = { page: 3, node: 2, guest: 1, storage: 0, action: 4, pve: -5 } as const

/** Splits the query into terms. Chinese needs no space between a verb and a name. */
export const splitSearchTerms = (typed: string): string[] =>
  typed
    .normalize('NFKC')
    .toLowerCase()
    .match(/\p{Script=Han}+|[^\s\p{Script=Han}]+/gu) ?? []

/** How well a text matches a term; 0: not at all. An exact match ranks above a prefix, a word start and a substring. */
function score(text: string, word: string): number {
  const hay = text.toLowerCase()
  if (hay === word) return 100
  if (hay.startsWith(word)) return 80
  const at = hay.indexOf(word)
  if (at < 0) return 0
  return /[\s\-_./]/.test(hay[at - 1] ?? '') ? 60 : 40
}

/**
 * Scores an item against one term. Its id, tags, node and name in the other language count too; a complete match on
 * those counts almost as much as the name.
 */
export function scoreSearchTerm({ name, subject = '', also }: Searchable, word: string): number {
  let best = Math.max(score(name, word), score(subject, word))
  for (const text of also) {
    const points = score(text, word)
    best = Math.max(best, points === 100 ? 90 : points / 2)
  }
  return best
}

/** Chinese has no spaces between words, so a term that matches nothing may be two that do. */
function scoreCompound(item: Searchable, term: string): number {
  if (!/^\p{Script=Han}{4,10}$/u.test(term)) return 0
  const cuts = Array.from({ length: term.length - 3 }, (_, index) => index + 2)
  return Math.max(
    ...cuts.map((cut) => Math.min(scoreSearchTerm(item, term.slice(0, cut)), scoreSearchTerm(item, term.slice(cut)))),
  )
}

/** The best results for all search terms: each must match the name or a secondary field. */
export function rankSearchResults<Item extends Searchable>(items: readonly Item[], typed: string, limit = 12): Item[] {
  const terms = splitSearchTerms(typed)
  if (terms.length === 0) return items.filter(({ kind }) => kind === 'page' || kind === 'node').slice(0, limit)
  const scored = items.flatMap((item) => {
    const points = terms.map((word) => scoreSearchTerm(item, word) || scoreCompound(item, word))
    if (points.includes(0)) return []
    return [
      { item, points: points.reduce((sum, point) => sum + point) + kindBonus[item.kind] - item.name.length / 100 },
    ]
  })
  return scored
    .toSorted((a, b) => b.points - a.points)
    .slice(0, limit)
    .map(({ item }) => item)
}
