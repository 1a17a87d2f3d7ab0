import type { AclDescription, UserDescription } from './description.ts'

/** The password of every scenario's users. It is public on purpose, because it protects nothing. */
export const demoPassword = 'steward-demo'
export const demoTotpSecret = 'JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP'
export const demoRecoveryCodes = ['c0de-0000-1111-2222', 'c0de-3333-4444-5555', 'c0de-6666-7777-8888']
export const readingToken = { id: 'steward@pve!reading', value: '3b6b5cf2-6a3d-4f0e-9d57-2f8a61d0c4be' }

export const accountNotes: Readonly<Record<string, string>> = {
  'root@pam': 'may do everything',
  'lena@pve': 'looks after all guests, reads everything',
  'mia@pve': 'uses two guests and sees nothing else',
  'otto@pve': 'like lena, with a second factor',
  'nobody@pve': 'has no rights at all',
  'auditor@pve': 'reads everything, changes nothing',
}

const user = (userid: string, more: Partial<UserDescription> = {}): UserDescription => ({
  userid,
  password: demoPassword,
  ...more,
})

export const demoUsers = (poorToken: boolean): UserDescription[] => [
  user('root@pam'),
  user('lena@pve', { comment: 'Lena' }),
  user('mia@pve', { comment: 'Mia' }),
  user('otto@pve', { comment: 'Otto', totpSecret: demoTotpSecret, recoveryCodes: demoRecoveryCodes }),
  user('nobody@pve'),
  user('auditor@pve'),
  {
    userid: 'steward@pve',
    comment: 'reads for the dashboard',
    tokens: [{ tokenid: 'reading', value: readingToken.value, privsep: poorToken }],
  },
]

export function demoAcl(mayUse: readonly number[]): AclDescription[] {
  const admin = (ugid: string): AclDescription[] => [
    { path: '/', ugid, roleid: 'PVEAuditor' },
    // An ACL entry closer to a path replaces the one above, so read permission must be repeated.
    { path: '/vms', ugid, roleid: 'PVEVMAdmin' },
    { path: '/vms', ugid, roleid: 'PVEAuditor' },
  ]
  return [
    ...admin('lena@pve'),
    ...admin('otto@pve'),
    ...mayUse.map((vmid) => ({ path: `/vms/${vmid}`, ugid: 'mia@pve', roleid: 'PVEVMUser' })),
    { path: '/', ugid: 'auditor@pve', roleid: 'PVEAuditor' },
    { path: '/', ugid: 'steward@pve', roleid: 'PVEAuditor' },
  ]
}
