import type { FastifyRequest } from 'fastify'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import { listEvents } from '../../pve/history/events.ts'
import { readGuestUsage } from '../../pve/history/guest-usage.ts'
import { readHistory } from '../../pve/history/read-history.ts'
import type { Clock } from '../../runtime/clock.ts'
import { credentialsOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; clock: Clock; store: HistoryStore }

export function historyHandlers({
  requestAuth,
  clock,
  store,
}: Deps): Pick<Handlers, 'readHistory' | 'listEvents' | 'readGuestUsage'> {
  const deps = async (request: FastifyRequest, cluster: string) => ({
    clock,
    store,
    cluster,
    clusterView: await requestAuth.readingView(request, cluster),
  })
  return {
    readHistory: async ({ params: { cluster, kind }, query }, { request }) =>
      readHistory(await deps(request, cluster), { kind, ...query }),
    async readGuestUsage({ params, query }, { request }) {
      const { cluster, auth } = await credentialsOf(requestAuth, request, params.cluster)
      return readGuestUsage(await deps(request, params.cluster), cluster.api(auth), params.node, query.span ?? 'day')
    },
    listEvents: async ({ params: { cluster }, query }, { request }) =>
      listEvents(await deps(request, cluster), query.days),
  }
}
