import type { RunCheck } from '@steward/contracts'
import { parseNetworkDiff } from '@steward/pve-format'
import { block, warn } from '../../define-runbook.ts'
import type { NetworkNow, PveReader } from '../../pve-reader.ts'
import { ReadRefused } from '../../reader/errors.ts'
import { say } from '../../say.ts'

export const addressOf = (cidr: string | undefined): string => cidr?.split('/')[0] ?? ''
export const isHostName = (host: string): boolean => !/^[\d.]+$|:/.test(host)

/** A node's addresses in corosync.conf; null if the user may not read it. Its own name stands for its main address. */
export async function readCorosyncAddresses(
  node: string,
  main: string | null,
  pve: PveReader,
): Promise<string[] | null> {
  try {
    const member = (await pve.cluster.membership())?.members.find(({ name }) => name === node)
    return Object.values(member?.links ?? {}).map((link) => (link.split('.')[0] === node ? (main ?? link) : link))
  } catch (error) {
    if (error instanceof ReadRefused) return null
    throw error
  }
}

type Edit = { node: string; name: string; had: readonly (string | undefined)[]; to: Readonly<Record<string, string>> }
type Network = NetworkNow & { corosync?: readonly string[] | null }

/** Checks the addresses that an interface loses and no other one has. Without them, corosync leaves the cluster. */
export function corosyncAddressChecks(
  { node, name, had, to }: Edit,
  { interfaces, corosync = [] }: Network,
): RunCheck[] {
  const after = [to, ...interfaces.flatMap((other) => (other.name === name ? [] : [other.settings]))]
  const kept = new Set(after.flatMap(({ cidr, cidr6 }) => [addressOf(cidr), addressOf(cidr6)]))
  return had.map(addressOf).flatMap((address): RunCheck[] => {
    if (address === '' || kept.has(address)) return []
    const id = `corosync-${address}`
    if (corosync === null) return [warn(id, say('address.corosync-unknown', { address }))]
    if (!corosync.includes(address)) return []
    const { cidr, gateway } = to
    const instead = { runbook: 'node-address' as const, input: { node, name, cidr, ...(gateway && { gateway }) } }
    return [
      {
        ...block(id, say('address.corosync', { node, address })),
        ...(cidr !== undefined && !address.includes(':') && { instead }),
      },
    ]
  })
}

/** The same checks for all pending changes of a node. */
export const pendingAddressChecks = (node: string, network: Network): RunCheck[] =>
  parseNetworkDiff(network.changes ?? '').flatMap(({ name, before }) => {
    const had = before.map((line) => /^address\s+(\S+)/.exec(line)?.[1])
    const to = network.interfaces.find((other) => other.name === name)?.settings ?? {}
    return corosyncAddressChecks({ node, name: name ?? '', had, to }, network)
  })
