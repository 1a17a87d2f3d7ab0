import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import { storageVerdict, nodeVerdict } from '@steward/verdicts'
import { clusterIdLabel, guestIdLabel, quorateValue, type MetricsSource } from './metrics-source.ts'
import { lazySamples, type Metric, type MetricSample } from './text-format.ts'

/** The metrics that prometheus-pve-exporter makes from `/cluster/resources`, with its names and labels. */
export function metricsOfResources(measured: MetricsSource, now: number): Metric[] {
  const { clusterStatus, guests, nodes, storages, known } = measured
  const read = new Map(known.readings.resources?.map((row) => [row.id, row]))
  const things = [...guests.map(ofGuest), ...nodes.map(ofNode), ...storages.map(ofStorage)].map((thing) =>
    exactly(thing, read.get(thing.id)),
  )
  const cluster = clusterStatus.singleNode ? [] : [{ id: clusterIdLabel(measured), up: quorateValue(measured) }]
  const each = (value: (thing: Thing) => number | null): Iterable<MetricSample> =>
    lazySamples(things, (thing) => [{ id: thing.id }, value(thing)])
  return [
    {
      name: 'pve_up',
      help: 'Node online, guest running, storage available, cluster quorate',
      samples: lazySamples([...things, ...cluster], ({ id, up }) => [{ id }, up]),
    },
    {
      name: 'pve_disk_size_bytes',
      help: 'Size of a storage, or of the root disk of a guest or node',
      samples: each(({ disk }) => disk),
    },
    {
      name: 'pve_disk_usage_bytes',
      help: 'Used space of a storage or root disk',
      samples: each(({ diskUsed }) => diskUsed),
    },
    { name: 'pve_memory_size_bytes', help: 'Memory of a node or guest', samples: each(({ memory }) => memory) },
    { name: 'pve_memory_usage_bytes', help: 'Used memory', samples: each(({ memoryUsed }) => memoryUsed) },
    { name: 'pve_cpu_usage_ratio', help: 'CPU usage; 1 means that all CPUs are busy', samples: each(({ cpu }) => cpu) },
    { name: 'pve_cpu_usage_limit', help: 'Number of CPUs', samples: each(({ cpus }) => cpus) },
    {
      name: 'pve_uptime_seconds',
      help: 'Time since the node or guest was started',
      samples: each(({ startedAt }) => (startedAt === null ? null : Math.max(0, now - startedAt))),
    },
    ...totals(measured),
    {
      name: 'pve_lock_state',
      help: 'Present while a guest is locked',
      samples: guests.flatMap((guest): MetricSample[] =>
        guest.lock === null ? [] : [[{ id: guestIdLabel(guest), state: guest.lock }, 1]],
      ),
    },
    {
      name: 'pve_guest_info',
      help: 'Name and node of a guest',
      samples: lazySamples(guests, (guest) => [
        {
          id: guestIdLabel(guest),
          node: guest.node,
          name: guest.name ?? '',
          type: guest.kind,
          template: guest.template ? '1' : '0',
          tags: guest.tags.join(';'),
        },
        1,
      ]),
    },
    {
      name: 'pve_node_info',
      help: 'Name and id of a node',
      samples: nodes.map(({ name, nodeId }) => [
        { id: `node/${name}`, name, nodeid: String(nodeId ?? ''), level: '' },
        1,
      ]),
    },
    {
      name: 'pve_storage_info',
      help: 'Type and content of a storage',
      samples: storages.map(({ id, node, storage, kind, content }) => [
        { id: `storage/${id}`, node, storage, plugintype: kind ?? '', content: content.join(',') },
        1,
      ]),
    },
    {
      name: 'pve_storage_shared',
      help: 'Whether the storage is shared between nodes',
      samples: storages.map(({ id, shared }) => [{ id: `storage/${id}` }, shared ? 1 : 0]),
    },
  ]
}

/** The guests' traffic counters, each under its current name and the one that older dashboards use. */
function totals({ guests, known }: MetricsSource): Metric[] {
  const counted = [
    ['netIn', 'pve_network_receive_bytes', 'pve_network_receive_bytes_total', 'Received'],
    ['netOut', 'pve_network_transmit_bytes', 'pve_network_transmit_bytes_total', 'Sent'],
    ['diskRead', 'pve_disk_read_bytes', 'pve_disk_read_bytes_total', 'Read'],
    ['diskWrite', 'pve_disk_write_bytes', 'pve_disk_written_bytes_total', 'Written'],
  ] as const
  return counted.flatMap(([what, older, name, did]): Metric[] => {
    const samples = lazySamples(guests, (guest) => {
      const counters = guest.unknown === null ? known.totals.get(guest.id)?.counters : undefined
      return [{ id: guestIdLabel(guest) }, counters?.[what] ?? (guest.state === 'stopped' ? 0 : null)]
    })
    return [
      { name, kind: 'counter', help: `${did} since the guest was started`, samples },
      { name: older, help: `The same as ${name}`, samples },
    ]
  })
}

type Thing = {
  id: string
  up: number | null
  disk: number | null
  diskUsed: number | null
  memory: number | null
  memoryUsed: number | null
  cpu: number | null
  cpus: number | null
  startedAt: number | null
}

type Read = NonNullable<MetricsSource['known']['readings']['resources']>[number]

/**
 * Replaces a row's values, which are rounded to keep pages steady, with the exact ones. Unknown values stay unknown.
 */
const exactly = (thing: Thing, read: Read | undefined): Thing => ({
  ...thing,
  diskUsed: thing.diskUsed === null ? null : (read?.disk ?? thing.diskUsed),
  memoryUsed: thing.memoryUsed === null ? null : (read?.mem ?? thing.memoryUsed),
  cpu: thing.cpu === null ? null : (read?.cpu ?? thing.cpu),
})

const ofGuest = (guest: GuestRow): Thing => ({
  id: guestIdLabel(guest),
  up: guest.unknown !== null || guest.state === 'unknown' ? null : guest.state === 'running' ? 1 : 0,
  disk: guest.diskMax,
  diskUsed: guest.diskUsed,
  memory: guest.memoryMax,
  memoryUsed: guest.memory,
  cpu: guest.cpu,
  cpus: guest.cpuMax,
  startedAt: guest.startedAt,
})

const ofNode = (node: NodeRow): Thing => ({
  id: `node/${node.name}`,
  up: gaugeOf(nodeVerdict(node).isMember),
  disk: node.rootMax,
  diskUsed: node.rootUsed,
  memory: node.memoryMax,
  // As PVE's own exporter reports it.
  memoryUsed: node.memory === null ? null : node.memory + (node.arc ?? 0),
  cpu: node.cpu,
  cpus: node.cpuMax,
  startedAt: node.startedAt,
})

const storageUp = { usable: 1, full: 1, unusable: 0, unknown: null } as const

const ofStorage = (storage: StorageRow): Thing => ({
  id: `storage/${storage.id}`,
  up: storageUp[storageVerdict(storage).state],
  disk: storage.max,
  diskUsed: storage.used,
  memory: null,
  memoryUsed: null,
  cpu: null,
  cpus: null,
  startedAt: null,
})

const gaugeOf = (value: boolean | null) => (value === null ? null : value ? 1 : 0)
