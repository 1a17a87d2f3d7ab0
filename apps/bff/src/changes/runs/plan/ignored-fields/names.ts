import { distance } from 'fastest-levenshtein'

/** Names by which our inputs, PVE's calls and common tools limit a change, in lower case and without separators. */
const limitNames = {
  guests: 'guests vmids vmid guest vm vms ct cts ctid guestid guestids exclude except allexcept include only filter',
  groups: 'pool pools tag tags id ids names all',
  nodes: 'nodes node nodename host hosts',
  retention:
    'keep keepcount keepdays keephours keeplast keephourly keepdaily keepweekly keepmonthly keepyearly keepall ' +
    'last recent hourly daily weekly monthly yearly retention prune prunebackups maxfiles protected remove olderthan',
  encryption: 'encrypt encrypted encryption encryptionkey masterpubkey',
  time: 'planned schedule time days plan scheduled scheduledat at when from until startat starttime runat notbefore delay window cron dow',
  'dry-run': 'dryrun dry noop simulate preview check checkmode checkonly planonly whatif test',
}
export type Limit = keyof typeof limitNames
const isLimit = (name: string): name is Limit => name in limitNames
const limits = new Map(
  Object.keys(limitNames)
    .filter(isLimit)
    .flatMap((limit) => limitNames[limit].split(' ').map((name) => [name, limit] as const)),
)

/** Our names for PVE's parameters, where the spelling gives no hint. */
const ourNames = new Map(
  Object.entries({
    vmstate: 'memory',
    full: 'copy',
    vmid: 'newid',
    size: 'gib',
    encryptionkey: 'key',
    exclude: 'allExcept',
  }),
)

export const normalize = (name: string): string =>
  name
    .slice(0, 60)
    .toLowerCase()
    .replaceAll(/[-_.\s]/g, '')

const sortLetters = (name: string): string => name.split('').toSorted().join('')

/** One wrong letter in a short name, or a different first one, more likely makes another word than a typo. */
function isTypoOf(name: string, known: string): boolean {
  if (known.length < 4 || name[0] !== known[0]) return false
  const edits = distance(name, known)
  return (edits === 1 && known.length > 4) || (edits === 2 && sortLetters(name) === sortLetters(known))
}

/** The kind of limit that a name resembles. `otherWords` are normalized names that are not taken for typos. */
export function limitNamedBy(field: string, otherWords: ReadonlySet<string>): Limit | null {
  const name = normalize(field)
  const exact = limits.get(name) ?? limits.get(name.replace(/^(?:only|exclude|include|skip)|list$/, ''))
  if (exact || otherWords.has(name)) return exact ?? null
  return [...limits].find(([known]) => isTypoOf(name, known))?.[1] ?? null
}

/** The valid name that was most likely meant; null if there are none. */
export function nearestName(field: string, validNames: readonly string[]): string | null {
  const name = normalize(field)
  const rank = (valid: string): number => {
    const known = normalize(valid)
    const closerFirst = [
      known === name,
      ourNames.get(name) === valid,
      isTypoOf(name, known),
      Math.min(name.length, known.length) > 3 && (name.includes(known) || known.includes(name)),
      limits.has(name) && limits.get(name) === limits.get(known),
      true,
    ]
    return closerFirst.indexOf(true) * 100 + distance(name, known)
  }
  return validNames.toSorted((a, b) => rank(a) - rank(b))[0] ?? null
}
