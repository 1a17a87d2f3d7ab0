import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** A restore test's copy still exists. Other rules and the list of guests do not see it. */
export const restoreTestLeftover = defineRule({
  id: 'restore-test-leftover',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['restoreTests'],
  settings: {},
  // The list of guests shows a copy for a while after its test has removed it.
  confirmSec: 90,
  onlyInTests: 'a simulated world has no restore tests of Steward',
  fix: 'remove-test-copy',
  repairs: [page('show-tests', 'backups/tests')],
  check: ({ restoreTests }) =>
    restoreTests.value.leftovers.map((vmid) => ({
      subject: { kind: 'steward', id: `restore-tests/${vmid}` },
      params: { vmid },
      evidence: [evidenceFrom(restoreTests, 'vmid', vmid)],
    })),
})
