import { guestVerdict } from '@steward/verdicts'
import { backupMetrics } from './backup-metrics.ts'
import { exporterServiceMetrics } from './exporter-metrics.ts'
import { guestIdLabel, quorateValue, type MetricsSource } from './metrics-source.ts'
import { metricsOfResources } from './resources.ts'
import { lazySamples, serializeMetrics, type Metric } from './text-format.ts'
import { upsMetrics } from './ups-metrics.ts'

/**
 * Uses the names and labels of prometheus-pve-exporter, so that users' dashboards and alerts keep working. Metrics with
 * `steward_` exist only here.
 */
export const renderClusterMetrics = (measured: MetricsSource, now: number): Iterable<string> =>
  serializeMetrics([
    ...metricsOfResources(measured, now),
    ...exporterServiceMetrics(measured),
    ...ownMetrics(measured, now),
    ...backupMetrics(measured),
    ...upsMetrics(measured.clusterStatus.ups),
  ])

const worksValues = { works: 1, down: 0, off: null, changing: null, unknown: null } as const

function ownMetrics(measured: MetricsSource, now: number): Metric[] {
  const { clusterStatus, findings, readAt } = measured
  const { version, quorum, connection, requestsPerMinute } = clusterStatus
  const gauge = (name: string, help: string, value: number | null): Metric => ({ name, help, samples: [[{}, value]] })
  const open = findings.filter((row) => row.state === 'open' && row.onPurpose === null && row.under === null)
  return [
    {
      name: 'pve_version_info',
      help: 'Release of PVE',
      samples: version === null ? [] : [[{ release: version.split('.').slice(0, 2).join('.'), version }, 1]],
    },
    gauge('steward_quorate', 'Whether the cluster has quorum', quorateValue(measured)),
    gauge('steward_votes_present', 'Votes present', quorum.present),
    gauge('steward_votes_needed', 'Votes needed for quorum', quorum.needed),
    gauge('steward_connected', 'Whether Steward can read the cluster', connection.state === 'connected' ? 1 : 0),
    gauge(
      'steward_data_age_seconds',
      'Time since the cluster was last read',
      readAt === null ? null : Math.max(0, now - readAt),
    ),
    gauge('steward_requests_per_minute', 'Requests that Steward sends to PVE', requestsPerMinute),
    {
      name: 'steward_guest_works',
      help: 'Whether a guest runs and its web page answers. Absent while it is off on purpose, being changed or unknown',
      samples: lazySamples(connection.state === 'connected' ? measured.guests : [], (guest) => [
        { id: guestIdLabel(guest) },
        worksValues[guestVerdict(guest, quorum).state],
      ]),
    },
    {
      name: 'steward_problems',
      help: 'Open problems',
      samples: (['critical', 'warning', 'notice'] as const).map((severity) => [
        { severity },
        open.filter((row) => row.severity === severity).length,
      ]),
    },
    {
      name: 'steward_problem',
      help: 'Present for each open problem',
      samples: open.map(({ rule, severity, subject }) => [
        { rule, severity, subject: `${subject.kind}/${subject.id}` },
        1,
      ]),
    },
  ]
}
