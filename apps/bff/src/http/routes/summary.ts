import type { FastifyRequest } from 'fastify'
import type { Runs } from '../../wiring/run-services.ts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import {
  diskCountsOf,
  guestForecastOf,
  storageForecastsOf,
  backupJobSummariesOf,
  summaryStateOf,
} from '../../clusters/summary/lookups.ts'
import { createUpdatesWatch } from '../../updates/nodes/pending.ts'
import { type Clock, unixSeconds } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { AppError } from '../../runtime/app-error.ts'
import { apiTokenOf } from '../../users/sessions/script-tokens.ts'
import { viewerOf, type RequestAuth, type RequestViewer } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; registry: ClusterRegistry; clock: Clock; store: HistoryStore; runs: Runs }

/** Packages are installed in a node's shell, which PVE records as one of these tasks. */
const changesPackages = new Set(['aptupdate', 'vncshell', 'spiceshell'])

export function summaryHandlers(deps: Deps): Pick<Handlers, 'readSummary' | 'listClusterLines'> {
  const { requestAuth, registry, clock, store, runs } = deps
  const watchUpdates = createUpdatesWatch(clock)

  function updatesOf({ cluster, user, auth, clusterView }: RequestViewer, updatedAt = 0) {
    const { view, poller } = clusterView
    const rights = cluster.userAccess.get(user)?.permissions ?? {}
    const tasks = [...poller.clusterState().tasks.values()]
      .filter(({ type, endedAt }) => endedAt !== null && changesPackages.has(type))
      .toSorted((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0))
    return watchUpdates({
      cluster: cluster.record.id,
      nodes: view.rows('nodes'),
      api: auth ? cluster.api(auth) : null,
      mayList: (node) => hasPrivilegeAt(rights, `/nodes/${node}`, 'Sys.Modify'),
      lastTask: (node) => tasks.find((task) => task.node === node)?.id,
      updatedAt,
    })
  }

  async function viewerIfSignedIn(request: FastifyRequest, id: string): Promise<RequestViewer | null> {
    try {
      return await viewerOf(requestAuth, request, id)
    } catch (error) {
      if (error instanceof AppError && error.code === 'signed-out') return null
      throw error
    }
  }

  const stateFor = (viewer: RequestViewer | null) =>
    viewer && summaryStateOf(viewer.clusterView, updatesOf(viewer), unixSeconds(clock))

  /** Trying a token on each cluster would give its secret to all of them. The sign-in page shows the same names. */
  async function listForToken(request: FastifyRequest, named: string | undefined) {
    const clusters = registry.choices()
    const own = named ?? (clusters.length === 1 ? clusters[0]?.id : undefined)
    const viewer = own === undefined ? null : await viewerOf(requestAuth, request, own)
    return clusters.map(({ id, name }) => ({ id, name, state: id === own ? stateFor(viewer) : null }))
  }

  return {
    async readSummary({ params: { cluster }, query }, { request }) {
      const viewer = await viewerOf(requestAuth, request, cluster)
      const { clusterView } = viewer
      const forecasts = await storageForecastsOf({ clock, store, cluster, clusterView })
      return {
        updates: updatesOf(viewer, query.updatedAt),
        guestUpdates: { ...runs.guestUpdates.summary(viewer), applications: runs.applications.waiting(viewer) },
        jobs: backupJobSummariesOf(clusterView),
        disks: diskCountsOf(clusterView),
        forecasts,
        fillsFirst: forecasts[0] ?? null,
        guestFillsFirst: await guestForecastOf({ clock, store, cluster, clusterView }),
      }
    },
    listClusterLines({ query }, { request }) {
      if (apiTokenOf(request) !== null) return listForToken(request, query.cluster)
      requestAuth.require(request)
      return Promise.all(
        registry.all().map(async ({ record: { id, name } }) => ({
          id,
          name,
          state: stateFor(await viewerIfSignedIn(request, id)),
        })),
      )
    },
  }
}
