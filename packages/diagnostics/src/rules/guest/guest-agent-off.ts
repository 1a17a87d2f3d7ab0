import { setUpAgent } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { agentEnabled } from '../../helpers/guest-config.ts'
import { guestMatch, isLinux, isRunning, isWindows } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const withoutAgent = scanVms((config) => {
  if (agentEnabled(config) || !(isLinux({ config }) || isWindows({ config }))) return null
  // An agent that is enabled but waiting for the next start is reported as a pending change instead.
  return config.pending.some((row) => row.key === 'agent' && row.pending !== undefined) ? null : true
})

/** Without the agent, PVE can only press the power button, and a backup cannot make the guest flush its data. */
export const guestAgentOff = defineRule({
  id: 'guest-agent-off',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-agent'],
  needs: ['guests', 'guestConfigs'],
  // The problem ends as soon as the guest stops.
  atOnce: true,
  fix: 'install-guest-agent',
  repairs: [setUpAgent],
  learnMore: 'https://pve.proxmox.com/wiki/Qemu-guest-agent',
  check: (facts) =>
    withoutAgent(facts)
      .filter(({ item }) => isRunning(item))
      .map(({ item }) => guestMatch(item, ['agent', 'ostype'])),
})
