import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** A node is online that was left out when SSH access was set up or removed on the others. */
export const sshAccessUnfinished = defineRule({
  id: 'ssh-access-unfinished',
  area: 'steward',
  severity: 'notice',
  causedBy: [],
  needs: ['unfinishedSetup'],
  atOnce: true,
  onlyInTests: 'a simulated world has no SSH access',
  fix: 'finish-ssh-access',
  repairs: [page('open-ssh-access', 'ssh-access')],
  check: ({ unfinishedSetup }) =>
    Object.entries(unfinishedSetup.value.sshNodes)
      .filter(([action, nodes]) => action !== 'outdated' && nodes.length > 0)
      .map(([action, nodes]) => ({
        subject: { kind: 'steward', id: `ssh-access/${action}` },
        params: { nodes: nodes.join(', '), ...(action === 'remove' && { context: action }) },
        evidence: [evidenceFrom(unfinishedSetup, action, nodes.join(', '))],
      })),
})
