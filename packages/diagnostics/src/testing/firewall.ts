import { fromVersionSettings } from '@steward/verdicts/firewall'
import type { FirewallReading, RuleInput } from '../engine/rule-input.ts'
import { vmInputs } from './guests.ts'
import { keyedTestReadings, testReading } from './inputs.ts'

type Files = Partial<Record<'datacenter' | 'node' | 'guest', Record<string, string>>> &
  Pick<FirewallReading, 'page'> & { card?: string }

/** The firewalls of the datacenter, alder and VM 100, in the format of their versions. All are on by default. */
export function firewallsOf({ datacenter, node, guest, page, card = 'firewall=1' }: Files): Partial<RuleInput> {
  const read = (settings = {}) => ({ config: fromVersionSettings({ enable: '1', ...settings }) ?? {} })
  return {
    ...vmInputs({ net0: `virtio,${card}` }),
    firewall: testReading(read(datacenter)),
    nodeFirewalls: keyedTestReadings({ alder: read(node) }),
    guestFirewalls: keyedTestReadings({ 100: { ...read(guest), ...(page && { page }) } }),
  }
}
