import type { PveWrite } from '../../pve-write.ts'
import { changesGuest, needsCluster, needsNode, withoutEffects, type Entry } from './entry.ts'

const reason = 'the lockout checks need all steps of the change'
const datacenter = withoutEffects(reason, needsCluster).outdates('firewall')
const node = withoutEffects(reason, needsNode).outdates('nodeFirewalls')
const guest = withoutEffects(reason, changesGuest).outdates('guestFirewalls')

export const firewallCalls = {
  'POST /cluster/firewall/aliases': datacenter,
  'DELETE /cluster/firewall/aliases/{name}': datacenter,
  'PUT /cluster/firewall/aliases/{name}': datacenter,
  'POST /cluster/firewall/groups': datacenter,
  'DELETE /cluster/firewall/groups/{group}': datacenter,
  'POST /cluster/firewall/groups/{group}': datacenter,
  'DELETE /cluster/firewall/groups/{group}/{pos}': datacenter,
  'PUT /cluster/firewall/groups/{group}/{pos}': datacenter,
  'POST /cluster/firewall/ipset': datacenter,
  'DELETE /cluster/firewall/ipset/{name}': datacenter,
  'POST /cluster/firewall/ipset/{name}': datacenter,
  'DELETE /cluster/firewall/ipset/{name}/{cidr}': datacenter,
  'PUT /cluster/firewall/ipset/{name}/{cidr}': datacenter,
  'PUT /cluster/firewall/options': datacenter,
  'POST /cluster/firewall/rules': datacenter,
  'DELETE /cluster/firewall/rules/{pos}': datacenter,
  'PUT /cluster/firewall/rules/{pos}': datacenter,
  'PUT /nodes/{node}/firewall/options': node,
  'POST /nodes/{node}/firewall/rules': node,
  'DELETE /nodes/{node}/firewall/rules/{pos}': node,
  'PUT /nodes/{node}/firewall/rules/{pos}': node,
  'POST /nodes/{node}/{kind}/{vmid}/firewall/aliases': guest,
  'DELETE /nodes/{node}/{kind}/{vmid}/firewall/aliases/{name}': guest,
  'PUT /nodes/{node}/{kind}/{vmid}/firewall/aliases/{name}': guest,
  'POST /nodes/{node}/{kind}/{vmid}/firewall/ipset': guest,
  'DELETE /nodes/{node}/{kind}/{vmid}/firewall/ipset/{name}': guest,
  'POST /nodes/{node}/{kind}/{vmid}/firewall/ipset/{name}': guest,
  'DELETE /nodes/{node}/{kind}/{vmid}/firewall/ipset/{name}/{cidr}': guest,
  'PUT /nodes/{node}/{kind}/{vmid}/firewall/ipset/{name}/{cidr}': guest,
  'PUT /nodes/{node}/{kind}/{vmid}/firewall/options': guest,
  'POST /nodes/{node}/{kind}/{vmid}/firewall/rules': guest,
  'DELETE /nodes/{node}/{kind}/{vmid}/firewall/rules/{pos}': guest,
  'PUT /nodes/{node}/{kind}/{vmid}/firewall/rules/{pos}': guest,
} satisfies Partial<Record<PveWrite, Entry>>
