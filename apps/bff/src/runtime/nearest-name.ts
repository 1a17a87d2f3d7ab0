import { distance } from 'fastest-levenshtein'

/** Our names for those of PVE and other tools, where the spelling gives no hint. */
const ourNames = new Map(
  Object.entries({
    vmstate: 'memory',
    full: 'copy',
    vmid: 'newid',
    guests: 'vmids',
    size: 'gib',
    encryptionkey: 'key',
    exclude: 'allExcept',
    maxfiles: 'keep-last',
    keepcount: 'keep-last',
    recent: 'keep-daily',
  }),
)

/** A name comes from the client, and may be of any length. */
const normalize = (name: string): string =>
  name
    .slice(0, 60)
    .toLowerCase()
    .replaceAll(/[-_.\s]/g, '')

/** The valid name that was most likely meant; null if there are none. */
export function nearestName(field: string, validNames: readonly string[]): string | null {
  const name = normalize(field)
  const rank = (valid: string): number => {
    const known = normalize(valid)
    const closerFirst = [
      known === name,
      ourNames.get(name) === valid,
      Math.min(name.length, known.length) > 3 && (name.includes(known) || known.includes(name)),
      true,
    ]
    return closerFirst.indexOf(true) * 100 + distance(name, known)
  }
  return validNames.toSorted((a, b) => rank(a) - rank(b))[0] ?? null
}
