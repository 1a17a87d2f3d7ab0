import type { SpaceReport } from '@steward/contracts'
import { reportSpace, type ExternalClient, type SpacePlace } from '@steward/runbooks'
import { reportsNoSize } from '@steward/verdicts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import { AppError } from '../../runtime/app-error.ts'
import { readFileSystemGrowth } from '../../history/states/file-system-growth.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { SshAccessService } from '../../channel/service.ts'
import type { Actor } from '../../users/access/actor.ts'
import { throwReadError } from '../runs/execute/errors.ts'
import { createPveReader } from '../runs/reader/pve-reader.ts'
import { shellReads } from '../runs/reader/shell-reads.ts'
import { wayOf } from '../runs/plan/plan-reader.ts'

export type SpaceReportDeps = {
  clock: Clock
  history: HistoryStore
  webClient: ExternalClient
  channel: Pick<SshAccessService, 'ask' | 'provenNodes'>
}

/** Reads exactly as the plan of `free-space` will, so that both find the same proposals. */
export async function readSpaceReport(
  actor: Actor,
  place: SpacePlace,
  { clock, history, webClient, channel }: SpaceReportDeps,
): Promise<SpaceReport> {
  const { cluster, user, clusterView } = actor
  // PVE would try to resolve an unknown node's name.
  if (!clusterView.poller.clusterState().nodes.has(place.node)) throw new AppError('not-found', 'Node not found.')
  const shell = shellReads({ channel, cluster: cluster.record.id, user, actor })
  const growthInside = (vmid: number) =>
    readFileSystemGrowth({ clock, store: history, cluster: cluster.record.id, clusterView }, vmid)
  const report = await reportSpace(
    createPveReader({ ...wayOf(actor), clock, outside: webClient, shell }),
    place,
    growthInside,
  ).catch(throwReadError)
  if (report) return report
  const row = clusterView.poller.clusterState().storages.get(`${place.node}/${place.storage}`)
  const hasNoSize = row && clusterView.view.access.row.storages(row) && reportsNoSize(row)
  throw new AppError(
    'not-found',
    hasNoSize
      ? 'This storage does not report its size. A Backup Server only does to an account with Datastore.Audit on the whole datastore.'
      : 'This node has no active storage with this ID.',
  )
}
