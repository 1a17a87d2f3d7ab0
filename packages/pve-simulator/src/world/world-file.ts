import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { z } from 'zod'
import { UsageError } from '../usage-error.ts'
import { World, type PveVersion, type WorldDescription } from './description.ts'
import { pveVersions } from './pve-versions.ts'
import {
  errorFromSchemaIssue,
  stripControlCharacters,
  formatWorldFileError,
  findBrokenReferences,
  type WorldFileError,
} from './world-file-errors.ts'

/** A world loaded from a file. It can be chosen by name, like a built-in scenario. */
export interface LoadedWorld {
  readonly name: string
  readonly pve: PveVersion
  readonly description: WorldDescription
}

/**
 * The minor version grows with new fields, which older releases ignore with a warning. The major version grows if old
 * files would be misread.
 */
const format = { name: 'steward-world', major: 1 }

const Envelope = z.strictObject({
  format: z.literal(format.name),
  version: z.string().regex(/^\d+\.\d+$/, 'a version such as "1.0"'),
  pve: z.string().regex(/^\d+\.\d+(?:\.\d+)?$/, 'a version of Proxmox VE such as "9.2"'),
  /** The sections that could not be read when the file was written. For information only. */
  leftOut: z.array(z.strictObject({ part: z.string(), why: z.string() })).exactOptional(),
  world: z.record(z.string(), z.unknown()),
})

/**
 * Reads a world file. `pve` overrides the version in the file, and `taken` lists the scenario names already in use.
 * Throws a UsageError with all errors and their locations.
 */
export function readWorldFile(
  path: string,
  { pve, taken = [], warn }: { pve?: PveVersion | undefined; taken?: readonly string[]; warn: (text: string) => void },
): LoadedWorld {
  // In full, because a long path would lose the name of the file.
  const file = JSON.stringify(path)
  const whole = parse(readText(path), file)
  const onWarning = (problem: WorldFileError) => warn(`${file}: ${formatWorldFileError(problem)}`)
  const envelope = check(Envelope, whole, file, onWarning)
  const [major] = envelope.version.split('.')
  if (Number(major) !== format.major)
    throw new UsageError(
      `${file} has version ${envelope.version} of the format. This Steward reads ${format.major}.x: use ${Number(major) > format.major ? 'a newer' : 'an older'} one.`,
    )
  const description = checkWorld(envelope.world, file, onWarning)
  const played = pve ?? nearest(envelope.pve)
  if (played === undefined)
    throw new UsageError(
      `${file}: pve: ${envelope.pve} cannot be simulated. The simulated versions are ${pveVersions.join(', ')}; choose one with --pve.`,
    )
  if (pve === undefined && !`${envelope.pve}.`.startsWith(`${played}.`))
    onWarning({ path: ['pve'], text: `${envelope.pve} is played as ${played}` })
  return { name: nameOf(path, taken), pve: played, description }
}

/** Validates a world, and throws a UsageError that lists all errors. */
export function checkWorld(
  world: unknown,
  file: string,
  onWarning: (problem: WorldFileError) => void,
): WorldDescription {
  const description = check(World, world, file, onWarning)
  complain(file, findBrokenReferences(description))
  return description
}

function readText(path: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path))
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : ''
    const why =
      { ENOENT: 'is not there', EISDIR: 'is a folder', EACCES: 'may not be read' }[code] ??
      (code === 'ERR_ENCODING_INVALID_ENCODED_DATA' ? 'is no text in UTF-8' : `cannot be read (${code})`)
    throw new UsageError(`${JSON.stringify(path)} ${why}. --world takes a JSON file that Steward has written.`)
  }
}

function parse(text: string, file: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    // The parser's error gives the location by line or content.
    const why = error instanceof Error ? stripControlCharacters(error.message) : ''
    throw new UsageError(`${file} is not valid JSON: ${why}`)
  }
}

/** Unknown fields are ignored with a warning; everything else that does not match the schema is an error. */
function check<Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
  file: string,
  onWarning: (problem: WorldFileError) => void,
): z.infer<Schema> {
  const first = schema.safeParse(value)
  if (first.success) return first.data
  for (const issue of first.error.issues) {
    if (issue.code !== 'unrecognized_keys') continue
    for (const key of issue.keys) {
      onWarning({ path: [...issue.path, key], text: 'is not known to this release and was left out' })
      remove(value, [...issue.path, key])
    }
  }
  const second = schema.safeParse(value)
  if (second.success) return second.data
  throw complaint(
    file,
    second.error.issues.map((issue) => errorFromSchemaIssue(issue, value)),
  )
}

function remove(whole: unknown, path: readonly PropertyKey[]): void {
  let at: unknown = whole
  for (const part of path.slice(0, -1)) at = typeof at === 'object' && at !== null ? Reflect.get(at, part) : undefined
  if (typeof at === 'object' && at !== null) Reflect.deleteProperty(at, path.at(-1) ?? '')
}

function complain(file: string, problems: readonly WorldFileError[]): void {
  if (problems.length > 0) throw complaint(file, problems)
}

const shown = 20

function complaint(file: string, problems: readonly WorldFileError[]): UsageError {
  const more = problems.length - shown
  const lines = problems.slice(0, shown).map((problem) => `  ${formatWorldFileError(problem)}`)
  return new UsageError([`${file} cannot be loaded:`, ...lines, ...(more > 0 ? [`  and ${more} more`] : [])].join('\n'))
}

/** The closest simulated PVE version with the same major release. */
function nearest(version: string): PveVersion | undefined {
  const [major, minor] = version.split('.').map(Number)
  const distance = (text: string) => Math.abs(Number(text.split('.')[1]) - (minor ?? 0))
  return pveVersions
    .filter((candidate) => Number(candidate.split('.')[0]) === major)
    .toSorted((a, b) => distance(a) - distance(b))[0]
}

/** Derives a scenario name from a file's path. It is used in URLs and in the list of scenarios. */
function nameOf(path: string, taken: readonly string[]): string {
  const name = basename(path)
    .replace(/\.json$/i, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '')
    .slice(0, 34)
    .replace(/-$/, '')
  if (name === '') return 'world-file'
  return taken.includes(name) ? `${name}-file` : name
}
