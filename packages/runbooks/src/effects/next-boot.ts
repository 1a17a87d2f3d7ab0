import { parseNetworkDiff } from '@steward/pve-format'
import { warn } from '../define-runbook.ts'
import { nullIfUnreadable } from '../engine/ports.ts'
import { pendingAddressChecks } from '../network/corosync-addresses.ts'
import { readNetwork } from '../network/readings.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { overridableBlock, type SafetyCheck } from './result.ts'

/** Checks the settings that do no harm while a node runs, but may keep it from coming back. */
export async function checkNextBoot(node: string, pve: PveReader): Promise<SafetyCheck[]> {
  const results = await Promise.all(
    [checkPendingNetwork, checkHostsFile].map((check) => check(node, pve).catch(nullIfUnreadable)),
  )
  const checks = results.flatMap((result) => result ?? [])
  return results.includes(null)
    ? [...checks, { ...warn('boot', say('safety.boot-unknown', { node })), unchecked: true }]
    : checks
}

/** A boot applies pending changes, without a rollback (pve-manager: services/pvenetcommit.service). */
async function checkPendingNetwork(node: string, pve: PveReader): Promise<SafetyCheck[]> {
  const network = await readNetwork(node, pve)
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
async function checkHostsFile(node: string, pve: PveReader): Promise<SafetyCheck[]> {
  const { text } = await pve.node.hosts(node)
  const resolves = text
    .toLowerCase()
    .split('\n')
    .some((line) => {
      const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
      return names.includes(node.toLowerCase()) && !address.startsWith('127.') && address !== '::1'
    })
  return resolves ? [] : [warn('boot-hosts', say('safety.boot-hosts', { node }))]
}
