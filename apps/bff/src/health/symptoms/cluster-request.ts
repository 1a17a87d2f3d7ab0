import { readingOf } from '@steward/diagnostics'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterView } from '../../clusters/views.ts'
import type { PageMonitor } from '../web-checks/monitor.ts'
import type { DiagnosisRequest } from './context.ts'
import { networkReportsOf } from './network-reports.ts'

type Sources = { cluster: Cluster; clusterView: ClusterView; pages: Pick<PageMonitor, 'probeGuest'>; clock: Clock }

/** What a running server adds to a diagnosis. The caller adds the credentials that belong to the view. */
export function diagnosisRequestOf(
  { cluster, clusterView, pages, clock }: Sources,
  vmid: string,
): Omit<DiagnosisRequest, 'api' | 'permissions'> {
  const inputs = clusterView.diagnosis.inputs()
  if (!inputs) throw new AppError('not-found', `There is no guest ${vmid} that you may see.`)
  return {
    clusterView,
    vmid,
    clock,
    inputs,
    guestSince: (id) => clusterView.originOf(id).since,
    problems: clusterView.view.rows('findings').filter(({ state }) => state === 'open'),
    reports: networkReportsOf(cluster, clock),
    onAgentAnswer() {
      // Its problem would otherwise stay until the next ping, which can be hours away.
      if (readingOf(inputs.agents, vmid)?.answers === false)
        void clusterView.poller.readNow([{ round: 'agents', target: vmid, withinMs: 0 }]).catch(() => null)
    },
    requestPage: () => pages.probeGuest(cluster.record.id, vmid),
  }
}
