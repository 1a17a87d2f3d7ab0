import { findRunbook, type RunRecord, serverTraitsOf } from '@steward/runbooks'
import * as z from 'zod'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import { readingsOutdatedBy, readingsRepairedBy } from './outdated-readings.ts'
import type { Repair } from '../../../health/problems/recent-repairs.ts'

/**
 * At most this many readings are refreshed at once. More are left to the regular polls, which keep to the request
 * budget.
 */
const maxReadings = 24
const OnNode = z.object({ node: z.string() })

/** Refreshes the cluster state after a run has ended or stopped. */
export async function refreshAfterRun(
  run: RunRecord,
  cluster: Cluster,
  store: Pick<RunStore, 'childrenOf'>,
): Promise<void> {
  if (serverTraitsOf(run.runbook).grantsReading) cluster.wake()
  // Mounts and boot partitions are only known from the saved settings.
  if (findRunbook(run.runbook)?.changes?.includes('disks'))
    await cluster.installations.update(OnNode.safeParse(run.input).data?.node ?? '', {
      outdatedAt: run.endedAt ?? run.startedAt,
    })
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
