import { parseAclRoles } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { aclStep, readAcl } from '../revert/access.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'

const privilege = 'Sys.Syslog'
/** The commands on the permissions page use the same name. */
export const journalRole = 'StewardSysSyslog'

/** The token is not part of the input, so that no link can grant anything to another account. */
const Input = z.object({})
type Grant = { holder: string; path: string }
type Readings = {
  token: string | null
  quorate: boolean | null
  /** The nodes whose journal the token cannot read. */
  nodes: readonly string[]
  rolePrivileges: readonly string[] | null
  /** Null if the role cannot simply be added. */
  grants: readonly Grant[] | null
}

const userOf = (token: string): string => token.replace(/!.*/, '')

/** Lets the cluster's reading token read the journals of the nodes. */
export const journalAccess = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'journal-access',
  traits: { grantsReading: true },
  changes: ['permissions'],
  input: Input,
  subject: () => ({ kind: 'cluster', id: 'acl /' }),
  async read(_, pve) {
    const token = await pve.cluster.readingToken()
    const all = (await pve.cluster.nodes()).map(({ name }) => name)
    const nodes = token === null ? [] : await forbiddenNodes(token, all, pve)
    return {
      token,
      nodes,
      quorate: await pve.cluster.quorate(),
      rolePrivileges: await readRolePrivileges(pve),
      grants: token === null ? [] : await readGrants(token, nodes, pve),
    }
  },
  title: () => say('journal-access.title'),
  checks(_, readings) {
    const { token, nodes, rolePrivileges, grants } = readings
    if (token === null) return [block('token', say('journal-access.no-token'))]
    if (nodes.length === 0) return [block('same', say('journal-access.already'))]
    const user = userOf(token)
    if (grants === null) return [block('entries', say('journal-access.indirect', { user }))]
    const isOtherRole = rolePrivileges !== null && rolePrivileges.join() !== privilege
    return listChecks(
      quorateCheck(readings),
      isOtherRole && block('role', say('journal-access.other-role', { role: journalRole })),
      user !== 'steward@pve' &&
        grants.some(({ holder }) => holder === user) &&
        warn('user', say('journal-access.user-too', { user })),
    )
  },
  steps: (_, { token, nodes, rolePrivileges, grants }) => [
    ...(rolePrivileges === null ? [roleStep] : []),
    ...(grants ?? []).map(({ holder, path }) => ({
      ...aclStep(path, { holder, role: journalRole, from: null, to: true }),
      id: `${holder} ${path}`,
    })),
    {
      id: 'readable',
      title: say('journal-access.check'),
      act: null,
      async verify(pve) {
        const [node] = token === null ? nodes : await forbiddenNodes(token, nodes, pve)
        return node === undefined ? null : say('journal-access.still-forbidden', { node })
      },
      undo: 'nothing-to-undo',
    },
  ],
  impact: () => ({ ...noImpact, says: say('journal-access.impact') }),
  permissions: [
    { privilege: 'Permissions.Modify', on: '/', beforeReading: true },
    (_, { rolePrivileges }) => (rolePrivileges === null ? [{ path: '/access', privilege: 'Sys.Modify' }] : []),
  ],
})

async function forbiddenNodes(holder: string, nodes: readonly string[], pve: PveReader): Promise<string[]> {
  const held = await Promise.all(
    nodes.map((node) => pve.get('/access/permissions', { userid: holder, path: nodeAclPath({ node }) })),
  )
  return nodes.filter((node, at) => held[at]?.[nodeAclPath({ node })]?.[privilege] === undefined)
}

/**
 * A holder's first entry on a path replaces the roles from groups and from above (pve-access-control:
 * src/PVE/AccessControl.pm), so the role only goes beside an entry that applies already. A token without one has the
 * permissions of its user, and no token has more.
 */
async function readGrants(token: string, nodes: readonly string[], pve: PveReader): Promise<Grant[] | null> {
  const user = userOf(token)
  const forbiddenToUser = await forbiddenNodes(user, nodes, pve)
  const paths = ['/', '/nodes', ...nodes.map((node) => nodeAclPath({ node }))]
  const entries = new Map(await Promise.all(paths.map(async (path) => [path, await readAcl(path, pve)] as const)))
  const rolesOf = ({ holder, path }: Grant) => parseAclRoles(entries.get(path)?.[holder] ?? null)
  const grants = new Map<string, Grant>()
  for (const node of nodes) {
    const entryOf = (holder: string) =>
      [nodeAclPath({ node }), '/nodes', '/']
        .map((path) => ({ holder, path }))
        .find((entry, above) => [...rolesOf(entry).values()].some((propagates) => propagates || above === 0))
    const needed = entryOf(forbiddenToUser.includes(node) ? user : token)
    if (!needed) return null
    for (const grant of [needed, entryOf(token) ?? needed]) grants.set(`${grant.holder} ${grant.path}`, grant)
  }
  return [...grants.values()].filter((grant) => !rolesOf(grant).has(journalRole))
}

const hasRole = async (pve: PveReader) => (await readRolePrivileges(pve))?.join() === privilege
const notSaved = say('put-back.not-saved', { id: journalRole })
const roleStep: Step = {
  id: 'role',
  title: say('journal-access.role', { role: journalRole }),
  act: pveshAct('POST /access/roles', { parameters: { roleid: journalRole, privs: privilege } }),
  isAlreadyDone: hasRole,
  verify: async (pve) => ((await hasRole(pve)) ? null : notSaved),
  undo: {
    says: say('journal-access.role-undo'),
    act: () => pveshAct('DELETE /access/roles/{roleid}', { path: { roleid: journalRole } }),
    verify: async (pve) => ((await hasRole(pve)) ? notSaved : null),
    untilDone: true,
  },
}

async function readRolePrivileges(pve: PveReader): Promise<string[] | null> {
  const role = (await pve.get('/access/roles')).find(({ roleid }) => roleid === journalRole)
  return role ? (role.privs ?? '').split(',').filter(Boolean) : null
}
