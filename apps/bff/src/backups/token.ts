import { randomBytes } from 'node:crypto'
import type { TokenPlan, TokenSetUpReply } from '@steward/contracts'
import type { PveAuth } from '@steward/pve-client'
import type { Database } from '../data/store/database.ts'
import { jsonSetting } from '../data/store/tables/settings.ts'
import type { Cluster } from '../clusters/cluster.ts'
import {
  createUserStep,
  removeRoleStep,
  removeUserStep,
  runAccountSteps,
  type AccountStep,
} from '../clusters/connections/reader-account.ts'
import { readRoles } from '../pve/permissions/grants.ts'
import type { Actor } from '../users/access/actor.ts'
import {
  assertRolesUnedited,
  createRoleSteps,
  createTokenStep,
  grantStep,
  permissionsOf,
  removeTokenStep,
  type TokenSpec,
} from '../tokens/limited-token.ts'
import type { ActorTokens } from '../changes/runs/actor-tokens.ts'

/** The API token that lists backups while nobody is signed in. PVE hides them from one that can only read. */
export type BackupToken = {
  /** It stays the same when the token is replaced. */
  id: string
  /** null unless the cluster has the token. */
  idIn: (cluster: string) => string | null
  authIn(cluster: string): PveAuth | null
  /** Drops the token if PVE no longer accepts it, so that Steward says that backups are not checked. */
  checkRefused(cluster: Cluster): Promise<void>
  read(admin: Actor): Promise<TokenPlan & { isSetUp: boolean }>
  create(admin: Actor): Promise<TokenSetUpReply>
  removalSteps(cluster: string): AccountStep[]
  remove(admin: Actor): Promise<TokenSetUpReply>
}

const user = 'steward-backups@pve'
const role = 'StewardBackupList'

/** PVE lists a backup only to those who could also restore it (pve-storage: src/PVE/Storage.pm, check_volume_access). */
const specOf = (token: string): TokenSpec => ({
  token,
  comment: 'lists backups for Steward',
  roles: { [role]: ['Datastore.AllocateSpace', 'Datastore.Audit', 'VM.Backup'] },
  grants: ['/storage', '/vms'].map((path) => ({ path, role, propagate: true })),
})

export async function createBackupToken(database: Database, tokens: ActorTokens): Promise<BackupToken> {
  // Several installations of Steward may look after one cluster.
  const setting = jsonSetting<string>(database, 'backup-token')
  const id = (await setting.read()) ?? `${user}!list-${randomBytes(4).toString('hex')}`
  const spec = specOf(id)
  const authIn = (cluster: string) => tokens.authOf(cluster, id)
  const removalSteps = (cluster: string) =>
    authIn(cluster) ? [removeTokenStep(id, spec.grants), removeUserStep(user), removeRoleStep(role)] : []

  async function prepare({ cluster, auth }: Actor) {
    const existing = await readRoles(cluster.api(auth))
    assertRolesUnedited(spec, existing)
    const steps = [
      createUserStep(user, spec.comment),
      ...createRoleSteps(spec, existing),
      createTokenStep(spec),
      ...spec.grants.map((grant) => grantStep(grant, id, user)),
    ]
    return { steps, permissions: permissionsOf(spec, existing) }
  }

  return {
    id,
    authIn,
    removalSteps,
    idIn: (cluster) => authIn(cluster) && id,
    checkRefused: (cluster) => tokens.removeIfRevoked(cluster, id),
    async read(admin) {
      const { steps, permissions } = await prepare(admin)
      const isSetUp = authIn(admin.cluster.record.id) !== null
      return { token: id, permissions, calls: steps.map(({ planned }) => planned), adminCommands: [], isSetUp }
    },
    async create(admin) {
      const { cluster, auth } = admin
      await setting.save(id)
      const { results, token } = await runAccountSteps((await prepare(admin)).steps, cluster.api(auth))
      if (token !== null) await tokens.save({ cluster: cluster.record.id, user: id, token })
      return { ok: token !== null, results }
    },
    async remove({ cluster, auth }) {
      const { results } = await runAccountSteps(removalSteps(cluster.record.id), cluster.api(auth))
      const ok = results.every(({ outcome }) => outcome === 'done')
      if (ok) await tokens.remove({ cluster: cluster.record.id, user: id })
      return { ok, results }
    },
  }
}
