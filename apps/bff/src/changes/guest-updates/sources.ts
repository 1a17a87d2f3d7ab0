import type { RunRecord } from '@steward/runbooks'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { UrlChecks } from '../../users/boards/url-checks.ts'
import { mayUseSsh, ownerOf } from '../runs/actor.ts'
import type { GuestUpdateSources } from './reader.ts'
import type { UpdateRecords } from './records.ts'

/** `id` is null for a plan. */
export type GuestUpdateSourcesOf = (
  cluster: Cluster,
  run: Pick<RunRecord, 'user' | 'actor'> & { id: number | null },
) => GuestUpdateSources

export const createSourcesOf =
  (records: UpdateRecords, answers: UrlChecks['isUp']): GuestUpdateSourcesOf =>
  (cluster, run) => ({
    ...records.forRun(cluster, run.id),
    mayEnterContainers: mayUseSsh(ownerOf(run)),
    webPage(vmid) {
      const guests = cluster.clusterView(run.user)?.view.rows('guests')
      return guests?.find((guest) => guest.vmid === vmid)?.webPage ?? null
    },
    answers,
  })
