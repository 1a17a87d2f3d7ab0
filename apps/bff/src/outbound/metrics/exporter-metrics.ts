import { isSettingEnabled } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import { clusterIdLabel, guestIdLabel, type MetricsSource } from './metrics-source.ts'
import { stateSetSamples, lazySamples, type Metric, type MetricSample } from './text-format.ts'

const guestStates =
  'stopped request_stop request_start request_start_balance started fence recovery migrate relocate freeze error'
const nodeStates = 'online maintenance unknown fence gone'
const subscriptionStates = 'new notfound active invalid expired suspended'

/** The metrics that prometheus-pve-exporter reads beyond PVE's list of resources, with its names and labels. */
export const exporterServiceMetrics = (measured: MetricsSource): Metric[] => [
  ...ofCluster(measured),
  ...ofGuests(measured),
  ...ofReplication(measured),
  ...ofSubscriptions(measured),
]

/** Users without permissions on the cluster see only guests. */
const seesCluster = ({ clusterStatus }: MetricsSource) => clusterStatus.quorum.unknown !== 'no-right'

function ofCluster(measured: MetricsSource): Metric[] {
  const id = clusterIdLabel(measured)
  const { status, qdevice } = measured.known.readings
  const seen = seesCluster(measured)
  const row = seen ? status?.find(({ type }) => type === 'cluster') : undefined
  const helper = seen && qdevice && Object.keys(qdevice).length > 0 ? qdevice : null
  const said = (name: string) => {
    const word = helper?.[name]
    return typeof word === 'string' ? word : ''
  }
  return [
    {
      name: 'pve_cluster_info',
      help: 'Size of the cluster and version of its configuration',
      samples: row
        ? [
            [
              {
                id,
                nodes: String(row.nodes ?? ''),
                quorate: row.quorate ? '1' : '0',
                version: String(row.version ?? ''),
              },
              1,
            ],
          ]
        : [],
    },
    {
      name: 'pve_qdevice_up',
      help: 'Whether the QDevice is connected',
      samples: helper ? [[{ id }, said('State') === 'Connected' ? 1 : 0]] : [],
    },
    {
      name: 'pve_qdevice_info',
      help: 'Settings of the QDevice',
      samples: helper
        ? [
            [
              {
                id,
                model: said('Model'),
                algorithm: said('Algorithm'),
                qnetd_host: said('QNetd host'),
                tie_breaker: said('Tie-breaker'),
                state: said('State'),
              },
              1,
            ],
          ]
        : [],
    },
  ]
}

function* haStates({ guests, nodes }: MetricsSource): Generator<MetricSample> {
  for (const guest of guests)
    if (guest.ha !== null)
      yield* stateSetSamples({ id: guestIdLabel(guest) }, 'state', guestStates.split(' '), guest.ha)
  for (const { name, maintenance, ...node } of nodes)
    if (reachOf(node).isMember)
      yield* stateSetSamples(
        { id: `node/${name}` },
        'state',
        nodeStates.split(' '),
        maintenance ? 'maintenance' : 'online',
      )
}

function ofGuests(measured: MetricsSource): Metric[] {
  const { guests, known } = measured
  const left = known.inputs.notBackedUp.read.get(clusterWideKey)?.value
  const unsaved = new Set(left?.map(({ vmid }) => String(vmid)))
  const seen = guests.filter(({ id }) => unsaved.has(id))
  return [
    {
      name: 'pve_ha_state',
      help: 'HA state of a guest that HA manages, and of a node',
      samples: haStates(measured),
    },
    {
      name: 'pve_onboot_status',
      help: 'Whether the guest starts with its node',
      samples: lazySamples(guests, (guest) => {
        const config = known.inputs.guestConfigs.read.get(guest.id)?.value.values
        return [
          { id: guestIdLabel(guest), node: guest.node, type: guest.kind },
          config ? Number(isSettingEnabled(config, 'onboot')) : null,
        ]
      }),
    },
    {
      name: 'pve_not_backed_up_total',
      help: 'Number of guests without a backup job',
      samples: [[{ id: clusterIdLabel(measured) }, left ? seen.length : null]],
    },
    {
      name: 'pve_not_backed_up_info',
      help: 'Present for a guest without a backup job',
      samples: lazySamples(seen, (guest) => [{ id: guestIdLabel(guest) }, 1]),
    },
  ]
}

function ofReplication({ guests, known }: MetricsSource): Metric[] {
  const rows = new Map(guests.map((guest) => [guest.id, guest]))
  const all = [...known.inputs.nodeReplication.read].flatMap(([node, { value }]) =>
    value.flatMap((job) => {
      const guest = rows.get(String(job.guest))
      // After a migration, the former node's list may still contain the job.
      return guest?.node === node ? [{ ...job, guest, node }] : []
    }),
  )
  const each = (value: (job: (typeof all)[number]) => number | undefined): MetricSample[] =>
    all.map((job) => [{ id: job.id }, value(job) ?? null])
  return [
    {
      name: 'pve_replication_info',
      help: 'Guest and target of a replication job',
      samples: all.map(({ id, guest, node, target }) => [
        { id, type: 'local', source: `node/${node}`, target: `node/${target}`, guest: guestIdLabel(guest) },
        1,
      ]),
    },
    {
      name: 'pve_replication_duration_seconds',
      help: 'Duration of the last replication',
      samples: each(({ duration }) => duration),
    },
    {
      name: 'pve_replication_last_sync_timestamp_seconds',
      help: 'When the replication job last succeeded',
      samples: each((job) => job.last_sync),
    },
    {
      name: 'pve_replication_last_try_timestamp_seconds',
      help: 'When the replication job last started',
      samples: each((job) => job.last_try),
    },
    {
      name: 'pve_replication_next_sync_timestamp_seconds',
      help: 'When the replication job runs next',
      samples: each((job) => job.next_sync),
    },
    {
      name: 'pve_replication_failed_syncs',
      help: 'Failures since the replication job last succeeded',
      samples: each((job) => job.fail_count),
    },
  ]
}

function ofSubscriptions(measured: MetricsSource): Metric[] {
  const found = seesCluster(measured)
    ? measured.nodes.flatMap(({ name }) => {
        const read = measured.known.inputs.nodeSubscription.read.get(name)
        return read ? [{ id: `node/${name}`, ...read.value }] : []
      })
    : []
  return [
    {
      name: 'pve_subscription_info',
      help: 'Level of the subscription of a node',
      samples: found.map(({ id, level }) => [{ id, level: level ?? 'unknown' }, 1]),
    },
    {
      name: 'pve_subscription_status',
      help: 'Status of the subscription of a node',
      samples: found.flatMap(({ id, status }) =>
        stateSetSamples({ id }, 'status', subscriptionStates.split(' '), status),
      ),
    },
    {
      name: 'pve_subscription_next_due_timestamp_seconds',
      help: 'When the subscription of a node ends',
      samples: found.map(({ id, nextduedate }) => {
        const due = Date.parse(nextduedate ?? '')
        return [{ id }, Number.isNaN(due) ? null : due / 1000]
      }),
    },
  ]
}
