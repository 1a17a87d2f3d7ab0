import type { HarnessCase } from '../harness-rig.ts'

const token = 'automation@pve!ansible'
const permission = '@household /pool/family PVEVMUser'
const password = 'correct horse'

const inHomeLab: Omit<HarnessCase, 'scenario'>[] = [
  { runbook: 'user-create', input: { userid: 'sam@pve', password, groups: ['household'] } },
  { runbook: 'user-edit', input: { userid: 'tom@pve', groups: [], comment: null, expire: 4_000_000_000 } },
  { runbook: 'user-remove', input: { userid: 'automation@pve' } },
  { runbook: 'user-password', input: { userid: 'tom@pve', password } },
  { runbook: 'user-sign-out', input: { userid: 'tom@pve' } },
  { runbook: 'user-unlock', input: { userid: 'tom@pve' } },
  { runbook: 'group-members', input: { groupid: 'household', users: ['tom@pve', 'mia@pve'] } },
  { runbook: 'api-token-create', input: { userid: 'mia@pve', tokenid: 'phone', privsep: false } },
  { runbook: 'api-token-edit', input: { id: token, privsep: false } },
  { runbook: 'api-token-regenerate', input: { id: token }, blockedOnOldest: 'access.cannot-regenerate' },
  { runbook: 'api-token-remove', input: { id: token } },
  { runbook: 'permission-create', input: { holder: 'mia@pve', path: '/pool/family', role: 'NoAccess' } },
  { runbook: 'permission-edit', input: { id: permission, role: 'PVEAuditor' } },
  { runbook: 'permission-remove', input: { id: permission } },
  { runbook: 'pool-members', input: { poolid: 'family', vms: [103, 104, 105, 107, 108], storage: [] } },
  { runbook: 'guest-share', input: { vmid: 103, userid: 'sam@pve', password } },
]

export const accessCases: readonly HarnessCase[] = [
  ...inHomeLab.map((harnessCase) => ({ ...harnessCase, scenario: 'home-lab' })),
  { runbook: 'reading-access', scenario: 'poor-token', input: {} },
]
