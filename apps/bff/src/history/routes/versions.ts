import type { Permission } from '@steward/runbooks'
import type { FastifyRequest } from 'fastify'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { VersionViewer, VersionQueries } from '../versions/queries.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { apiTokenOf } from '../../users/sessions/script-tokens.ts'
import type { RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Deps = { requestAuth: RequestAuth; registry: ClusterRegistry; versionReads: VersionQueries }

export function versionHandlers(deps: Deps): Pick<Handlers, 'readVersions' | 'listVersions'> {
  const { requestAuth, registry, versionReads } = deps
  async function askerOf(request: FastifyRequest, id: string): Promise<VersionViewer> {
    const clusterView = await requestAuth.readingView(request, id)
    const cluster = registry.get(id)
    const { user = '', auth: ticket } = requestAuth.session(request)?.holders.get(id) ?? {}
    const token = apiTokenOf(request)
    const auth = token === null ? ticket : { kind: 'token' as const, token }
    const rights = (await requestAuth.scriptPermissions(request, cluster)) ?? cluster.userAccess.get(user)?.permissions
    const mayReadLog = hasPrivilegeAt(rights ?? {}, '/', 'Sys.Syslog')
    // PVE lists these paths whenever the user has any permission on them, so inheritance from "/" need not be
    // considered.
    const seesAccess = !rights || ['/access', '/access/groups'].every((path) => 'Sys.Audit' in (rights[path] ?? {}))
    const may = ({ path, privilege }: Permission) => !rights || hasPrivilegeAt(rights, path, privilege)
    return { cluster, clusterView, seesAccess, may, logReader: auth && mayReadLog ? cluster.api(auth) : null }
  }
  return {
    readVersions: async ({ params: { cluster, kind }, query: { id, fresh } }, { request }) =>
      versionReads.read(await askerOf(request, cluster), { kind, id, fresh: fresh === '1' }),
    listVersions: async ({ params: { cluster }, query: { about, rule, group, before, own, fresh } }, { request }) =>
      versionReads.list(await askerOf(request, cluster), {
        about,
        rule,
        group,
        before,
        hidesOwn: own === 'hide',
        fresh: fresh === '1',
      }),
  }
}
