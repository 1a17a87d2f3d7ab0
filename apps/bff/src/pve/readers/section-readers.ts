import type { SectionName } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { ClusterReadings } from '@steward/cluster-state'
import type { PollIntervals } from './scheduler/intervals.ts'

export type ReadContext = {
  api: PveApi
  signal: AbortSignal
  nowSec: () => number
  /** Replaces rows of the resources by earlier ones that are still good enough. */
  keepRow?: ((row: unknown) => unknown) | undefined
}

/** How one section of the cluster state is read, and how often. */
export type SectionReader = {
  section: SectionName
  everySec: PollIntervals
  /** Reads the section. If PVE refuses for lack of permission, the section is marked `no-right` and retried rarely. */
  read(context: ReadContext): Promise<Partial<ClusterReadings>>
}

/**
 * The sections that take one call each. Sections that are read node by node are in `rounds.ts`. While no page is open,
 * all share one interval: PVE soon closes an idle connection, and a new one costs more than a call.
 */
export const sectionReaders: readonly SectionReader[] = [
  {
    section: 'resources',
    // Nothing under /cluster/resources is fresher than 10 s (pvestatd); 5 s halves the time until a change is seen.
    everySec: { watched: 5, idle: 14 },
    async read({ api, signal, nowSec, keepRow }) {
      const reply = await api.call('clusterResources', {}, { signal, keepRow })
      return { resources: reply.data, now: nowSec() }
    },
  },
  {
    section: 'status',
    // PVE answers this from memory, and nothing can be shown before the members are known. A node that leaves or returns
    // is also seen in the resources, and a lost quorum in HA's status. While a page is open, it takes turns with the
    // resources.
    everySec: { watched: 3, watchedCalm: 5, idle: 14, calm: 56 },
    read: async ({ api, signal }) => ({ status: (await api.call('clusterStatus', {}, { signal })).data }),
  },
  {
    section: 'tasks',
    // The end of a task is the first sign that a guest was started or stopped.
    everySec: { watched: 3.5, idle: 14, calm: 28 },
    read: async ({ api, signal }) => ({ tasks: (await api.call('clusterTasks', {}, { signal })).data }),
  },
  {
    section: 'ha',
    // The only list that always shows at once whether there is quorum (docs/dev/pve-behaviour.md §6.4).
    everySec: { watched: 10, watchedCalm: 15, idle: 14 },
    read: async ({ api, signal }) => ({ ha: (await api.call('clusterHaStatus', {}, { signal })).data }),
  },
  {
    section: 'configNodes',
    everySec: { watched: 120, watchedCalm: 300, idle: 300, calm: 900 },
    read: async ({ api, signal }) => ({ configNodes: (await api.call('clusterConfigNodes', {}, { signal })).data }),
  },
  {
    section: 'qdevice',
    everySec: { watched: 60, watchedCalm: 140, idle: 140, calm: 300 },
    read: async ({ api, signal }) => ({ qdevice: (await api.call('clusterConfigQdevice', {}, { signal })).data }),
  },
]
