import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf } from '../../helpers/cloud-init.ts'
import { agentEnabled } from '../../helpers/guest-config.ts'
import { guestMatch, isLinux } from '../../helpers/inspected-guests.ts'

/** Nothing can be installed in a template, but cloud-init can install the agent in each of its clones. */
export const templateAgentOff = defineRule({
  id: 'template-agent-off',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['guest-agent'],
  needs: ['guests', 'guestConfigs'],
  templates: 'only',
  fix: 'install-agent-in-clones',
  repairs: [plan('set-up-agent', 'guest-cloudinit-custom', ({ vmid }) => ({ vmid, agent: true }))],
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter((item) => isLinux(item) && !agentEnabled(item.config))
      .map((item) => guestMatch(item, ['agent', 'cicustom'])),
})
