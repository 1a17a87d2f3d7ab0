import { randomBytes } from 'node:crypto'
import type { TokenPlan, TokenSetUpReply } from '@steward/contracts'
import type { PveAuth } from '@steward/pve-client'
import type { Database } from '../data/store/database.ts'
import { jsonSetting } from '../data/store/tables/settings.ts'
import type { Cluster } from '../clusters/cluster.ts'
import { readRoles } from '../pve/permissions/grants.ts'
import type { Actor } from '../users/access/actor.ts'
import type { ActorTokens } from '../changes/runs/actor-tokens.ts'
import { accountTokenId, assertRolesUnedited, createToken, planToken, removeToken } from '../tokens/own-tokens.ts'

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
  remove(admin: Actor): Promise<TokenSetUpReply>
}

const grants = ['/storage', '/vms'].map((path) => ({ path, role: 'StewardBackupList', propagate: true }))

export async function createBackupToken(database: Database, tokens: ActorTokens): Promise<BackupToken> {
  // Several installations of Steward may look after one cluster.
  const setting = jsonSetting<string>(database, 'backup-token')
  const id = (await setting.read()) ?? accountTokenId('backups', `list-${randomBytes(4).toString('hex')}`)
  const spec = { kind: 'backups', token: id, grants } as const
  const authIn = (cluster: string) => tokens.authOf(cluster, id)
  const plan = async ({ cluster, auth }: Actor) => planToken(spec, await readRoles(cluster.api(auth)))

  return {
    id,
    authIn,
    idIn: (cluster) => authIn(cluster) && id,
    checkRefused: (cluster) => tokens.removeIfRevoked(cluster, id),
    async read(admin) {
      const planned = await plan(admin)
      assertRolesUnedited(planned)
      return { ...planned.plan, isSetUp: authIn(admin.cluster.record.id) !== null }
    },
    async create(admin) {
      const { cluster, auth } = admin
      await setting.save(id)
      const { token, ...reply } = await createToken(await plan(admin), cluster.api(auth))
      if (token !== null) await tokens.save({ cluster: cluster.record.id, user: id, token })
      return reply
    },
    async remove({ cluster, auth }) {
      if (!authIn(cluster.record.id)) return { ok: true, results: [] }
      const { ok, results } = await removeToken(spec, cluster.api(auth))
      if (ok) await tokens.remove({ cluster: cluster.record.id, user: id })
      return { ok, results }
    },
  }
}
