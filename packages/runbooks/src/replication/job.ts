import type { RunCheck, RunSubject } from '@steward/contracts'
import { suggestCalendarEvent } from '@steward/pve-format'
import { block, listChecks, type PermissionRule, type Permission } from '../define-runbook.ts'
import { number, text, type FieldOptions } from '../form/fields.ts'
import type { ConfiguredGuest, PveReader, ReplicationJobNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'

/** pve-guest-common: src/PVE/ReplicationConfig.pm, parse_replication_job_id */
export const jobIdField = () =>
  text({
    label: 'replication.id',
    max: 20,
    pattern: /^[1-9]\d{2,8}-\d{1,9}$/,
    rule: say('replication.id-rule'),
    given: true,
  })

export const vmidOf = (id: string): number => Number(id.split('-')[0])
export const jobSubject = ({ id }: { id: string }): RunSubject => ({ kind: 'guest', id: String(vmidOf(id)) })

const day = '(mon|tue|wed|thu|fri|sat|sun)'
const days = String.raw`${day}(\.\.${day})?(,${day}(\.\.${day})?)*`
const hour = String.raw`([01]?\d|2[0-3])`
const hours = String.raw`(\*(/([1-9]|1\d|2[0-3]))?|${hour}(,${hour})*)`
const everyMinutes = String.raw`\*/([1-9]|[1-5]\d)`

/** PVE's schedule for a job that has none. */
export const defaultSchedule = '*/15'

/** The common calendar events. A number alone is left out: PVE reads it as a minute, users as an hour. */
export const scheduleField = (options: FieldOptions) =>
  text({
    label: 'replication.schedule',
    help: 'replication.schedule-help',
    max: 128,
    pattern: new RegExp(String.raw`^(hourly|daily|(${days} )?(${everyMinutes}|${hours}:[0-5]\d))$`),
    rule: say('replication.schedule-rule'),
    expand(value) {
      // Only what PVE cannot read: its `weekly` is another day than that of cron.
      const schedule = /^@|[a-z]-[a-z]|^(\S+ ){4}/i.test(value) ? suggestCalendarEvent(value) : null
      return schedule === null ? null : { schedule }
    },
    ...options,
  })

export const rateField = (options: FieldOptions) =>
  number({ label: 'replication.rate', help: 'replication.rate-help', min: 1, max: 100_000, unit: 'MB/s', ...options })

export const commentField = (options: FieldOptions) =>
  text({ label: 'replication.comment', min: 1, max: 200, pattern: /^\P{Cc}+$/u, ...options })

export type ClusterReadings = {
  quorate: boolean | null
  /** From the cluster's files, so that the jobs of an offline node can be edited too. */
  guest: Pick<ConfiguredGuest, 'name' | 'node'> | null
  isHaManaged: boolean
  offline: readonly string[]
  /** PVE 8 has no privilege for replication. */
  isPve8: boolean
}

export async function readCluster(vmid: number, pve: PveReader): Promise<ClusterReadings> {
  const [guest, nodes, quorate] = await Promise.all([pve.guest.filed(vmid), pve.cluster.nodes(), pve.cluster.quorate()])
  const version = nodes.find(({ name }) => name === guest?.node)?.version ?? nodes.find((node) => node.version)?.version
  return {
    quorate,
    guest: guest && { name: guest.name, node: guest.node },
    isHaManaged: guest?.ha.managed ?? false,
    offline: nodes.flatMap(({ name, online }) => (online ? [] : [name])),
    isPve8: version?.startsWith('8.') ?? false,
  }
}

export const findJob = async (pve: PveReader, id: string): Promise<ReplicationJobNow | null> =>
  (await pve.storage.replicationJobs()).find((job) => job.id === id) ?? null

export type JobReadings = ClusterReadings & { job: ReplicationJobNow | null }

export const readJob = async ({ id }: { id: string }, pve: PveReader): Promise<JobReadings> => ({
  ...(await readCluster(vmidOf(id), pve)),
  job: await findJob(pve, id),
})

export const jobTitleParams = (id: string, { guest }: Pick<ClusterReadings, 'guest'>) => ({
  id,
  name: guest?.name ?? String(vmidOf(id)),
})

export const jobChecks = (id: string, readings: JobReadings): RunCheck[] =>
  listChecks(
    quorateCheck(readings),
    !readings.job && block('job', say('replication.missing', { id })),
    readings.job?.isRemoving && block('removing', say('replication.removing', { id })),
  )

/** pve-manager: PVE/API2/ReplicationConfig.pm */
export const replicationPermission = (vmid: number, isPve8: boolean): Permission =>
  isPve8 ? { path: '/storage', privilege: 'Datastore.Allocate' } : { path: `/vms/${vmid}`, privilege: 'VM.Replicate' }

export const replicationPermissions: readonly PermissionRule<{ id: string } | { vmid: number }, ClusterReadings>[] = [
  { privilege: 'VM.Replicate', or: 'Datastore.Allocate' },
  (input, { isPve8 }) => [replicationPermission('id' in input ? vmidOf(input.id) : input.vmid, isPve8)],
]
