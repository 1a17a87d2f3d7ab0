import { changesMembership, findRunbook, hasRunEnded, type RunRecord } from '@steward/runbooks'
import * as z from 'zod'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { ConnectionService } from '../../../clusters/connections/service.ts'
import type { SshAccessService } from '../../../channel/service.ts'
import { confirmWebPage } from '../../../health/web-checks/confirm-web-page.ts'
import { readingsOutdatedBy, readingsRepairedBy } from './outdated-readings.ts'
import type { Repair } from '../../../health/problems/recent-repairs.ts'

type Deps = {
  store: Pick<RunStore, 'childrenOf'>
  channel: Pick<SshAccessService, 'forgetNode'>
  connections: Pick<ConnectionService, 'update'>
}

/**
 * At most this many readings are refreshed at once. More are left to the regular polls, which keep to the request
 * budget.
 */
const maxReadings = 24
const Named = z.object({ node: z.string().optional(), name: z.string().optional() })

/** Refreshes the cluster state after a run has ended, stopped or added a node's address. */
export async function refreshAfterRun(
  run: RunRecord,
  cluster: Cluster,
  { store, channel, connections }: Deps,
): Promise<void> {
  // Without the added address, corosync.conf would look wrong while corosync restarts.
  if (run.runbook === 'node-address' && run.steps.findLast(({ state }) => state === 'done')?.id === 'reach')
    await cluster.clusterView(run.user)?.poller.readNow(readingsOutdatedBy([run]))
  if (!hasRunEnded(run) && run.state !== 'needs-attention') return
  const { node, name } = (changesMembership(run) && Named.safeParse(run.input).data) || {}
  const { id, name: shown, endpoints } = cluster.record
  if (
    run.runbook === 'node-remove' &&
    node !== undefined &&
    run.steps.some((step) => step.id === 'remove' && step.proven)
  )
    await channel.forgetNode(id, node)
  // A single node's connection is named after the node, unless a user has chosen a name.
  const isUnnamed = endpoints.some((endpoint) => endpoint.node === shown)
  if (run.runbook === 'cluster-create' && run.state === 'succeeded' && name !== undefined && isUnnamed)
    await connections.update(id, { name }, run)
  // A reading that PVE has refused is otherwise not tried again for half an hour.
  if (run.runbook === 'journal-access' || run.runbook === 'reading-access') cluster.wake()
  // Mounts and boot partitions are only known from the saved settings.
  if (findRunbook(run.runbook)?.changes?.includes('disks'))
    await cluster.installations.update(Named.safeParse(run.input).data?.node ?? '', {
      outdatedAt: run.endedAt ?? run.startedAt,
    })
  await confirmWebPage(run, cluster)
  if (run.parent !== null) return
  const children = await store.childrenOf(run.id)
  const runs = [run, ...children.map(({ record }) => record)]
  const outdated = [...runs.flatMap(readingsRepairedBy), ...readingsOutdatedBy(runs)].slice(0, maxReadings)
  cluster.noteRepairs(runs.flatMap(toRepair))
  const poller = cluster.clusterView(run.user)?.poller
  // Locks, tags and new guests are in PVE's lists.
  await Promise.all([poller?.listsNow(), poller?.readNow(outdated)])
  cluster.showChange()
}

function toRepair({ runbook, input, state }: RunRecord): Repair[] {
  const book = state === 'succeeded' ? findRunbook(runbook) : undefined
  return book ? [{ runbook, subject: book.subject(input) }] : []
}
