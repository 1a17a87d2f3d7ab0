import { reachOf } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import {
  apiQuery,
  serverNow,
  useIsClusterAdmin,
  useSeesOnlyOwnGuests,
  useMayOpenConsole,
  useSession,
} from '../api/index.ts'
import {
  isShutdownTaskOverdue,
  seesOwnTasksOnly,
  pendingShutdownTaskOf,
  useCluster,
  useClusterId,
  useNodes,
  useFindingsBySubject,
  useStorages,
  useTasks,
} from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import type { ActionContext } from './action.ts'

const pvePort = 8006

/** The context for building actions; null until the user's permissions are known. */
export function useActionContext(): ActionContext | null {
  const t = useT()
  const cluster = useClusterId()
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const runbooks = useQuery({ ...apiQuery('listRunbooks', { params: { cluster } }), staleTime: Infinity })
  const tasks = useTasks().rows
  const context = {
    t,
    cluster,
    offered: new Set(runbooks.data),
    isSignedIn,
    hasOwnGuests: useSeesOnlyOwnGuests(cluster),
    mayOpenConsole: useMayOpenConsole('consoles', cluster),
    mayOpenShell: useMayOpenConsole('shells', cluster),
    nodes: useNodes().rows,
    storages: useStorages().rows,
    findingsOf: useFindingsBySubject().guest,
    isShutdownOverdue: (vmid: string) => isShutdownTaskOverdue(pendingShutdownTaskOf(tasks, vmid), serverNow()),
    pvePage: usePvePage(cluster),
  }
  return runbooks.isPending && isSignedIn ? null : context
}

/** Every node shows everything, so the link leads to the object's own node if its address is known, else to another. */
function usePvePage(cluster: string): ActionContext['pvePage'] {
  const t = useT()
  const nodes = useNodes().rows
  const { clusterStatus } = useCluster()
  const connections = useQuery({
    ...apiQuery('listConnections'),
    enabled: useIsClusterAdmin(cluster),
    staleTime: 60_000,
  })
  return (node, id) => {
    const endpoints = connections.data?.find((connection) => connection.id === cluster)?.endpoints ?? []
    const known =
      endpoints.find((candidate) => candidate.node === node) ?? endpoints.find(({ reachable }) => reachable !== false)
    const online = nodes.filter((row) => reachOf(row).isMember && row.address !== null)
    const reported = (online.find(({ name }) => name === node) ?? online[0])?.address
    const endpoint = known ?? (reported ? { host: reported, port: pvePort } : undefined)
    if (!endpoint)
      return {
        off: t(
          clusterStatus && seesOwnTasksOnly(clusterStatus) ? 'actions:off-no-address-right' : 'actions:off-no-address',
        ),
      }
    const { host, port } = endpoint
    const bracketed = host.includes(':') && !host.startsWith('[') ? `[${host}]` : host
    return { url: `https://${bracketed}:${port}/#v1:0:=${encodeURIComponent(id)}` }
  }
}
