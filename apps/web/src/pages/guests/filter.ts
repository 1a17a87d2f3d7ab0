import type { GuestRow } from '@steward/contracts'
import { guestCountBucketOf } from '../../cluster/index.ts'

/** The guest filter in the URL: free text, and for each key a comma-separated list of values. */
export type GuestFilter = {
  q?: string
  state?: string
  node?: string
  tag?: string
  pool?: string
  kind?: string
}

export const filterKeys = ['state', 'node', 'tag', 'pool', 'kind'] as const
export type FilterKey = (typeof filterKeys)[number]

export const stateFilters = [
  'problems',
  'running',
  'stopped',
  'off',
  'paused',
  'busy',
  'trouble',
  'unknown',
  'locked',
  'templates',
] as const

export const splitFilterValues = (text: string | undefined): string[] =>
  text === undefined ? [] : text.split(',').filter((value) => value !== '')

// Caches each row's searchable text. Rows keep their identity until they change.
const haystacks = new WeakMap<GuestRow, string>()

function haystackOf(guest: GuestRow): string {
  const held = haystacks.get(guest)
  if (held !== undefined) return held
  const fields = [
    guest.id,
    guest.name,
    guest.node,
    guest.pool,
    guest.lock,
    guest.ha,
    guest.webPage?.split('/')[2] ?? null,
    ...guest.addresses.map(({ text }) => text),
    ...guest.tags,
  ]
  const made = fields
    .filter((field) => field !== null)
    .join('\n')
    .toLowerCase()
  haystacks.set(guest, made)
  return made
}

/** Templates have their own page, but saved addresses may still ask for them here. */
export const asksForTemplates = ({ state, q = '' }: GuestFilter): boolean =>
  splitFilterValues(state).includes('templates') || /(^|\s)state:\S*templates/i.test(q)

/** The views above the list, each with its filter of states. */
export const guestListViews = { all: undefined, problems: 'problems', stopped: 'stopped,off' } as const
export const viewNames = ['all', 'problems', 'stopped'] as const
export const activeViewOf = ({ state }: GuestFilter) => viewNames.find((name) => guestListViews[name] === state)

type Test = (guest: GuestRow) => boolean

/**
 * The guests that match every filter key and contain every search term. A `key:value` term works like a filter key, and
 * a leading `-` negates a term.
 */
export function filterGuests(
  guests: readonly GuestRow[],
  filter: GuestFilter,
  hasProblem: Test = () => false,
): readonly GuestRow[] {
  const terms = (filter.q ?? '').toLowerCase().split(/\s+/)
  const tests = [
    ...filterKeys.flatMap((key) => keyTest(key, splitFilterValues(filter[key]), hasProblem)),
    ...terms.flatMap((word) => wordTest(word, hasProblem)),
  ]
  if (tests.length === 0) return guests
  return guests.filter((guest) => tests.every((test) => test(guest)))
}

function keyTest(key: FilterKey | 'lock', values: readonly string[], hasProblem: Test): Test[] {
  if (values.length === 0) return []
  const requested = new Set(values.map((value) => value.toLowerCase()))
  const wantsProblems = key === 'state' && requested.has('problems')
  return [
    (guest) =>
      (wantsProblems && hasProblem(guest)) || fieldsOf(guest, key).some((value) => requested.has(value.toLowerCase())),
  ]
}

function fieldsOf(guest: GuestRow, key: FilterKey | 'lock'): readonly string[] {
  switch (key) {
    case 'state': {
      const bucket = guestCountBucketOf(guest)
      return guest.lock === null ? [bucket, guest.state] : [bucket, guest.state, 'locked']
    }
    case 'node':
      return [guest.node]
    case 'tag':
      return guest.tags
    case 'pool':
      return guest.pool === null ? [] : [guest.pool]
    case 'kind':
      return guest.kind === 'qemu' ? ['qemu', 'vm'] : ['lxc', 'ct']
    case 'lock':
      return guest.lock === null ? [] : [guest.lock]
  }
}

const isFilterKey = (key: string): key is FilterKey => filterKeys.some((known) => known === key)
const isKey = (key: string): key is FilterKey | 'lock' => key === 'lock' || isFilterKey(key)

function wordTest(word: string, hasProblem: Test): Test[] {
  if (word === '' || word === '-') return []
  if (word.startsWith('-')) {
    const inner = wordTest(word.slice(1), hasProblem)
    return [(guest) => !inner.every((test) => test(guest))]
  }
  const [key, value] = splitOnce(word)
  if (value !== '' && isKey(key)) return keyTest(key, splitFilterValues(value), hasProblem)
  return [(guest) => haystackOf(guest).includes(word)]
}

function splitOnce(word: string): [string, string] {
  const at = word.indexOf(':')
  return at < 0 ? [word, ''] : [word.slice(0, at), word.slice(at + 1)]
}

/** Extracts the completed `key:value` terms that have a filter key from the search text. */
export function extractFilterTokens(text: string): { rest: string; tokens: { key: FilterKey; value: string }[] } {
  const tokens: { key: FilterKey; value: string }[] = []
  const rest = text.split(/\s+/).filter((word) => {
    const [key, value] = splitOnce(word)
    if (value === '' || !isFilterKey(key)) return true
    tokens.push({ key, value })
    return false
  })
  return { rest: rest.join(' '), tokens }
}
