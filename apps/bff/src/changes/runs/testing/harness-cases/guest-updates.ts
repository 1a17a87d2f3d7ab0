import type { HarnessCase } from '../harness-rig.ts'

const label = '20261227-043000'
const description = 'Taken by Steward before an update. Edit this text to keep the snapshot.'

export const guestUpdateCases: readonly HarnessCase[] = [
  { runbook: 'guest-update-check', scenario: 'home-lab', input: { vmids: [105] } },
  { runbook: 'guest-update', scenario: 'home-lab', input: { vmid: 105 } },
  {
    runbook: 'guest-snapshot-keep',
    scenario: 'healthy',
    input: { vmid: 101, name: `pre-update-${label}` },
    prepare: [{ type: 'snapshot-add', vmid: 101, name: `pre-update-${label}`, description }],
  },
  {
    runbook: 'guest-update-clean-up',
    scenario: 'healthy',
    input: { vmid: 101, label },
    prepare: [{ type: 'snapshot-add', vmid: 101, name: `pre-update-${label}`, description }],
  },
]
