import { canonicalNetwork } from '@steward/pve-format'
import {
  entriesOf,
  evaluateConnection,
  isSwitchOn,
  optionsOf,
  withConfig,
  type FirewallConfig,
} from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import { guest, nic, toggle } from '../form/fields.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { withProperties } from '../guest/config/lines.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { networkAround } from '../shared/firewall/offer-rule.ts'
import { readScopes, type ClusterFirewall } from '../shared/firewall/read-model.ts'
import { readRequiredConnections } from '../shared/firewall/required-connections.ts'
import { defineFirewallChange, scopeField, type Proposal } from './define-change.ts'
import { scopeIn } from './rule-input.ts'
import { applyWrite } from './writes.ts'

/** Adds Steward and the user to the IP set `management`, if the policy would keep them from a node. */
async function withManagementAccess(config: FirewallConfig, known: ClusterFirewall, pve: PveReader): Promise<Proposal> {
  const clients = (await readRequiredConnections(pve, known, 'datacenter')).filter(
    ({ purpose }) => purpose === 'steward' || purpose === 'browser',
  )
  const model = withConfig(
    await readScopes(
      pve,
      known,
      clients.map(({ to }) => to.scope),
    ),
    'datacenter',
    config,
  )
  const missing = clients.flatMap((connection) => {
    const { answer, by, direction } = evaluateConnection(model, connection)
    const cidr = canonicalNetwork(connection.from.address ?? '')
    return cidr && answer === 'no' && by.kind === 'policy' && direction === 'in'
      ? { cidr, comment: connection.purpose === 'steward' ? 'Steward' : pve.user }
      : []
  })
  if (missing.length === 0) return { config }
  const existing = entriesOf(config, 'ipset').find(({ name }) => name === 'management')
  const set = existing ?? { name: 'management' }
  // With an old proxmox-firewall, the new set replaces the local network.
  const local = model.nodes.flatMap(({ address, hasOldNftables = false }) =>
    existing || hasOldNftables === false || address === null ? [] : [networkAround(model, address)],
  )
  missing.push(...local.map((cidr) => ({ cidr, comment: 'Local network' })))
  const writes = [
    { section: 'ipset', from: null, to: set },
    ...missing.toReversed().map((to) => ({ section: 'ipset/management', from: null, to })),
  ]
  const names = [...new Set(missing.map(({ cidr }) => cidr))].join(', ')
  return {
    config: writes.reduce(applyWrite, config),
    checks: [warn('management', say('firewall.adds-management', { names }))],
  }
}

export const firewallSwitch = defineFirewallChange({
  id: 'firewall-switch',
  input: z.object({
    scope: scopeField('node', 'guest'),
    enable: toggle({ label: 'firewall.enabled' }),
    keepAccess: toggle({
      label: 'firewall.keep-access',
      help: 'firewall.keep-access-help',
      shown: (about) => scopeIn(about) === 'datacenter' && about.typed['enable'] === true,
    }).default(false),
  }),
  form: { title: 'firewall.form-switch' },
  title: ({ enable }) => (enable ? 'firewall.title-enable' : 'firewall.title-disable'),
  change({ scope, enable, keepAccess }, before, { model, pve }) {
    if (isSwitchOn(scope, before) === enable) return { config: before }
    const config = { ...before, options: [{ ...optionsOf(before), enable: enable ? '1' : '0' }] }
    return keepAccess && enable && scope === 'datacenter' ? withManagementAccess(config, model, pve) : { config }
  },
})

/** `effects/firewall-card.ts` checks who would be cut off. */
export const firewallCard = defineConfigRunbook({
  id: 'firewall-card',
  privilege: 'VM.Config.Network',
  input: z.object({ vmid: guest(), nic: nic(), enable: toggle({ label: 'firewall.enabled' }) }),
  form: { title: 'firewall.form-card' },
  changes: ['firewall-rule'],
  change({ nic: key, enable }, { next }) {
    const line = next[key]
    return {
      set: line === undefined ? {} : { [key]: withProperties(line, { firewall: enable ? '1' : null }) },
      readings: { hasCard: line !== undefined },
    }
  },
  title: (input) => say(input.enable ? 'firewall.title-card-on' : 'firewall.title-card-off', { nic: input.nic }),
  checks: (input, { hasCard }) =>
    listChecks(
      !hasCard && block('nic', say('hardware.nic-missing', { nic: input.nic })),
      hasCard &&
        warn('switch', say(input.enable ? 'firewall.card-filters' : 'firewall.card-opens', { nic: input.nic })),
    ),
})
