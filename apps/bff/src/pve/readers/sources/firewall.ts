import type { FirewallReading } from '@steward/diagnostics'
import { readPath } from '@steward/pve-client'
import { findFirewallTarget, readFirewallConfig } from '@steward/runbooks'
import { entriesOf, isSwitchOn, parseScope, type FirewallConfig } from '@steward/verdicts/firewall'
import { onLinkSourceOf, resolveHost } from '../../../runtime/local-network.ts'
import { clusterWideKey } from '../reading-store.ts'
import type { PollTarget, RoundContext } from '../scheduler/round.ts'
import { isNodeReadable } from './node-views.ts'

export function firewallReadingOf(scope: string): {
  round: 'firewall' | 'nodeFirewalls' | 'guestFirewalls'
  target: string
} {
  const { level, id } = parseScope(scope)
  return level === 'node' || level === 'guest'
    ? { round: `${level}Firewalls`, target: id }
    : { round: 'firewall', target: clusterWideKey }
}

async function readSections(
  scope: string,
  { api, signal, clusterState }: RoundContext,
  only?: readonly string[],
): Promise<FirewallConfig> {
  const guest = clusterState.guests.get(parseScope(scope).id)
  const target = findFirewallTarget(scope, { nodes: [...clusterState.nodes.values()], guests: guest ? [guest] : [] })
  return target
    ? readFirewallConfig({ get: (path, ...[args]) => readPath(api, path, args, { signal }) }, target, only)
    : {}
}

export const readFirewall = async (scope: string, context: RoundContext): Promise<FirewallReading> => ({
  config: await readSections(scope, context),
})

const isDatacenterOn = ({ gathered }: RoundContext): boolean =>
  isSwitchOn('datacenter', gathered.inputs.firewall.read.get(clusterWideKey)?.value.config ?? null)

/** A rule may be the reason why a page does not answer, so the firewall is read again when that begins. */
export function datacenterFirewallTargets({ clusterState }: RoundContext): PollTarget[] {
  let last = 0
  for (const { pageCheck } of clusterState.guests.values())
    if (pageCheck?.state === 'down' && pageCheck.status === null) last = Math.max(last, pageCheck.since ?? 0)
  return [last === 0 ? { id: clusterWideKey } : { id: clusterWideKey, due: `page ${last}`, hasFault: true }]
}

export const guestFirewallTargets = ({ clusterState }: RoundContext): PollTarget[] =>
  [...clusterState.guests.values()]
    .filter(({ node }) => isNodeReadable(clusterState.nodes.get(node)))
    .map(({ id, pageCheck }) =>
      pageCheck?.state === 'down' && pageCheck.status === null
        ? { id, due: `page ${pageCheck.since}`, hasFault: true }
        : { id },
    )

const withoutRules: FirewallReading = { config: { rules: [] }, isPartial: true }

/** Most guests have no firewall, which takes one or two calls to see instead of four. */
export async function readGuestFirewall(vmid: string, context: RoundContext): Promise<FirewallReading> {
  const scope = `guest/${vmid}`
  const { trackedFirewalls } = context.gathered
  const { webPage, pageCheck } = context.clusterState.guests.get(vmid) ?? {}
  if (!trackedFirewalls.has(scope) && pageCheck?.state !== 'down') {
    const first = await readSections(scope, context, isDatacenterOn(context) ? ['rules', 'options'] : ['rules'])
    if (entriesOf(first, 'rules').length === 0 && !isSwitchOn(scope, first)) return withoutRules
    trackedFirewalls.add(scope)
  }
  const config = await readSections(scope, context)
  const url = isSwitchOn(scope, config) ? URL.parse(webPage ?? '') : null
  const address = url && (await resolveHost(url.hostname))
  if (!webPage || !url || !address) return { config }
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80))
  return { config, page: { url: webPage, address, port, source: onLinkSourceOf(address) } }
}
