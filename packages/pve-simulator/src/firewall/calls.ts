import { createHash } from 'node:crypto'
import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { makeFirewallFile, type FirewallEntry, type FirewallFile } from './file.ts'

function fileIn({ world }: ApiCall, scope: string): FirewallFile {
  const file = world.firewalls.get(scope) ?? makeFirewallFile()
  world.firewalls.set(scope, file)
  return file
}

/** The file that a call names. PVE does not check that its guest exists. */
export const fileOf = (call: ApiCall): FirewallFile =>
  fileIn(call, call.vmid ? `guest/${call.vmid}` : call.text('node') ? `node/${call.node.name}` : 'datacenter')

export const visibleFiles = (call: ApiCall): FirewallFile[] => [fileOf(call), fileIn(call, 'datacenter')]

export const digestOf = (rows: readonly object[]): string =>
  createHash('sha1')
    .update(rows.flatMap((row) => Object.entries(row).map(String).toSorted()).join('\n'))
    .digest('hex')

export function withDigest<Row extends object>(rows: readonly Row[]): (Row & { digest: string })[] {
  const digest = digestOf(rows)
  return rows.map((row) => ({ ...row, digest }))
}

export function requireDigest(call: ApiCall, rows: readonly object[]): void {
  if ((call.text('digest') ?? digestOf(rows)) !== digestOf(rows))
    throw serverError('detected modified configuration - file changed by other user? Try again.')
}

export function applyParameters(call: ApiCall, former: FirewallEntry = {}, ...ignored: string[]): FirewallEntry {
  const skipped = new Set([
    'node',
    'vmid',
    'group',
    'pos',
    'moveto',
    'digest',
    'delete',
    'rename',
    ...ignored,
    ...call.list('delete'),
  ])
  return Object.fromEntries(
    Object.entries({ ...former, ...call.params }).flatMap(([key, value]) =>
      skipped.has(key) || value === '' ? [] : [[key, typeof value === 'string' ? value : Number(value)]],
    ),
  )
}

export function namedList(call: ApiCall, section: 'ipset' | 'groups'): FirewallFile['ipset'][string] {
  const name = call.needed(section === 'ipset' ? 'name' : 'group')
  const list = fileOf(call)[section][name]
  if (!list) throw serverError(`no such ${section === 'ipset' ? 'IPSet' : 'security group'} '${name}'`)
  return list
}

export function refuseIf(errors: Record<string, string> | undefined | false): void {
  if (errors) throw badParamsError(errors)
}
