import type { SettingChange, VersionKind, VersionSettings } from '@steward/contracts'
import type { FirewallReading } from '@steward/diagnostics'
import type { Act, PveAct } from '@steward/runbooks'
import { optionsOf, toVersionSettings } from '@steward/verdicts/firewall'

/** null during PVE's trial, which may end either way. */
export const firewallVersionOf = ({ config }: FirewallReading, subject: string): Map<string, VersionSettings> | null =>
  Number(optionsOf(config).enable) > 1 ? null : new Map([[subject, toVersionSettings(config)]])

/** The firewall that a call changes, and the key of its version; null for the options, which have one key each. */
export function firewallChangedBy(act: Act): { kind: VersionKind; subject: string; key: string | null } | null {
  if (act.kind !== 'pve' || typeof act.path !== 'string') return null
  const [, node, vmid, section, inPath] =
    /^\/(?:cluster|nodes\/([^/]+)(?:\/(?:qemu|lxc)\/(\d+))?)\/firewall\/(\w+)(?:\/([^/]+))?/.exec(act.path) ?? []
  if (section === undefined) return null
  const name = inPath ?? act.parameters['name'] ?? act.parameters['group']
  const word = { aliases: 'alias', ipset: 'ipset', groups: 'group' }[section]
  return {
    kind: vmid ? 'guest-firewall' : node ? 'node-firewall' : 'firewall',
    subject: vmid ?? node ?? 'cluster.fw',
    key: section === 'options' ? null : word && typeof name === 'string' ? `${word}.${name}` : section,
  }
}

export function explainsFirewallChange(act: PveAct, { key }: SettingChange): boolean {
  const { delete: removed, ...sent } = act.parameters
  const written = firewallChangedBy(act)?.key
  return written === null
    ? key in sent || (typeof removed === 'string' && removed.split(',').includes(key))
    : written === key
}
