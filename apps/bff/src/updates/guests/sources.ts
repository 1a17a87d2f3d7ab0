import type { RunRecord } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import { mayUseSsh, ownerOf } from '../../users/access/actor.ts'
import { applicationRecords } from './application-records.ts'
import type { GuestUpdateSources } from './reader-sources.ts'
import type { UpdateRecords } from './records.ts'
import { checkWebPage } from './web-page.ts'

/** `id` is null for a plan. */
export type GuestUpdateSourcesOf = (
  cluster: Cluster,
  run: Pick<RunRecord, 'user' | 'actor'> & Partial<Pick<RunRecord, 'parent' | 'planned'>> & { id: number | null },
) => GuestUpdateSources

export const createSourcesOf =
  (records: UpdateRecords, isDemo = false): GuestUpdateSourcesOf =>
  (cluster, run) => {
    const rowOf = (vmid: number) =>
      cluster
        .clusterView(run.user)
        ?.view.rows('guests')
        .find((guest) => guest.vmid === vmid)
    const own = records.forRun(cluster, run.id)
    const isAttended = run.id !== null && run.parent === null && !run.planned && ownerOf(run) === run.user
    return {
      ...own,
      saveReport: (vmid, report) => own.saveReport(vmid, { isAttended, ...report }),
      // A visitor would not wait minutes for a simulated guest.
      ...(isDemo && { watchSpeed: 15 }),
      mayEnterContainers: mayUseSsh(ownerOf(run)),
      // The guest's row lacks the link until its configuration has been polled, for example after a restart.
      webPage(vmid, notes) {
        if (rowOf(vmid)?.pageCheck?.state === 'needs-approval') return null
        const url = cluster.webPages.confirmed(String(vmid))
        return url !== null && notes.includes(url) ? url : (rowOf(vmid)?.webPage ?? null)
      },
      workingWebPage(vmid) {
        const row = rowOf(vmid)
        return row?.pageCheck?.state === 'up' ? row.webPage : null
      },
      pageState: (vmid, url) => checkWebPage(cluster, String(vmid), url),
      applications: applicationRecords(cluster, records),
    }
  }
