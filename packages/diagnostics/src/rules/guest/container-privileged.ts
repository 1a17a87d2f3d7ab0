import { form } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { isPveTrue } from '@steward/pve-format'
import { networkCardsOf } from '../../helpers/guest-config.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { scanContainers } from '../../helpers/scan-configs.ts'

/** After a conversion, the original is stopped and cut off. */
const unshifted = scanContainers((config) => {
  const cards = networkCardsOf(config)
  const isCutOff = cards.length > 0 && cards.every(({ options }) => isPveTrue(options['link_down']))
  return isPveTrue(config.values['unprivileged']) ? null : { isCutOff }
})

/** A privileged container has no user ID mapping, so a root process that escapes from it is root on the node. */
export const containerPrivileged = defineRule({
  id: 'container-privileged',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'guestConfigs'],
  fix: 'make-container-unprivileged',
  repairs: [form('make-unprivileged', 'container-unprivileged', { vmid: 'vmid' })],
  learnMore: 'https://pve.proxmox.com/wiki/Unprivileged_LXC_containers',
  check: (facts) =>
    unshifted(facts)
      .filter(({ item, held }) => isRunning(item) || !held.isCutOff)
      .map(({ item }) => guestMatch(item, ['unprivileged'])),
})
