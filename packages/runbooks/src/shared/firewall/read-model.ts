import { isVersionAtLeast } from '@steward/pve-format'
import { cardsOf, findGuest, usesNftables, type FirewallModel } from '@steward/verdicts/firewall'
import type { FirewallHosts, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { findFirewallTarget, readFirewallConfig } from './read-config.ts'

export type ClusterFirewall = FirewallHosts & Pick<FirewallModel, 'configs'>

/** Adds these scopes to a model, with the current cards of guests, and with all that their rules depend on. */
export async function readScopes(
  pve: PveReader,
  known: ClusterFirewall,
  scopes: readonly (string | null)[],
): Promise<ClusterFirewall> {
  const wanted = scopes.flatMap((scope) => {
    const guest = findGuest(known, scope)
    return scope === null ? [] : guest ? [scope, `node/${guest.node}`] : [scope]
  })
  const configs = { ...known.configs }
  let { guests } = known
  for (const scope of new Set(['datacenter', ...wanted])) {
    const target = findFirewallTarget(scope, known)
    const isOffline = known.nodes.some(({ name, isOnline }) => name === target?.values['node'] && !isOnline)
    if (!(scope in configs))
      configs[scope] = target && !isOffline ? await readFirewallConfig(pve, target).catch(nullIfUnreadable) : null
    const guest = findGuest(known, scope)
    const values = guest && !isOffline && (await pve.safety.config(guest).catch(nullIfUnreadable))
    if (values) guests = guests.map((other) => (other === guest ? { ...other, cards: cardsOf(values) } : other))
  }
  return { nodes: await readNftablesVersions(pve, known.nodes, [{ configs }]), guests, configs }
}

/** Sets `hasOldNftables` and `skipsBrokenRules` for the nodes that use nftables in one of these states. */
export const readNftablesVersions = (
  pve: PveReader,
  nodes: FirewallHosts['nodes'],
  states: readonly Pick<FirewallModel, 'configs'>[],
): Promise<FirewallHosts['nodes']> =>
  Promise.all(
    nodes.map(async (node) => {
      const isUsed = states.some(({ configs }) => usesNftables(configs[`node/${node.name}`] ?? null))
      if (!isUsed || node.hasOldNftables !== undefined) return node
      const rows = node.isOnline
        ? await pve.get('/nodes/{node}/apt/versions', { node: node.name }).catch(nullIfUnreadable)
        : null
      // `Version` is the newest one that is available.
      const installed = rows?.find(({ Package }) => Package === 'proxmox-firewall')?.OldVersion
      if (typeof installed !== 'string') return { ...node, hasOldNftables: null }
      return {
        ...node,
        hasOldNftables: !isVersionAtLeast(installed, '1.2'),
        skipsBrokenRules: installed.localeCompare('1.2.3', 'en', { numeric: true }) >= 0,
      }
    }),
  )
