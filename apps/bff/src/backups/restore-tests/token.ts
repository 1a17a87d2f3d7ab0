import { randomBytes } from 'node:crypto'
import type { TokenPlan, TokenSetUpReply } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import { emptyBridgePath, emptyMapping, needsEmptyBridge, testPool } from '@steward/runbooks'
import type { Database } from '../../data/store/database.ts'
import { jsonSetting } from '../../data/store/tables/settings.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Clock } from '../../runtime/clock.ts'
import { readRoles, type RolePrivileges } from '../../pve/permissions/grants.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import { ownerOf, tokenActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../../changes/runs/actor-tokens.ts'
import {
  accountTokenId,
  assertRolesUnedited,
  createToken,
  grantStepOf,
  planToken,
  removeToken,
  type TokenSpec,
} from '../../tokens/own-tokens.ts'
import { createPoolStep, type AccountStep } from '../../tokens/steps.ts'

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
  remove(admin: Actor): ReturnType<typeof removeToken>
}

const kind = 'restore-tests'
const bridgeGrant = { path: emptyBridgePath, role: 'PVESDNUser', propagate: false }

function specOf(token: string, existing: RolePrivileges): TokenSpec {
  // PVE 8 has no lesser privilege for asking the guest agent.
  const copyRole = existing.get('Administrator')?.has('VM.GuestAgent.Audit') ? 'StewardTestCopy' : 'StewardTestCopy8'
  return {
    kind,
    token,
    prepare: [createPoolStep(testPool, 'temporary copies for restore tests of Steward')],
    grants: [
      { path: '/', role: 'StewardTestSource', propagate: true },
      { path: `/pool/${testPool}`, role: copyRole, propagate: true },
      bridgeGrant,
      { path: `/mapping/pci/${emptyMapping}`, role: 'PVEMappingUser', propagate: false },
      { path: `/mapping/dir/${emptyMapping}`, role: 'PVEMappingUser', propagate: false },
    ],
  }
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
  const idOf = async () => accountTokenId(kind, `test-${await (suffix ??= loadSuffix())}`)

  async function plan({ cluster, auth }: Actor) {
    const existing = await readRoles(cluster.api(auth))
    return planToken(specOf(await idOf(), existing), existing)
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
      return 'SDN.Use' in (data[emptyBridgePath] ?? {}) ? [] : [grantStepOf({ kind, token: id }, bridgeGrant)]
    },
    async plan(admin) {
      const planned = await plan(admin)
      assertRolesUnedited(planned)
      return planned.plan
    },
    async create(admin) {
      const { cluster, auth } = admin
      const { token, ...reply } = await createToken(await plan(admin), cluster.api(auth))
      if (token !== null) await tokens.save({ cluster: cluster.record.id, user: await idOf(), token })
      return reply
    },
    async remove({ cluster, auth }) {
      const id = await idOf()
      const reply = await removeToken({ kind, token: id }, cluster.api(auth))
      if (reply.isGone) await tokens.remove({ cluster: cluster.record.id, user: id })
      return reply
    },
  }
}
