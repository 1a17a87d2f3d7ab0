import { someOf, type Area, type AreaContext } from './area.ts'

const actor = 'ada@pve'
const password = 'steward-demo'
const people = [actor, 'ben@pve', 'cy@pve']
const groups = ['chiefs', 'staff']
const tokens = ['ben@pve!app', 'cy@pve!app']
const holders = [...people, ...tokens, ...groups.map((group) => `@${group}`)]
const paths = ['/', '/access', '/vms', '/vms/101', '/pool/team']
const roles = ['NoAccess', 'PVEAuditor', 'PVEVMAdmin', 'Administrator', 'Helper']
const privileges = ['VM.Console', 'VM.PowerMgmt', 'Sys.Audit', 'Permissions.Modify']

async function anyPermission({ pve, draw }: AreaContext): Promise<string> {
  const ids = (await pve.get('/access/acl')).map(
    ({ type, ugid, path, roleid }) => `${type === 'group' ? '@' : ''}${ugid} ${path} ${roleid}`,
  )
  return draw.one(ids.filter((id) => holders.some((holder) => id.startsWith(`${holder} `))).toSorted())
}

/** What the simulator, and not Steward's model, grants each user and token. */
async function readPrivileges({ pve }: AreaContext): Promise<Map<string, string>> {
  const rows = (await pve.get('/access/users', { full: true })).filter(({ userid }) => people.includes(userid))
  const found = new Map<string, string>()
  for (const userid of rows.flatMap((row) => [
    row.userid,
    ...(row.tokens ?? []).map(({ tokenid }) => `${row.userid}!${tokenid}`),
  ]))
    for (const path of ['/', '/vms/101', '/vms/102']) {
      const [granted = {}] = Object.values((await pve.get('/access/permissions', { userid, path })) ?? {})
      const names = Object.keys(granted ?? {}).filter((name) => path === '/' || name.startsWith('VM.'))
      found.set(`${userid} ${path}`, names.toSorted().join())
    }
  return found
}

/** The acting user is an administrator only through a group, so many of the drawn changes would lock them out. */
export const users: Area = {
  extend: (random, draw) => ({
    ...random,
    user: actor,
    world: {
      ...random.world,
      access: {
        groups: { chiefs: '', staff: '' },
        roles: { Helper: ['VM.Audit'] },
        users: [
          { userid: actor, password, groups: ['chiefs'] },
          { userid: 'ben@pve', groups: ['staff'], totpSecret: 'KRSXG5CTMVRXEZLU', totpLocked: true },
        ],
        pools: [{ poolid: 'team', guests: someOf(draw, [101, 102]) }],
        acl: [
          { path: '/', type: 'group', ugid: 'chiefs', roleid: 'Administrator' },
          ...someOf(draw, paths).map((path) => ({ path, type: 'group', ugid: 'staff', roleid: draw.one(roles) })),
        ],
      },
    },
  }),
  inputs: {
    'group-create': () => ({ groupid: 'guests' }),
    'role-create': ({ draw }) => ({ roleid: 'Extra', privs: ['VM.Audit', ...someOf(draw, privileges)] }),
    'pool-create': ({ draw }) => ({ poolid: draw.one(['lab', 'team/lab']) }),
    'user-create': ({ draw }) => ({ userid: 'cy@pve', password, groups: someOf(draw, groups) }),
    'api-token-create': ({ draw }) => ({
      userid: draw.one(people.slice(1)),
      tokenid: 'app',
      privsep: draw.chance(0.5),
    }),
    'permission-create': ({ draw }) => ({
      holder: draw.one(holders),
      path: draw.one(paths),
      role: draw.one(roles),
      propagate: draw.chance(0.7),
    }),
    'guest-share': ({ draw }) => ({
      vmid: draw.one([101, 102]),
      user: draw.one(people),
      level: draw.one(['look', 'use', 'manage']),
    }),
    'group-members': ({ draw }) => ({ groupid: draw.one(groups), users: someOf(draw, people) }),
    'pool-members': ({ draw }) => ({ poolid: 'team', vms: someOf(draw, [101, 102]) }),
    'permission-edit': async (context) => ({
      id: await anyPermission(context),
      role: context.draw.one(roles),
      propagate: context.draw.chance(0.5),
    }),
    'access-put-back': ({ draw }) => ({
      path: draw.one(paths),
      lines: { [draw.one(holders)]: draw.one([...roles, null]) },
    }),
    'role-edit': ({ draw }) => ({ roleid: 'Helper', privs: ['VM.Audit', ...someOf(draw, privileges)] }),
    'group-edit': ({ draw }) => ({ groupid: draw.one(groups), comment: draw.one(['100 %: all', '家人']) }),
    'pool-edit': ({ draw }) => ({ poolid: 'team', comment: draw.one(['100 %: all', '家人']) }),
    'api-token-edit': ({ draw }) => ({
      id: draw.one(tokens),
      privsep: draw.chance(0.5),
      expire: draw.one([null, 4e9]),
    }),
    'api-token-regenerate': ({ draw }) => ({ id: draw.one(tokens) }),
    'user-unlock': ({ draw }) => ({ userid: draw.one(people) }),
    'user-password': ({ draw }) => ({ userid: draw.one(people), password, ownPassword: password }),
    'user-edit': ({ draw }) => ({
      userid: draw.one(people),
      enable: draw.chance(0.6),
      groups: someOf(draw, groups),
      expire: draw.one([null, null, 1000, 4e9]),
    }),
    'permission-remove': async (context) => ({ id: await anyPermission(context) }),
    'api-token-remove': ({ draw }) => ({ id: draw.one(tokens) }),
    'user-remove': ({ draw }) => ({ userid: draw.one(people) }),
    'group-remove': ({ draw }) => ({ groupid: draw.one([...groups, 'guests']) }),
    'role-remove': ({ draw }) => ({ roleid: draw.one(['Helper', 'Extra', 'PVEAuditor']) }),
    'pool-remove': ({ draw }) => ({ poolid: draw.one(['team', 'lab', 'team/lab']) }),
  },
  async watch(context, { comparison = [], title }) {
    const before = await readPrivileges(context)
    const named = [title.params?.['user'], ...comparison.map(({ label }) => label.params?.['name'])]
    return async () => {
      const after = await readPrivileges(context)
      const unnamed = [...new Set([...before.keys(), ...after.keys()])]
        .filter((key) => (before.get(key) ?? '') !== (after.get(key) ?? '') && !named.includes(key.split(' ')[0]))
        .map((key) => `the privileges of ${key} have changed, although the plan did not name them`)
      return after.get(`${actor} /`)?.includes('Permissions.Modify') ? unnamed : ['the user is locked out']
    }
  },
}
