import { page } from '@steward/causes/repairs'
import { reachOf } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

const patienceSec = 2 * 86_400

/** Saving a node's settings has failed for two days, although Steward tries every hour. */
export const nodeSettingsNotSaved = defineRule({
  id: 'node-settings-not-saved',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'no change depends on new saved settings' } },
  needs: ['installations', 'nodes'],
  onlyInTests: 'a simulated world has no saved settings',
  fix: 'save-node-settings',
  repairs: [page('show-saved-settings', 'nodes/{{node}}/system')],
  check: ({ installations, nodes }, { passed }) =>
    installations.value.flatMap(({ node, failure }) => {
      const isOnline = nodes.value.some((row) => row.name === node && reachOf(row).isMember)
      if (!failure || !isOnline || !passed(failure.since, patienceSec)) return []
      return {
        subject: nodeSubject(node, 'saved-settings'),
        began: failure.since,
        // The details may name guests and storages that the viewer may not see.
        params: { node, ...(failure.reason !== 'failed' && { context: failure.reason }) },
        evidence: [evidenceFrom(installations, 'error', failure.reason)],
      }
    }),
})
