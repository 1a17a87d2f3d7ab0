import { randomBytes } from 'node:crypto'
import type { TokenPlan, TokenSetUpReply } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import { emptyBridgePath, emptyMapping, needsEmptyBridge, testPool } from '@steward/runbooks'
import type { Database } from '../../data/store/database.ts'
import { jsonSetting } from '../../data/store/tables/settings.ts'
import {
  createUserStep,
  describeAccountCall,
  runAccountSteps,
  unlessTokenIsGone,
  withoutResultMessage,
  type AccountStep,
} from '../../clusters/connections/reader-account.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Clock } from '../../runtime/clock.ts'
import { readRoles, type RolePrivileges } from '../../pve/permissions/grants.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import {
  createRoleSteps,
  createTokenStep,
  assertRolesUnedited,
  grantStep,
  permissionsOf,
  splitTokenId,
  type TokenSpec,
} from '../../tokens/limited-token.ts'
import { ownerOf, tokenActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../../changes/runs/actor-tokens.ts'

/** The API token used by all of a cluster's restore tests, regardless of which user starts them. */
export type RestoreTestToken = {
  /** The token's id. It stays the same when the token is replaced, so that an interrupted test can finish. */
  idOf(): Promise<string>
  isSetUp(cluster: string): Promise<boolean>
  /** The token as an actor on behalf of the requester; null if it is missing or PVE refuses it. */
  actorFor: (requester: Actor) => Promise<Actor | null>
  /** The permissions that the token of an earlier release lacks on this cluster's version of PVE. */
  upgradeSteps(cluster: Cluster): Promise<AccountStep[]>
  plan(admin: Actor): Promise<TokenPlan>
  create(admin: Actor): Promise<TokenSetUpReply>
  remove(admin: Actor): Promise<void>
}

const user = 'steward-test@pve'
const bridgeGrant = { path: emptyBridgePath, role: 'PVESDNUser', propagate: false }

function specOf(token: string, existing: RolePrivileges): TokenSpec {
  // PVE 8 has no lesser privilege for asking the guest agent.
  const agent = existing.get('Administrator')?.has('VM.GuestAgent.Audit') ? 'VM.GuestAgent.Audit' : 'VM.Monitor'
  const config = ['CDROM', 'Disk', 'HWType', 'Network', 'Options'].map((part) => `VM.Config.${part}`)
  // The role's name differs by version, because the privileges do.
  const copyRole = agent === 'VM.Monitor' ? 'StewardTestCopy8' : 'StewardTestCopy'
  return {
    token,
    comment: 'restore tests of Steward',
    roles: {
      StewardTestSource: [
        'Datastore.AllocateSpace',
        'Datastore.Audit',
        'Pool.Audit',
        'Sys.Audit',
        'VM.Audit',
        'VM.Backup',
      ],
      [copyRole]: ['Pool.Audit', 'VM.Allocate', 'VM.Audit', ...config, 'VM.Console', 'VM.PowerMgmt', agent],
    },
    grants: [
      { path: '/', role: 'StewardTestSource', propagate: true },
      { path: `/pool/${testPool}`, role: copyRole, propagate: true },
      bridgeGrant,
      { path: `/mapping/pci/${emptyMapping}`, role: 'PVEMappingUser', propagate: false },
      { path: `/mapping/dir/${emptyMapping}`, role: 'PVEMappingUser', propagate: false },
    ],
  }
}

const poolComment = 'temporary copies for restore tests of Steward'
const createPoolStep: AccountStep = {
  planned: describeAccountCall(
    'create-pool',
    'POST',
    '/pools',
    { poolid: testPool, comment: poolComment },
    `pveum pool add ${testPool} --comment '${poolComment}'`,
  ),
  run: (api) =>
    withoutResultMessage(
      api.callRaw({ method: 'POST', path: '/pools', args: { poolid: testPool, comment: poolComment } }),
    ),
}

type Deps = { clock: Clock; database: Database; tokens: ActorTokens }

export function createRestoreTestToken({ clock, database, tokens }: Deps): RestoreTestToken {
  // Several installations of Steward may look after one cluster.
  const suffixSetting = jsonSetting<string>(database, 'restore-test-token')
  let suffix: Promise<string> | null = null
  async function loadSuffix(): Promise<string> {
    const stored = await suffixSetting.read()
    if (stored !== null) return stored
    const created = randomBytes(4).toString('hex')
    await suffixSetting.save(created)
    return created
  }
  const idOf = async () => `${user}!test-${await (suffix ??= loadSuffix())}`

  async function prepare({ cluster, auth }: Actor) {
    const api = cluster.api(auth)
    const existing = await readRoles(api)
    const spec = specOf(await idOf(), existing)
    assertRolesUnedited(spec, existing)
    const steps = [
      createUserStep(user, spec.comment),
      createPoolStep,
      ...createRoleSteps(spec, existing),
      createTokenStep(spec),
      ...spec.grants.map((grant) => grantStep(grant, spec.token, user)),
    ]
    return { api, spec, steps, existing }
  }

  return {
    idOf,
    isSetUp: async (cluster) => tokens.authOf(cluster, await idOf()) !== null,
    async actorFor(requester) {
      const { cluster, address } = requester
      const id = await idOf()
      const auth = tokens.authOf(cluster.record.id, id)
      if (auth?.kind !== 'token' || !cluster.sharedPoller()) return null
      try {
        await refreshUserAccess(cluster, id, cluster.api(auth), clock)
      } catch (error) {
        if (!(error instanceof PveError && error.kind === 'unauthorized')) throw error
        await tokens.removeIfRevoked(cluster, id)
        return null
      }
      const clusterView = cluster.clusterView(id)
      const owner = ownerOf({ user: requester.user, actor: requester })
      return (
        clusterView &&
        tokenActor({ user: id, token: auth.token, scope: 'restore-test', owner, cluster, clusterView, address })
      )
    },
    async upgradeSteps(cluster) {
      const nodes = [...(cluster.sharedPoller()?.clusterState().nodes.values() ?? [])]
      if (!nodes.some(({ version }) => version !== null && needsEmptyBridge(version))) return []
      const id = await idOf()
      const auth = tokens.authOf(cluster.record.id, id)
      if (!auth) return []
      const { data } = await cluster.api(auth).call('accessPermissions', { path: emptyBridgePath })
      return 'SDN.Use' in (data[emptyBridgePath] ?? {}) ? [] : [grantStep(bridgeGrant, id, user)]
    },
    async plan(admin) {
      const { spec, steps, existing } = await prepare(admin)
      const calls = steps.map(({ planned }) => planned)
      return { token: spec.token, permissions: permissionsOf(spec, existing), calls, adminCommands: [] }
    },
    async create(admin) {
      const { api, spec, steps } = await prepare(admin)
      const { results, token } = await runAccountSteps(steps, api)
      if (token !== null) await tokens.save({ cluster: admin.cluster.record.id, user: spec.token, token })
      return { ok: token !== null, results }
    },
    async remove({ cluster, auth }) {
      const id = await idOf()
      await cluster.api(auth).call('tokenDelete', splitTokenId(id)).catch(unlessTokenIsGone)
      await tokens.remove({ cluster: cluster.record.id, user: id })
    },
  }
}
