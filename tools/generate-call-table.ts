/**
 * Generates the types of reads, and the simulator's call table: the parameters (types, limits, formats), permission rule and routing of every
 * call that Steward could use. The input is PVE's own schema, which is not part of this project: the array in
 * `/usr/share/pve-docs/api-viewer/apidoc.js` on a node, saved as JSON.
 *
 * node tools/generate-call-table.ts SCHEMA.json
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { pveReads, type Read } from './generate/pve-reads.ts'

const root = fileURLToPath(new URL('..', import.meta.url))
const target = `${root}/packages/pve-simulator/src/generated/call-table.ts`

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type Obj = { [key: string]: Json }

/** API areas that the simulator does not implement. Everything else under these roots is included. */
const left = [
  /^\/cluster\/(acme|ceph\/flags|ceph\/metadata|sdn\/|notifications\/(endpoints\/(gotify|sendmail|smtp)|matcher-field)|metrics\/server|jobs\/realm|qemu)/,
  /^\/nodes\/\{node\}\/(ceph|sdn|scan|certificates\/acme|capabilities\/qemu\/migration|execute$)/,
  /^\/nodes\/\{node\}\/(qemu|lxc)\/\{vmid\}\/(mtunnel|remote_migrate|spiceproxy|dbus-vmstate|rrd$|sendkey)/,
  /^\/nodes\/\{node\}\/disks\/(initgpt|directory\/|lvm\/)/,
]
const exceptions = new Set([
  '/cluster/ceph/flags/{flag}',
  '/cluster/sdn/vnets',
  '/cluster/sdn/zones',
  '/nodes/{node}/ceph/cfg/raw',
  '/nodes/{node}/ceph/cmd-safety',
  '/nodes/{node}/ceph/crush',
  '/nodes/{node}/ceph/mds',
  '/nodes/{node}/ceph/mgr',
  '/nodes/{node}/ceph/mon',
  '/nodes/{node}/ceph/osd',
  '/nodes/{node}/ceph/pool',
  '/nodes/{node}/ceph/status',
  '/nodes/{node}/certificates/acme/certificate',
  '/nodes/{node}/scan/cifs',
  '/nodes/{node}/scan/nfs',
  '/nodes/{node}/execute',
])
const kept = (path: string): boolean => exceptions.has(path) || !left.some((pattern) => pattern.test(path))

const isObj = (value: Json | undefined): value is Obj =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const obj = (value: Json | undefined): Obj => (isObj(value) ? value : {})
const list = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : [])

/** Identical parameters are stored once, because a third of the table is `node` and `vmid`. */
const pool: string[] = []
const poolIndex = new Map<string, number>()
function pooled(value: Obj): number {
  const text = JSON.stringify(value)
  const known = poolIndex.get(text)
  if (known !== undefined) return known
  poolIndex.set(text, pool.length)
  return pool.push(text) - 1
}

function param(source: Obj, depth = 0): Obj {
  const result: Obj = { type: source.type ?? 'string' }
  for (const key of [
    'minimum',
    'maximum',
    'minLength',
    'maxLength',
    'pattern',
    'enum',
    'requires',
    'default_key',
    'alias',
  ]) {
    const value = source[key]
    // The schema comes from Perl, where a number may also be a string.
    const counted = ['minimum', 'maximum', 'minLength', 'maxLength', 'default_key'].includes(key)
    if (value !== undefined && value !== null) result[key] = counted ? Number(value) : value
  }
  if (source.optional === 1 || source.optional === '1') result.optional = true
  if (typeof source.format === 'string') result.format = source.format
  if (isObj(source.format) && depth === 0) {
    result.properties = Object.fromEntries(
      Object.entries(source.format).map(([name, sub]) => [name, param(obj(sub), 1)]),
    )
  }
  if (isObj(source.items)) result.items = param(source.items, 1)
  return result
}

/** Since PVE 9, the parameters of some calls depend on the type of their object. The table joins those of all types. */
function propertiesOf(parameters: Obj): Obj {
  const kind = parameters['type-property']
  return Object.assign(
    {},
    parameters.properties,
    ...list(parameters.allOf).map((part) => propertiesOf(obj(part))),
    ofAnyType(list(parameters.oneOf).map((part) => propertiesOf(obj(part)))),
    typeof kind === 'string' ? { [kind]: parameters['type-property-schema'] } : {},
  )
}

/** A parameter that some type does not have cannot be required. */
const ofAnyType = (types: readonly Obj[]): Obj =>
  Object.fromEntries(
    types.flatMap((own) =>
      Object.entries(own).map(([name, source]) => [
        name,
        types.every((other) => name in other) ? source : { ...obj(source), optional: 1 },
      ]),
    ),
  )

const rows: string[] = []
const reads: Read[] = []
function visit(entry: Obj): void {
  const path = typeof entry.path === 'string' ? entry.path : ''
  if (kept(path)) for (const [method, info] of Object.entries(obj(entry.info))) call(method, path, obj(info))
  for (const child of list(entry.children)) visit(obj(child))
}

function call(method: string, path: string, info: Obj): void {
  if (method === 'GET') reads.push({ path, parameters: obj(info.parameters), returns: obj(info.returns) })
  let permissions = obj(info.permissions)
  const row: Obj = {
    params: Object.fromEntries(
      Object.entries(propertiesOf(obj(info.parameters))).map(([name, source]) => [name, pooled(param(obj(source)))]),
    ),
  }
  // Measured on 9.2: every user gets at least the allowed tags, although the schema says otherwise.
  if (path === '/cluster/options' && method === 'GET') permissions = { user: 'all' }
  if (permissions.user !== undefined) row.user = permissions.user
  if (permissions.check !== undefined) row.check = permissions.check
  if (info.protected === 1) row.protected = true
  if (info.proxyto === 'node') row.proxied = true
  if (info.allowtoken === 0) row.ticketOnly = true
  const extra = obj(info.parameters).additionalProperties
  if (extra !== 0 && extra !== undefined) row.open = true
  rows.push(`  ${JSON.stringify(`${method} ${path}`)}: ${JSON.stringify(row)},`)
}

const [schemaFile] = process.argv.slice(2)
if (schemaFile === undefined) {
  console.error('Usage: node tools/generate-call-table.ts SCHEMA.json')
  process.exit(1)
}
const schema: Json = JSON.parse(readFileSync(schemaFile, 'utf8'))
for (const entry of list(schema)) visit(obj(entry))
rows.sort()
writeFileSync(
  target,
  `// Generated by tools/generate-call-table.ts, do not edit.
// Derived from the API schema of Proxmox VE (pve-docs, apidoc.js): names, types, limits and permissions only.
import type { CallTable, ParamSchema } from '../protocol/call-types.ts'

export const params: readonly ParamSchema[] = [
${pool.map((row) => `  ${row},`).join('\n')}
]

export const callTable: CallTable = {
${rows.join('\n')}
}
`,
)
writeFileSync(`${root}/packages/pve-format/src/api/generated/reads.ts`, pveReads(reads))
console.log(`${rows.length} calls, ${pool.length} parameters`)
