import { page, removeGuest, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** PVE lists a guest as long as it has its configuration, so one without its disks only looks stopped. */
export const guestDisksLost = defineRule({
  id: 'guest-disks-lost',
  area: 'node',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'changes to the guest are how it gets new disks' } },
  needs: ['installations'],
  atOnce: true,
  onlyInTests: 'it needs a rebuild',
  fix: 'replace-lost-disks',
  repairs: [
    when(({ values }) => values['context'] === 'all', removeGuest),
    page('open-rebuild', 'nodes/{{node}}/rebuild'),
  ],
  check: ({ installations }) =>
    installations.value.flatMap(({ node, lostDisks = [] }) =>
      lostDisks.map(({ vmid, name, volumes, isWhollyLost }) => ({
        subject: { kind: 'guest' as const, id: String(vmid) },
        params: { vmid, name, node, volumes: volumes.join(', '), ...(isWhollyLost && { context: 'all' }) },
        evidence: [evidenceFrom(installations, 'state', 'reinstalled')],
      })),
    ),
  whenAbsent: () => 'repaired',
})
