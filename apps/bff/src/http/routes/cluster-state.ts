import { routes, type CollectionName } from '@steward/contracts'
import { explainAccess } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { FastifyInstance } from 'fastify'
import { listContextOf, listEntries } from '../../changes/lookups/entries.ts'
import type { Runs } from '../../wiring/run-services.ts'
import { proposeVmid } from '../../changes/runs/reader/guest/vmids.ts'
import { readRenumberedGuests } from '../../data/store/renumbered-guests.ts'
import type { ConnectionService } from '../../clusters/connections/service.ts'
import type { EventStreamHub } from '../../clusters/live/hub.ts'
import { readBackups } from '../../backups/catalog/list-backups.ts'
import { guestsByBridge } from '../../pve/lookups/bridge-guests.ts'
import { checkNodeLinks, readNodeLinks } from '../../clusters/lookups/node-links.ts'
import { networkReportsOf } from '../../health/symptoms/network-reports.ts'
import { readNodeRecoveryOptions } from '../../changes/lookups/node-loss.ts'
import { forwardReadToPve } from '../../pve/pass-through/pass-through.ts'
import { recordGuestAddresses } from '../../pve/readers/rounds/address-round.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { readGrantCommands } from '../../pve/permissions/grants.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { apiTokenOf } from '../../users/sessions/script-tokens.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { AppError } from '../../runtime/app-error.ts'
import { mayCompress } from '../plugins/compression.ts'
import { tokenNotAccepted } from '../plugins/token-scope.ts'
import { actorOf, credentialsOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import type { FastifyRequest } from 'fastify'

type Deps = {
  clock: Clock
  requestAuth: RequestAuth
  hub: EventStreamHub
  sessions: Sessions
  connections: ConnectionService
  runs: Pick<Runs, 'store'>
  build: string
}
type Names =
  | 'readCluster'
  | 'listGuests'
  | 'listNodes'
  | 'listStorages'
  | 'listTasks'
  | 'readLoad'
  | 'readGrant'
  | 'checkPermissions'
  | 'askNodeAgain'
  | 'readNodeLoss'
  | 'readBridgeGuests'
  | 'readNodeLinks'
  | 'checkNodeLinks'
  | 'readFreeVmid'
  | 'listEntries'
  | 'checkAccess'
  | 'listBackups'

export function clusterStateHandlers({ requestAuth, connections, runs, clock }: Deps): Pick<Handlers, Names> {
  const list =
    (name: CollectionName) =>
    async ({ params }: { params: { cluster: string } }, { request }: { request: FastifyRequest }) =>
      (await requestAuth.readingView(request, params.cluster)).view.bytes(name)
  return {
    readCluster: async ({ params }, { request }) => (await requestAuth.readingView(request, params.cluster)).status(),
    listGuests: list('guests'),
    listNodes: list('nodes'),
    listStorages: list('storages'),
    listTasks: list('tasks'),
    async readLoad({ params }, { request }) {
      const clusterView = await requestAuth.readingView(request, params.cluster)
      // The filter returns the same row object if the user may see its metrics, and a reduced copy otherwise.
      return clusterView.poller.history().filter((history) => {
        const node = clusterView.poller.clusterState().nodes.get(history.node)
        return node !== undefined && clusterView.view.access.row.nodes(node) === node
      })
    },
    async readGrant({ params, query }, { request }) {
      const { cluster, user, auth } = await credentialsOf(requestAuth, request, params.cluster)
      return { commands: await readGrantCommands(cluster.api(auth), { identity: user, ...query }) }
    },
    askNodeAgain({ params }, { request }) {
      const { cluster, user } = requestAuth.ticket(request, params.cluster)
      // Requires the permission to restart the node's services, because a wrong confirmation blocks one of its API
      // workers.
      if (!hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, `/nodes/${params.node}`, 'Sys.Modify'))
        throw new AppError('forbidden', `This needs the permission Sys.Modify on /nodes/${params.node}.`, {
          reason: { key: 'permission-missing', params: { privilege: 'Sys.Modify', path: `/nodes/${params.node}` } },
        })
      cluster.guard.forget(params.node)
      cluster.transport.reopen(params.node, true)
      return { ok: true }
    },
    async readBridgeGuests({ params }, { request }) {
      return guestsByBridge(await requestAuth.readingView(request, params.cluster), params.node)
    },
    async readNodeLinks({ params }, { request }) {
      return readNodeLinks(await requestAuth.readingView(request, params.cluster), params.node)
    },
    async checkNodeLinks({ params }, { request }) {
      const { cluster, auth, clusterView } = await actorOf(requestAuth, request, params.cluster)
      return checkNodeLinks(clusterView, params.node, networkReportsOf(cluster, clock), cluster.api(auth))
    },
    async readNodeLoss({ params }, { request }) {
      const { cluster, auth, clusterView } = await actorOf(requestAuth, request, params.cluster)
      return readNodeRecoveryOptions({
        clusterView,
        api: cluster.api(auth),
        node: params.node,
        endpoints: cluster.record.endpoints,
        renumbered: await readRenumberedGuests(runs.store, cluster.record.id),
      })
    },
    async readFreeVmid({ params }, { request }) {
      const { cluster, auth, user, clusterView } = await actorOf(requestAuth, request, params.cluster)
      const vmid = await proposeVmid({
        api: () => cluster.api(auth),
        clusterView: () => clusterView,
        may: (path, privilege) => hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, path, privilege),
        promised: () => runs.store.heldGuests(cluster.record.id),
      })
      return { vmid }
    },
    async listEntries({ params, query }, { request }) {
      const context = listContextOf(await actorOf(requestAuth, request, params.cluster), clock, query.scope)
      return listEntries(params.kind, context, { filter: query.filter, limit: Number(query.limit) || undefined })
    },
    checkAccess: async ({ params, query }, { request }) =>
      explainAccess(
        query.holder,
        query.path,
        listContextOf(await actorOf(requestAuth, request, params.cluster), clock),
      ),
    async listBackups({ params }, { request }) {
      const { cluster, auth, user, clusterView } = await actorOf(requestAuth, request, params.cluster)
      const { nodes, storages } = clusterView.poller.clusterState()
      const alive = [...nodes.values()].filter((row) => reachOf(row).isMember).map(({ name }) => name)
      const { access } = clusterView.view
      const rights = cluster.userAccess.get(user)?.permissions ?? {}
      const isHidden = (storage: string) =>
        !hasPrivilegeAt(rights, `/storage/${storage}`, 'Datastore.Allocate') &&
        !(
          hasPrivilegeAt(rights, `/storage/${storage}`, 'Datastore.AllocateSpace') &&
          hasPrivilegeAt(rights, `/vms/${params.vmid}`, 'VM.Backup')
        )
      return readBackups({
        isHidden,
        catalog: clusterView.poller.gathered().backups,
        api: cluster.api(auth),
        storages: storages.values(),
        access,
        alive,
        renumbered: await readRenumberedGuests(runs.store, cluster.record.id),
        vmid: Number(params.vmid),
      })
    },
    async checkPermissions({ params, query }, { request }) {
      if (query.of === 'reader') {
        if (apiTokenOf(request) !== null) throw tokenNotAccepted()
        requestAuth.requireSettings(request, params.cluster)
        return connections.checkReader(params.cluster)
      }
      const { cluster, user, auth } = await credentialsOf(requestAuth, request, params.cluster)
      return connections.checkIdentity(cluster, user, auth)
    },
  }
}

/** Registers the event stream and the pass-through to PVE, which do not fit the pattern of `implement`. */
export function installClusterStateRoutes(app: FastifyInstance, deps: Deps) {
  app.get<{ Params: { cluster: string } }>(routes.live.path, (request, reply) => {
    const { session, cluster, clusterView } = deps.requestAuth.clusterView(request, request.params.cluster)
    if (deps.hub.isFull(session.idHash))
      throw new AppError('too-many-requests', 'This session has too many live streams open. Close some pages.', {
        reason: { key: 'too-many-streams' },
      })
    const user = session.holders.get(cluster.record.id)?.user
    const gzip = mayCompress(request)
    reply.hijack()
    const headers = Object.fromEntries(Object.entries(reply.getHeaders()).filter(([, value]) => value !== undefined))
    reply.raw.writeHead(200, {
      ...headers,
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-cache, no-transform',
      'x-accel-buffering': 'no',
      vary: 'accept-encoding',
      ...(gzip && { 'content-encoding': 'gzip' }),
    })
    deps.hub.open(reply.raw, {
      group: clusterView.group,
      session: session.idHash,
      person: user === undefined ? null : { cluster: cluster.record.id, user },
      gzip,
      hello: {
        type: 'hello',
        now: unixSeconds(deps.clock),
        versions: clusterView.view.versions(),
        build: deps.build,
        readAt: clusterView.poller.readAt(),
      },
    })
    clusterView.poller.attend()
  })

  app.get<{ Params: { cluster: string; '*': string }; Querystring: Record<string, unknown> }>(
    '/api/clusters/:cluster/pve/*',
    { config: { rateLimit: { max: 300, timeWindow: '1 minute' } } },
    async (request) => {
      const { cluster, user, auth } = await credentialsOf(deps.requestAuth, request, request.params.cluster)
      // Cut by position, because a cluster, node or storage may itself be named "pve". The wildcard is already decoded.
      const path = (request.url.split('?')[0] ?? '').split('/').slice(5).join('/')
      try {
        return await forwardReadToPve(cluster.api(auth), {
          path,
          query: plainQuery(request.query),
          clock: deps.clock,
          catalog: cluster.clusterView(user)?.poller.gathered().backups,
          readings: cluster.clusterView(user)?.poller.gathered().inputs,
          onAddress(vmid, devices) {
            const gathered = cluster.clusterView(user)?.poller.gathered()
            if (gathered) recordGuestAddresses(gathered, String(vmid), { devices, at: unixSeconds(deps.clock) })
          },
        })
      } catch (error) {
        // PVE no longer accepts the ticket. Dropping it prompts the user to sign in once, instead of causing retries.
        if (error instanceof Error && 'kind' in error && error.kind === 'unauthorized' && auth.kind === 'ticket')
          deps.sessions.dropTicket(cluster.record.id, auth)
        throw error
      }
    },
  )
}

function plainQuery(query: Record<string, unknown>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(query).map(([key, value]) => {
      if (typeof value !== 'string')
        throw new AppError('bad-input', `The parameter "${key.slice(0, 40)}" may occur only once.`, {
          fields: { [key.slice(0, 40)]: 'repeated' },
        })
      return [key, value]
    }),
  )
}
