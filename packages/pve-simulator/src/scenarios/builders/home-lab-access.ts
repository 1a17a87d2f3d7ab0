import type { WorldDescription } from '../../world/description.ts'

export const homeLabAccess: NonNullable<WorldDescription['access']> = {
  realms: [{ realm: 'sso', comment: 'Home SSO', clientId: 'pve', usernameClaim: 'preferred_username' }],
  users: [
    { userid: 'lena@sso', comment: 'Lena' },
    { userid: 'tom@pve', comment: 'Tom', groups: ['household'], totpSecret: 'KRSXG5CTMVRXEZLU', totpLocked: true },
    { userid: 'visitor@pve', comment: 'House sitter', groups: ['household'], enable: false },
    {
      userid: 'automation@pve',
      tokens: [{ tokenid: 'ansible', value: '7c1f0e52-94b8-4d36-a0c7-5e2b8f6d1a43', comment: 'Deploys containers' }],
    },
  ],
  roles: { StewardJournal: ['Sys.Syslog'] },
  acl: [
    { path: '/', ugid: 'steward@pve', roleid: 'StewardJournal' },
    { path: '/pool/family', ugid: 'household', roleid: 'PVEVMUser' },
    { path: '/vms', ugid: 'automation@pve', roleid: 'PVEVMAdmin' },
    { path: '/vms/103', ugid: 'automation@pve!ansible', roleid: 'PVEVMAdmin' },
    { path: '/', ugid: 'lena@sso', roleid: 'PVEAuditor' },
    { path: '/vms', ugid: 'lena@sso', roleid: 'PVEVMAdmin' },
    { path: '/vms', ugid: 'lena@sso', roleid: 'PVEAuditor' },
  ],
  pools: [{ poolid: 'family', comment: 'What everybody uses', guests: [104, 105, 107, 108], storages: ['nas'] }],
}
