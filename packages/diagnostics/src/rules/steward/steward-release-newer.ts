import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * Announces a newer Steward release to users who have enabled the check. It is not a problem, so it sends no
 * notifications.
 */
export const stewardReleaseNewer = defineRule({
  id: 'steward-release-newer',
  area: 'steward',
  severity: 'notice',
  causedBy: [],
  needs: ['newerVersions'],
  atOnce: true,
  onlyInTests: 'nobody asks for releases until it is switched on',
  fix: 'update-steward',
  repairs: { manual: 'Steward does not change its own host' },
  check: ({ newerVersions }) =>
    newerVersions.value.map((version) => ({
      subject: { kind: 'steward', id: 'release' },
      params: { version },
      evidence: [evidenceFrom(newerVersions, 'newest release', version)],
    })),
})
