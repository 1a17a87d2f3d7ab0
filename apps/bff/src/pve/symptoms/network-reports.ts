import type { PveApi } from '@steward/pve-client'
import { parseNetworkReport, parseNodeReport, type NetworkReport } from '@steward/pve-format'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Installations } from '../saved-settings/installations.ts'

type DatedReport = NetworkReport & { readAt: number }

/** What the system reports of a cluster's nodes say about their networks. */
export type NetworkReports = {
  /** From the daily report, or from a newer one that a diagnosis has asked for. Sends nothing to PVE. */
  known(node: string): Promise<DatedReport | undefined>
  /** A report costs the node several CPU seconds, so simultaneous requests share one. */
  refresh(node: string, api: PveApi): Promise<DatedReport | undefined>
}

function createNetworkReports(installations: Installations, clock: Pick<Clock, 'now'>): NetworkReports {
  const newest = new Map<string, DatedReport>()
  const running = new Map<string, Promise<DatedReport | undefined>>()
  /** An installation's entry is replaced with every save. */
  const loaded = new WeakSet<object>()

  function remember(node: string, report: NetworkReport | null, readAt: number): DatedReport | undefined {
    if (report && readAt >= (newest.get(node)?.readAt ?? 0)) newest.set(node, { ...report, readAt })
    return newest.get(node)
  }

  return {
    async known(node) {
      const installation = installations.of(node)
      if (!installation || installation.sightedAt !== null || loaded.has(installation)) return newest.get(node)
      const saved = await installations.copies.newest(node, { installation: installation.id })
      loaded.add(installation)
      return saved ? remember(node, parseNetworkReport(saved), saved.savedAt) : newest.get(node)
    },
    refresh(node, api) {
      const reading =
        running.get(node) ??
        api
          .call('nodeReport', { node })
          .then(({ data }) => remember(node, parseNetworkReport(parseNodeReport(data)), unixSeconds(clock)))
          .finally(() => running.delete(node))
      running.set(node, reading)
      return reading
    },
  }
}

const byCluster = new WeakMap<Installations, NetworkReports>()

export function networkReportsOf(installations: Installations, clock: Pick<Clock, 'now'>): NetworkReports {
  const reports = byCluster.get(installations) ?? createNetworkReports(installations, clock)
  byCluster.set(installations, reports)
  return reports
}
