// PVE leaves settings out of these replies, without an error, if the token may not audit them. They would look removed.
import { PveError } from '@steward/pve-client'
import type { ReadingValues } from '../reading-definitions.ts'
import type { RoundContext } from '../scheduler/round.ts'

async function requireAnyPrivilege(
  { api, signal }: RoundContext,
  path: string,
  privileges: readonly string[],
): Promise<void> {
  const held = (await api.call('accessPermissions', { path }, { signal })).data[path] ?? {}
  if (privileges.some((name) => name in held)) return
  const reason = `Permission check failed (${path}, ${privileges.join('|')})`
  throw new PveError({ kind: 'forbidden', reason, call: 'accessPermissions', path: '/access/permissions' })
}

type Network = ReadingValues['nodeNetwork']
const bridgeZone = '/sdn/zones/localnetwork'

const bridgePaths = (interfaces: Network['interfaces']): string[] =>
  interfaces.flatMap(({ type, iface }) => (type === 'bridge' || type === 'OVSBridge' ? `${bridgeZone}/${iface}` : []))

export async function readNodeNetwork(node: string, context: RoundContext): Promise<Network> {
  const { api, signal, gathered } = context
  const { data: interfaces, changes } = await api.call('nodeNetwork', { node }, { signal })
  const listed = bridgePaths(interfaces)
  const before = bridgePaths(gathered.inputs.nodeNetwork.read.get(node)?.value.interfaces ?? [])
  const missing = listed.length === 0 ? [bridgeZone, ...before] : before.filter((path) => !listed.includes(path))
  for (const path of missing) await requireAnyPrivilege(context, path, ['SDN.Audit', 'SDN.Use'])
  return { interfaces, changes: changes ?? null }
}

export async function readClusterOptions(context: RoundContext): Promise<ReadingValues['clusterOptions']> {
  const { data } = await context.api.call('clusterOptions', {}, { signal: context.signal })
  // Current PVE versions always include `mac_prefix` in an unfiltered reply.
  if (!('mac_prefix' in data)) await requireAnyPrivilege(context, '/', ['Sys.Audit'])
  return data
}
