import { normalizeAddress, parseNetworkDiff, addressesInHostsFile } from '@steward/pve-format'
import { warn } from '../define-runbook.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { addressOf, pendingAddressChecks } from '../shared/node/corosync-addresses.ts'
import { readNetwork, type NetworkReadings } from '../shared/node/network.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { overridableBlock, type SafetyCheck } from './result.ts'

/** Checks the settings that do no harm while a node runs, but may keep it from coming back. */
export async function checkNextBoot(node: string, pve: PveReader): Promise<SafetyCheck[]> {
  const [network, hosts] = await Promise.all([
    readNetwork(node, pve).catch(nullIfUnreadable),
    pve.get('/nodes/{node}/hosts', { node }).catch(nullIfUnreadable),
  ])
  const results = [network && checkPendingNetwork(node, network), hosts && checkHostsFile(node, hosts.data, network)]
  const checks = results.flatMap((result) => result ?? [])
  return results.includes(null)
    ? [...checks, { ...warn('boot', say('safety.boot-unknown', { node })), unchecked: true }]
    : checks
}

/** A boot applies pending changes, without a rollback (pve-manager: services/pvenetcommit.service). */
function checkPendingNetwork(node: string, network: NetworkReadings): SafetyCheck[] {
  if (network.changes === null) return []
  if (pendingAddressChecks(node, network).some(({ level }) => level === 'block'))
    return [
      {
        ...overridableBlock('boot-network', node, say('safety.boot-loses-address', { node }), []),
        instead: { runbook: 'network-discard', input: { node } },
      },
    ]
  const names = parseNetworkDiff(network.changes)
    .flatMap(({ name }) => name ?? [])
    .join(', ')
  return [warn('boot-network', say('safety.boot-applies-network', { node, names: names || '/etc/network/interfaces' }))]
}

/** pmxcfs exits unless the node's name resolves to a non-loopback address (pve-cluster: src/pmxcfs/pmxcfs.c). */
function checkHostsFile(node: string, text: string, network: NetworkReadings | null): SafetyCheck[] {
  const addresses = addressesInHostsFile(text, node)
  if (addresses.length === 0) return [warn('boot-hosts', say('safety.boot-hosts', { node }))]
  return network && addresses.every((address) => isForeignToMember(address, network))
    ? [warn('boot-hosts', say('safety.boot-hosts-foreign', { node, address: addresses.join(', ') }))]
    : []
}

/** Other members call a node at the address that its name has. A single node has no such callers. */
function isForeignToMember(address: string, { interfaces, corosync }: NetworkReadings): boolean {
  if (!corosync?.length || interfaces.some(({ automatic, automatic6 }) => automatic || automatic6)) return false
  const own = interfaces.flatMap(({ settings }) => [addressOf(settings['cidr']), addressOf(settings['cidr6'])])
  return own.length > 0 && ![...own, ...corosync].some((known) => normalizeAddress(known) === normalizeAddress(address))
}
