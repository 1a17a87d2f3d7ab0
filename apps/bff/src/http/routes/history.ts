import type { FastifyRequest } from 'fastify'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import { listChanges } from '../../pve/history/changes.ts'
import { readPast } from '../../pve/history/past.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './implement.ts'

type Deps = { requestAuth: RequestAuth; clock: Clock; store: HistoryStore }

export function historyHandlers({ requestAuth, clock, store }: Deps): Pick<Handlers, 'readPast' | 'listChanges'> {
  const deps = async (request: FastifyRequest, cluster: string) => ({
    clock,
    store,
    cluster,
    clusterView: await requestAuth.readingView(request, cluster),
  })
  return {
    readPast: async ({ params: { cluster, kind }, query }, { request }) =>
      readPast(await deps(request, cluster), { kind, ...query }),
    listChanges: async ({ params: { cluster }, query }, { request }) =>
      listChanges(await deps(request, cluster), query.days),
  }
}
