import type { Situation } from '../../testing/situation.ts'
import { isGroup, isToken } from '../model/config.ts'

const audit = 'Datastore.Audit,Pool.Audit,Sys.Audit,VM.Audit'
const vmAdmin = 'VM.Allocate,VM.Audit,VM.Console,VM.GuestAgent.FileWrite,VM.PowerMgmt'
const all = [...new Set(`${audit},${vmAdmin},Permissions.Modify,Sys.Modify,User.Modify`.split(','))].join()
const usualRoles = {
  Administrator: all,
  Boss: all,
  NoAccess: '',
  PVEAuditor: audit,
  PVEVMAdmin: vmAdmin,
  PVEVMUser: 'VM.Audit,VM.Console,VM.GuestAgent.FileWrite,VM.PowerMgmt',
}
const usualUsers = {
  'root@pam': {},
  'lena@pve': { groups: 'admins', tokens: [{ tokenid: 'full', privsep: 0 }] },
  'mia@pve': { groups: 'family', tokens: [{ tokenid: 'app', privsep: 1 }] },
}

export const withUsers = (changes: Record<string, object>): Situation => ({
  'GET /access/users': Object.keys({ ...usualUsers, ...changes }).map((userid) => ({
    userid,
    ...Reflect.get(usualUsers, userid),
    ...changes[userid],
  })),
})

export const withRoles = (more: Record<string, string>): Situation => ({
  'GET /access/roles': Object.entries({ ...usualRoles, ...more }).map(([roleid, privs]) => ({ roleid, privs })),
})

/** Each entry is `HOLDER PATH ROLE`, followed by ` 0` if it does not propagate. */
export const onlyAcl = (...entries: string[]): Situation => ({
  'GET /access/acl': entries.map((entry) => {
    const [holder = '', path, roleid, propagate = 1] = entry.split(' ')
    const type = isGroup(holder) ? 'group' : isToken(holder) ? 'token' : 'user'
    return { type, ugid: holder.replace(/^@/, ''), path, roleid, propagate: Number(propagate) }
  }),
})
export const withAcl = (...entries: string[]): Situation => onlyAcl('@admins / Boss', ...entries)

export const inPool: Situation = {
  'guest.pool': 'family',
  'GET /pools': [{ poolid: 'family', members: [{ vmid: 101 }] }],
}

/** The acting user, lena, is an administrator through the group admins and its role Boss. */
export const office = (input: Record<string, unknown> = {}): Situation => ({
  input,
  ...withUsers({}),
  ...withRoles({}),
  ...withAcl(),
  'GET /access/groups': [
    { groupid: 'admins', users: 'lena@pve' },
    { groupid: 'family', users: 'mia@pve' },
  ],
  'GET /access/domains': ['pam', 'pve', 'ldap'].map((realm) => ({ realm, type: realm })),
  'GET /pools': [{ poolid: 'family', members: [] }],
  'GET /version': { release: '9.2' },
})
