import type { FastifyRequest } from 'fastify'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import { listEvents } from '../states/events.ts'
import { readGuestUsage } from '../states/guest-usage.ts'
import { readHistory } from '../states/read-history.ts'
import type { Clock } from '../../runtime/clock.ts'
import { credentialsOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { userIn } from '../../http/routes/wide-access.ts'

type Deps = { requestAuth: RequestAuth; registry: ClusterRegistry; clock: Clock; store: HistoryStore }

export function historyHandlers({
  requestAuth,
  registry,
  clock,
  store,
}: Deps): Pick<Handlers, 'readHistory' | 'listEvents' | 'readGuestUsage'> {
  /** A user's own readings are not filtered, but the history may be from a time with a reading token. */
  async function historyView(request: FastifyRequest, id: string): Promise<ClusterView> {
    const clusterView = await requestAuth.readingView(request, id)
    const cluster = registry.get(id)
    const own = cluster.userAccess.get(userIn(requestAuth, request, cluster))
    if (cluster.sharedPoller() || own?.access.seesAll) return clusterView
    const { view } = clusterView
    return { ...clusterView, view: { ...view, access: { ...view.access, seesAll: false } } }
  }
  const deps = async (request: FastifyRequest, cluster: string) => ({
    clock,
    store,
    cluster,
    clusterView: await historyView(request, cluster),
  })
  return {
    readHistory: async ({ params: { cluster, kind }, query }, { request }) =>
      readHistory(await deps(request, cluster), { kind, ...query }),
    async readGuestUsage({ params, query }, { request }) {
      const { cluster, auth } = await credentialsOf(requestAuth, request, params.cluster)
      return readGuestUsage(await deps(request, params.cluster), cluster.api(auth), params.node, query.span ?? 'day')
    },
    listEvents: async ({ params: { cluster }, query }, { request }) =>
      listEvents(await deps(request, cluster), query.days, query.each === '1'),
  }
}
