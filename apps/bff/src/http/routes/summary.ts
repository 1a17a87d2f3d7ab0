import type { FastifyRequest } from 'fastify'
import type { Runs } from '../../changes/runs/area.ts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import type { ClusterRegistry } from '../../pve/clusters/registry.ts'
import type { ClusterView } from '../../pve/clusters/views.ts'
import { diskCountsOf, storageForecastsOf, backupJobSummariesOf, summaryStateOf } from '../../pve/summary/lookups.ts'
import { createUpdatesWatch } from '../../pve/summary/updates.ts'
import { type Clock, unixSeconds } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; registry: ClusterRegistry; clock: Clock; store: HistoryStore; runs: Runs }

/** Packages are installed in a node's shell, which PVE records as one of these tasks. */
const changesPackages = new Set(['aptupdate', 'vncshell', 'spiceshell'])

export function summaryHandlers(deps: Deps): Pick<Handlers, 'readSummary' | 'listClusterLines'> {
  const { requestAuth, registry, clock, store, runs } = deps
  const watchUpdates = createUpdatesWatch(clock)

  function updatesOf(request: FastifyRequest, id: string, { view, poller }: ClusterView, updatedAt = 0) {
    const cluster = registry.get(id)
    const { user = '', auth } = requestAuth.require(request).holders.get(id) ?? {}
    const rights = cluster.userAccess.get(user)?.permissions ?? {}
    const tasks = [...poller.clusterState().tasks.values()]
      .filter(({ type, endedAt }) => endedAt !== null && changesPackages.has(type))
      .toSorted((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0))
    return watchUpdates({
      cluster: id,
      nodes: view.rows('nodes'),
      api: auth ? cluster.api(auth) : null,
      mayList: (node) => hasPrivilegeAt(rights, `/nodes/${node}`, 'Sys.Modify'),
      lastTask: (node) => tasks.find((task) => task.node === node)?.id,
      updatedAt,
    })
  }

  function viewIfSignedIn(request: FastifyRequest, id: string): ClusterView | null {
    try {
      return requestAuth.clusterView(request, id).clusterView
    } catch (error) {
      if (error instanceof AppError && error.code === 'signed-out') return null
      throw error
    }
  }

  return {
    async readSummary({ params: { cluster }, query }, { request }) {
      const { clusterView } = requestAuth.clusterView(request, cluster)
      const user = requestAuth.require(request).holders.get(cluster)?.user ?? ''
      const forecasts = await storageForecastsOf({ clock, store, cluster, clusterView })
      return {
        updates: updatesOf(request, cluster, clusterView, query.updatedAt),
        guestUpdates: runs.guestUpdates.summary({ user, clusterView, cluster: registry.get(cluster) }),
        jobs: backupJobSummariesOf(clusterView),
        disks: diskCountsOf(clusterView),
        forecasts,
        fillsFirst: forecasts[0] ?? null,
      }
    },
    listClusterLines(_, { request }) {
      requestAuth.require(request)
      return registry.all().map(({ record: { id, name } }) => {
        const view = viewIfSignedIn(request, id)
        return { id, name, state: view && summaryStateOf(view, updatesOf(request, id, view), unixSeconds(clock)) }
      })
    },
  }
}
