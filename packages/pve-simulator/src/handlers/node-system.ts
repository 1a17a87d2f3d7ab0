import { createHash } from 'node:crypto'
import { isIP } from 'node:net'
import { resolveOwnName } from '../cluster/addresses.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import type { Node } from '../world/node.ts'
import { isSince } from '../world/pve-versions.ts'
import type { World } from '../world/world.ts'

type Row = Record<string, unknown>

const time = async (call: ApiCall): Promise<Row> => {
  await call.world.scheduler.arrived()
  const seconds = call.world.seconds() + (call.node.description.clockAhead ?? 0)
  return { time: seconds, localtime: seconds, timezone: call.node.description.timezone ?? 'Etc/UTC' }
}

export const hostsFileOf = (world: World, node: Node): string =>
  node.hostsFile ??
  node.description.hosts ??
  [
    '127.0.0.1 localhost.localdomain localhost',
    ...(node.member ? world.members() : [node]).map(({ ip, name }) => `${ip} ${name}.home.arpa ${name}`),
    '',
  ].join('\n')

const hosts = (call: ApiCall): Row => {
  const data = hostsFileOf(call.world, call.node)
  return { data, digest: createHash('sha1').update(data).digest('hex') }
}

function writeHosts(call: ApiCall): null {
  const digest = call.text('digest')
  if (digest !== undefined && digest !== hosts(call).digest)
    throw serverError('detected modified configuration - file changed by other user? Try again.')
  checkHostsSyntax(call.needed('data'))
  call.node.hostsFile = call.needed('data')
  if (!call.world.cluster) resolveOwnName(call.node)
  return null
}

/** pve-common: src/PVE/INotify.pm, write_etc_hosts */
function checkHostsSyntax(data: string): void {
  for (const line of data.split('\n').filter((text) => !/^\s*(#|$)/.test(text))) {
    const [address = '', ...names] = line.trimEnd().split(/\s+/)
    if (!isIP(address)) throw badParamsError({ data: `Invalid IP '${address}'` })
    const wrong = names.find((name) => !/^[a-z\d.-]+$/i.test(name))
    if (wrong) throw badParamsError({ data: `Invalid Hostname '${wrong}'` })
  }
}

/** Before 9.3, PVE only returns the first search domain. */
function dnsOf({ world, node }: ApiCall): Record<string, unknown> {
  const dns = { search: 'home.arpa', dns1: '192.168.1.1', ...node.description.dns }
  return isSince('9.3', world) ? dns : { ...dns, search: dns.search.split(' ')[0] }
}

/** Servers that are not sent are dropped, and the others move up. */
function setDns(call: ApiCall): null {
  const servers = new Set(['dns1', 'dns2', 'dns3'].flatMap((key) => call.text(key) ?? []))
  servers.delete('0.0.0.0')
  const dns = {
    search: call.needed('search'),
    ...Object.fromEntries([...servers].map((server, at) => [`dns${at + 1}`, server])),
  }
  call.node.description = { ...call.node.description, dns }
  return null
}

function setTimeZone(call: ApiCall): null {
  const timezone = call.needed('timezone')
  try {
    new Date().toLocaleString('en', { timeZone: timezone })
  } catch {
    throw badParamsError({ timezone: 'No such timezone' })
  }
  call.node.description = { ...call.node.description, timezone }
  return null
}

export const nodeSystemHandlers: Handlers = {
  'GET /nodes/{node}/time': time,
  'GET /nodes/{node}/dns': dnsOf,
  'GET /nodes/{node}/hosts': hosts,
  'POST /nodes/{node}/hosts': writeHosts,
  'PUT /nodes/{node}/dns': setDns,
  'PUT /nodes/{node}/time': setTimeZone,
}
