import type { z } from 'zod'
import type { WorldDescription } from './description.ts'
import { drivesOf } from './guest.ts'

/** An error in a world file and its location, such as `guests[3].node`. */
export interface WorldFileError {
  readonly path: readonly PropertyKey[]
  readonly text: string
}

export const formatWorldFileError = ({ path, text }: WorldFileError): string =>
  path.length === 0 ? text : `${placeOf(path)}: ${text}`

const placeOf = (path: readonly PropertyKey[]): string =>
  path
    .map((part, index) => {
      if (typeof part === 'number') return `[${part}]`
      const name = String(part)
      if (!/^[\w-]+$/.test(name)) return `[${quoted(name)}]`
      return index === 0 ? name : `.${name}`
    })
    .join('')

/** Removes control characters from a file's text before it is printed. */
export const stripControlCharacters = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '?')

export function quoted(value: unknown): string {
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'object' && value !== null) return 'an object'
  const line = stripControlCharacters(JSON.stringify(value) ?? 'nothing')
  return line.length > 80 ? `${line.slice(0, 78)}…"` : line
}

const expectations: Readonly<Record<string, string>> = {
  string: 'text in quotes',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list [ … ]',
  object: 'an object { … }',
  record: 'an object { … }',
}

type Issue = z.core.$ZodIssue

/** Explains a schema's error to the author of the file. */
export function errorFromSchemaIssue(issue: Issue, whole: unknown): WorldFileError {
  const { path } = issue
  const value = valueAt(whole, path)
  if (value === undefined) return { path, text: 'is missing' }
  const wanted = wantedBy(issue)
  return { path, text: wanted === null ? issue.message : `takes ${wanted}, not ${quoted(value)}` }
}

function wantedBy(issue: Issue): string | null {
  switch (issue.code) {
    case 'invalid_type':
      return expectations[issue.expected] ?? issue.expected
    case 'invalid_value':
      return issue.values.map(quoted).join(', ')
    case 'invalid_union':
      return [...new Set(issue.errors.flatMap(([first]) => (first ? (wantedBy(first) ?? []) : [])))].join(' or ')
    case 'invalid_format':
      return issue.message
    case 'too_small':
      return issue.origin === 'array' ? `at least ${issue.minimum}` : `a number from ${issue.minimum} up`
    case 'too_big':
      return `a number up to ${issue.maximum}`
    default:
      return null
  }
}

function valueAt(whole: unknown, path: readonly PropertyKey[]): unknown {
  let at: unknown = whole
  for (const part of path) at = typeof at === 'object' && at !== null ? Reflect.get(at, part) : undefined
  return at
}

/** Finds references to missing objects, and duplicates. */
export function findBrokenReferences(world: WorldDescription): WorldFileError[] {
  const found: WorldFileError[] = []
  const { nodes, guests = [], storages = [], jobs = [], replications = [], tasks = [], life = [] } = world
  const here = new Set<unknown>(nodes.map(({ name }) => name))
  const known = {
    node: new Set<unknown>([...here, ...(world.gone?.nodes ?? [])]),
    guest: new Set<unknown>([...guests.map(({ vmid }) => vmid), ...(world.gone?.guests ?? [])]),
    storage: new Set<unknown>([...storages.map(({ id }) => id), ...(world.gone?.storages ?? [])]),
  }
  const need = (kind: keyof typeof known, name: unknown, ...path: PropertyKey[]) => {
    if (name !== undefined && !known[kind].has(name)) found.push({ path, text: `there is no ${kind} ${quoted(name)}` })
  }
  const each = (kind: keyof typeof known, names: readonly unknown[] = [], ...path: PropertyKey[]) =>
    names.forEach((name, index) => need(kind, name, ...path, index))

  found.push(
    ...twice('nodes', 'name', nodes),
    ...twice('storages', 'id', storages),
    ...twice('guests', 'vmid', guests),
    ...twice('jobs', 'id', jobs),
    ...twice('replications', 'id', replications),
  )
  guests.forEach(({ node, disksOn, config = {} }, index) => {
    if (!here.has(node)) found.push({ path: ['guests', index, 'node'], text: `there is no node ${quoted(node)}` })
    need('node', disksOn, 'guests', index, 'disksOn')
    for (const { key, storage } of drivesOf(config))
      // A path is a host device, whose name may contain a colon.
      if (storage !== undefined && !storage.startsWith('/')) need('storage', storage, 'guests', index, 'config', key)
  })
  storages.forEach((storage, index) => {
    for (const key of ['nodes', 'hangsOn', 'offlineOn'] as const) each('node', storage[key], 'storages', index, key)
    storage.volumes?.forEach(({ node }, at) => need('node', node, 'storages', index, 'volumes', at, 'node'))
    for (const name of Object.keys(storage.usedOn ?? {})) need('node', name, 'storages', index, 'usedOn', name)
  })
  world.ha?.resources?.forEach(({ sid }, index) =>
    need('guest', Number(sid.split(':')[1]), 'ha', 'resources', index, 'sid'),
  )
  world.access?.pools?.forEach((pool, index) => {
    each('guest', pool.guests, 'access', 'pools', index, 'guests')
    each('storage', pool.storages, 'access', 'pools', index, 'storages')
  })
  jobs.forEach(({ storage }, index) => need('storage', storage ?? undefined, 'jobs', index, 'storage'))
  replications.forEach(({ guest, source, target }, index) => {
    need('guest', guest, 'replications', index, 'guest')
    need('node', source, 'replications', index, 'source')
    need('node', target, 'replications', index, 'target')
  })
  tasks.forEach(({ node }, index) => need('node', node, 'tasks', index, 'node'))
  life.forEach(({ node, storage }, index) => {
    need('node', node, 'life', index, 'node')
    need('storage', storage, 'life', index, 'storage')
  })
  world.ceph?.hosts?.forEach(({ node }, index) => need('node', node, 'ceph', 'hosts', index, 'node'))
  world.vnets?.forEach(({ nodes: zone }, index) => each('node', zone, 'vnets', index, 'nodes'))
  world.cut?.forEach((group, index) => each('node', group, 'cut', index))
  return found
}

function twice<Row>(list: string, key: keyof Row & string, rows: readonly Row[]): WorldFileError[] {
  const first = new Map<unknown, number>()
  return rows.flatMap((row, index) => {
    const value = row[key]
    const before = first.get(value)
    if (before === undefined) first.set(value, index)
    return before === undefined
      ? []
      : [{ path: [list, index, key], text: `${quoted(value)} is already that of ${list}[${before}]` }]
  })
}
