import { fromVersionSettings, parseScope, toVersionSettings } from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block } from '../define-runbook.ts'
import { withEdits } from '../resource/entries.ts'
import { say } from '../say.ts'
import { changedAgainChecks, revertInputShape } from '../shared/revert-input.ts'
import { defineFirewallChange, scopeField } from './define-change.ts'

/** What PVE's API cannot write at each level, although its files may have it. */
const unwritable = {
  datacenter: /^(delete|digest)$/,
  node: /^(delete|digest|node|protection_limit)$|\./,
  guest: /^(delete|digest|node|vmid|ips|ips_queues|layer2_protocols)$|^group\./,
  group: /^/,
}

export const firewallRevert = defineFirewallChange({
  id: 'firewall-put-back',
  input: z.object({
    scope: scopeField('node', 'guest'),
    ...revertInputShape(/^([a-z][a-z\d_]{1,40}|alias\.[A-Za-z][\w-]{1,63}|(ipset|group)\.[a-z][a-z\d_-]{1,63})$/),
  }),
  title: 'firewall.title-put-back',
  change(input, before) {
    const now = toVersionSettings(before)
    const key = Object.keys(input.lines).find((name) => unwritable[parseScope(input.scope).level].test(name))
    if (key !== undefined) return { checks: [block('option', say('firewall.no-such-option', { key }))] }
    const config = fromVersionSettings(withEdits(now, input.lines))
    if (!config || !/^[01]$/.test(input.lines['enable'] ?? '0'))
      return { checks: [block('lines', say('firewall.bad-lines'))] }
    return { config, checks: changedAgainChecks(input, now) }
  },
})
