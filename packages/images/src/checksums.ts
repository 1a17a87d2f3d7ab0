export type Checksum = { algorithm: 'sha256' | 'sha512'; value: string }

const algorithms: Readonly<Record<number, Checksum['algorithm']>> = { 64: 'sha256', 128: 'sha512' }

const toSum = (value: string): Checksum | null => {
  const algorithm = algorithms[value.length]
  return algorithm === undefined ? null : { algorithm, value: value.toLowerCase() }
}

/** `<hash>  <name>`, `<hash> *<name>`, or with a single space. */
const plain = /^([0-9a-f]{64}|[0-9a-f]{128})\s+\*?(\S.*)$/i
/** `SHA256 (<name>) = <hash>` */
const tagged = /^SHA(?:256|512)\s*\((.+)\)\s*=\s*([0-9a-f]{64}|[0-9a-f]{128})$/i
const bare = /^(?:[0-9a-f]{64}|[0-9a-f]{128})$/i

/**
 * Finds a file's checksum in its vendor's list. Set `own` if the list covers only this file; then a bare hash, or one
 * under the file's original name, also counts. Comments and PGP armour are ignored.
 */
export function findChecksum(list: string, file: string, { own = false } = {}): Checksum | null {
  const lines = list.split(/\r?\n/).map((line) => line.trim())
  const named = lines.flatMap((line) => {
    const [, hash, name] = plain.exec(line) ?? []
    const [, taggedName, taggedHash] = tagged.exec(line) ?? []
    const value = hash ?? taggedHash
    const of = name ?? taggedName
    return value === undefined || of === undefined ? [] : [{ name: of.split('/').at(-1) ?? of, value }]
  })
  const ofFile = named.filter(({ name }) => name === file)
  const others =
    own && ofFile.length === 0 ? [...named.map(({ value }) => value), ...lines.filter((line) => bare.test(line))] : []
  const found = new Set([...ofFile.map(({ value }) => value), ...others].map((value) => value.toLowerCase()))
  // Two different hashes of one algorithm are ambiguous. One of each is not, and the stronger one is taken.
  const byLength = [...found].toSorted((a, b) => b.length - a.length)
  const isAmbiguous = new Set(byLength.map(({ length }) => length)).size < found.size
  return byLength[0] === undefined || isAmbiguous ? null : toSum(byLength[0])
}

/** Parses a checksum that the user entered: a bare hash, or a whole line of a checksum list. */
export function parseChecksum(typed: string): Checksum | null {
  const [hash] = /[0-9a-f]{64,}/i.exec(typed.trim()) ?? []
  return hash === undefined ? null : toSum(hash)
}
