import { reportDelaySec, type InternalRuleInput } from '@steward/diagnostics'
import type { PveApi } from '@steward/pve-client'
import { parseNetworkReport, parseNodeReport, type NetworkReport } from '@steward/pve-format'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { emptyInternalInput } from '../problems/rule-inputs.ts'

type DatedReport = NetworkReport & { readAt: number }

/** What the system reports of a cluster's nodes say about their networks. */
export type NetworkReports = {
  /** From the daily report, or from a newer one that a user has asked for. Sends nothing to PVE. */
  known(node: string): Promise<DatedReport | undefined>
  /** A report costs the node several CPU seconds, so simultaneous requests share one. */
  refresh(node: string, api: PveApi): Promise<DatedReport | undefined>
  /** The same object until something changes. Reading it loads the reports that were saved since. */
  ruleInput(): InternalRuleInput['nodeLinks']
}

function createNetworkReports(cluster: Cluster, clock: Pick<Clock, 'now'>): NetworkReports {
  const { installations } = cluster
  let input = { ...emptyInternalInput.nodeLinks, value: new Map<string, DatedReport>() }
  const running = new Map<string, Promise<DatedReport | undefined>>()
  const refreshedAt = new Map<string, number>()
  /** An installation's entry is replaced with every save. */
  const loads = new WeakMap<object, Promise<unknown>>()

  function remember(node: string, report: NetworkReport | null, readAt: number): DatedReport | undefined {
    if (report && readAt >= (input.value.get(node)?.readAt ?? 0)) {
      // A copy, because the parts of a string keep the whole report in memory.
      input = { ...input, readAt, value: new Map(input.value).set(node, { ...structuredClone(report), readAt }) }
      cluster.showChange()
    }
    return input.value.get(node)
  }

  async function known(node: string): Promise<DatedReport | undefined> {
    const installation = installations.of(node)
    if (!installation || installation.sightedAt !== null) return input.value.get(node)
    const load =
      loads.get(installation) ??
      installations.copies.newest(node, { installation: installation.id }).then(
        (saved) =>
          saved &&
          saved.savedAt - reportDelaySec > (refreshedAt.get(node) ?? 0) &&
          remember(node, parseNetworkReport(saved), saved.savedAt),
        // The links then stay unknown until the next save.
        () => null,
      )
    loads.set(installation, load)
    await load
    return input.value.get(node)
  }

  return {
    known,
    ruleInput() {
      for (const installation of installations.all()) if (!loads.has(installation)) void known(installation.node)
      return input
    },
    refresh(node, api) {
      const reading =
        running.get(node) ??
        api
          .call('nodeReport', { node })
          .then(({ data }) => {
            refreshedAt.set(node, unixSeconds(clock))
            return remember(node, parseNetworkReport(parseNodeReport(data)), unixSeconds(clock))
          })
          .finally(() => running.delete(node))
      running.set(node, reading)
      return reading
    },
  }
}

const byCluster = new WeakMap<Cluster, NetworkReports>()

export function networkReportsOf(cluster: Cluster, clock: Pick<Clock, 'now'>): NetworkReports {
  return byCluster.getOrInsertComputed(cluster, () => createNetworkReports(cluster, clock))
}

export const nodeLinksInput = (cluster: Cluster | null, clock: Pick<Clock, 'now'>): InternalRuleInput['nodeLinks'] =>
  cluster ? networkReportsOf(cluster, clock).ruleInput() : emptyInternalInput.nodeLinks
