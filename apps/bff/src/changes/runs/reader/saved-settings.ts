import { readPath } from '@steward/pve-client'
import { ReadRefused, type NodeReader, type PveReader } from '@steward/runbooks'
import type { NodeReport } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import { findHangingStorage, readReport } from '../../../rebuild/saved-settings/read-settings.ts'
import { createReportMemory, type ReportMemory } from '../../../rebuild/saved-settings/report-memory.ts'
import type { ReaderContext } from './reader-context.ts'
import { isAdminOfAllGuests } from '../../../users/access/actor.ts'

/** The last report that was read in each cluster for a caller that accepts an older one. */
const recent = new WeakMap<object, { user: string; node: string; atMs: number; report: Promise<NodeReport> }>()
const memories = new WeakMap<object, ReportMemory>()

export const savedSettingsReads = ({
  api,
  clock,
  cluster,
  user,
  clusterState,
}: ReaderContext): Pick<NodeReader, 'savedSettings' | 'report'> => ({
  async savedSettings(node, installation) {
    const { installations } = cluster
    if (!installations || !isAdminOfAllGuests({ cluster, user })) return null
    return installation === undefined
      ? installations.toRebuild(node, reachOf(clusterState().nodes.get(node)).isMember)
      : installations.copies.newest(node, { installation })
  },
  async report(node, options) {
    const last = recent.get(cluster)
    if (
      typeof options === 'object' &&
      last?.user === user &&
      last.node === node &&
      clock.monotonic() - last.atMs < options.maxAgeSec * 1000
    )
      return last.report
    const hanging = findHangingStorage(clusterState(), node)
    if (hanging !== null) throw new ReadRefused(`the report of ${node} would wait for ${hanging}, which hangs`)
    const pve: Pick<PveReader, 'get'> = { get: (path, ...[args]) => readPath(api(), path, args) }
    if (options === 'or-earlier') {
      const memory = memories.getOrInsertComputed(cluster, () => createReportMemory(clock))
      return memory(pve, { node, installation: cluster.installations?.of(node)?.id })
    }
    const report = readReport(pve, node)
    if (options) recent.set(cluster, { user, node, atMs: clock.monotonic(), report })
    return report
  },
})
