import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { tokenKinds, type TokenKind } from './kinds.ts'
import { createToken, planToken, removeToken } from './own-tokens.ts'

const token = 'ann@pve!job'
const specOf = (kind: TokenKind, roles = Object.keys(tokenKinds[kind].roles)) => ({
  kind,
  token,
  grants: roles.map((role, at) => ({ path: '/', role, propagate: at % 2 === 0 })),
})

/** A PVE that has these roles and ACL entries, and refuses one call. */
function fakePve({ roles = {}, acl = [], refuses = '' }: { roles?: object; acl?: object[]; refuses?: string } = {}) {
  const writes: [string, object][] = []
  const listed = Object.entries(roles).map(([roleid, privs]) => ({ roleid, privs }))
  const replies: Record<string, unknown> = { roles: listed, acl, tokens: [], clusterOptions: {} }
  async function call(name: string, args: object) {
    if (name === refuses) throw Object.assign(Object.create(PveError.prototype), { message: 'refused', reason: '' })
    if (!(name in replies)) writes.push([name, args])
    return { data: replies[name] ?? { 'full-tokenid': token, value: 'secret' } }
  }
  return { api: { call } as never, writes }
}

const asText = (args: object) =>
  Object.fromEntries(
    Object.entries(args).map(([key, value]) => [key, String(typeof value === 'boolean' ? +value : value)]),
  )

test.each(Object.keys(tokenKinds) as TokenKind[])('a %s token gets what its plan shows', async (kind) => {
  const planned = planToken(specOf(kind))
  const { api, writes } = fakePve()
  expect(await createToken(planned, api)).toMatchObject({ ok: true, token: `${token}=secret` })
  expect(writes.map(([, args]) => asText(args))).toMatchObject(planned.plan.calls.map(({ parameters }) => parameters))
  expect(writes).toContainEqual(['tokenCreate', expect.objectContaining({ privsep: true })])
})

test('a role that SECURITY.md does not list for the kind cannot be granted', () => {
  expect(() => planToken(specOf('board', ['StewardShutdown']))).toThrow('does not declare')
})

test.each([
  ['VM.Audit,VM.PowerMgmt', null],
  ['VM.Audit,VM.PowerMgmt,VM.Allocate', 'StewardBoard'],
  ['VM.Allocate', 'StewardBoard'],
])(
  'if the role has %s in PVE, the edited role is %s, whether it is found in the plan or later',
  async (privs, role) => {
    expect(planToken(specOf('board'), new Map([['StewardBoard', new Set(privs.split(','))]])).editedRole).toBe(role)
    const { api } = fakePve({ roles: { StewardBoard: privs } })
    expect((await createToken(planToken(specOf('board')), api)).ok).toBe(role === null)
  },
)

test('the reading role of an earlier set-up gets what it lacks, and keeps its other privileges', async () => {
  const held = 'VM.Audit,Sys.Audit,Datastore.Audit,Pool.Audit,SDN.Audit,Mapping.Audit,VM.Backup'
  const { api, writes } = fakePve({ roles: { StewardReader: held } })
  await createToken(planToken(specOf('reader', ['StewardReader'])), api)
  expect(writes[0]).toEqual(['roleUpdate', { roleid: 'StewardReader', privs: ['Sys.Syslog'], append: true }])
})

test('a token that does not get its grants is removed', async () => {
  const { api, writes } = fakePve({ refuses: 'aclUpdate' })
  expect(await createToken(planToken(specOf('ups')), api)).toMatchObject({ ok: false, token: null })
  expect(writes.at(-1)?.[0]).toBe('tokenDelete')
})

test('removing a user’s token removes its ACL entries, and neither the user nor a role', async () => {
  const acl = [token, 'ann@pve'].map((ugid) => ({ path: '/', ugid, roleid: 'StewardShutdown' }))
  const { api, writes } = fakePve({ acl, roles: { StewardShutdown: '' } })
  await removeToken({ kind: 'ups', token }, api)
  expect(writes).toEqual([
    ['aclUpdate', { path: '/', tokens: [token], roles: ['StewardShutdown'], delete: true }],
    ['tokenDelete', { userid: 'ann@pve', tokenid: 'job' }],
  ])
})
