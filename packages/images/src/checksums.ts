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
  const lines = list.split(/[\r\n]+/).map((line) => line.trim())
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

/** The first hash in a text. */
export function parseChecksum(typed: string): Checksum | null {
  const [hash] = /[0-9a-f]{64,}/i.exec(typed.trim()) ?? []
  return hash === undefined ? null : toSum(hash)
}

/** The entries of a list, also after a single-line field has replaced its line breaks. */
const entry = /SHA(?:256|512)\s*\([^)]+\)\s*=\s*[0-9a-f]{64,}|\b[0-9a-f]{64,}\s+\*?\S+\.\w+(?!\S)/gi

/** The checksum that a user has given for a download: a bare hash, or this file's line, alone or in its list. */
export function checksumFor(typed: string, url: string): Checksum | null {
  const entries = typed.match(entry) ?? []
  if (entries.length === 0) return typed.match(/[0-9a-f]{64,}/gi)?.length === 1 ? parseChecksum(typed) : null
  const file =
    url
      .replace(/[?#].*/, '')
      .split('/')
      .at(-1) ?? ''
  return findChecksum(entries.join('\n'), file.replaceAll('%2B', '+'))
}
