import { z } from 'zod'
import { ClusterStatus } from './cluster.ts'
import { FindingRow } from './findings.ts'

export const UpdatesSummary = z
  .object({
    packages: z.int(),
    security: z.array(z.string()).describe('Packages whose changelog mentions a vulnerability.'),
    unchecked: z.int().describe('Packages whose changelog has not been read, so they may be security fixes too.'),
    unknown: z
      .array(
        z.object({
          node: z.string(),
          why: z.enum(['no-right', 'offline', 'read-failed', 'not-read-yet', 'not-refreshed']),
        }),
      )
      .describe(
        'Nodes without a usable list of updates. `not-refreshed`: the list is empty, but no refresh is known to ' +
          'have succeeded.',
      ),
    byNode: z
      .record(z.string(), z.object({ packages: z.int(), security: z.int() }))
      .exactOptional()
      .describe('The numbers of each node that has a usable list.'),
    isReading: z.boolean().describe('More data is being read; poll again in a few seconds.'),
  })
  .describe('Pending package updates. A package counts once, however many nodes need it.')
export type UpdatesSummary = z.infer<typeof UpdatesSummary>

export const GuestUpdatesSummary = z
  .object({
    packages: z.int(),
    security: z.array(z.string()).describe('The packages with security fixes, each named once.'),
    unmarked: z.int().describe('Guests with updates whose package manager does not mark security fixes.'),
    unchecked: z.int().describe('Guests that could not be checked.'),
    applications: z.int().describe('Applications with a newer image.'),
  })
  .describe('The waiting updates of the running guests for which updates are turned on.')
export type GuestUpdatesSummary = z.infer<typeof GuestUpdatesSummary>

export const JobSummary = z
  .object({
    id: z.string(),
    comment: z.string().nullable(),
    nextRun: z.number().nullable(),
    guests: z.array(z.string()),
  })
  .describe('An enabled backup job. `guests`: the VMIDs that it covers.')
export type JobSummary = z.infer<typeof JobSummary>

export const ClusterSummary = z
  .object({
    updates: UpdatesSummary,
    guestUpdates: GuestUpdatesSummary,
    jobs: z.array(JobSummary).nullable().describe('null: not known.'),
    disks: z
      .record(z.string(), z.object({ total: z.int(), passed: z.int() }))
      .describe('By node, where known: its disks, and how many of them passed their last SMART check.'),
    forecasts: z
      .array(z.object({ id: z.string(), days: z.number() }))
      .describe('The days until each of the fullest storages is full, if it grows steadily; the earliest first.'),
    guestFillsFirst: z
      .object({ id: z.string(), days: z.number() })
      .nullable()
      .describe(
        'Among the fullest guests, the one whose file system will be full first (`id` is its VMID); null without a forecast.',
      ),
    fillsFirst: z
      .object({ id: z.string(), days: z.number() })
      .nullable()
      .describe('The storage that will be full first if it keeps growing (`id` of its row); null without a forecast.'),
  })
  .describe('What the overview needs in addition to the live lists.')
export type ClusterSummary = z.infer<typeof ClusterSummary>

export const BackupTally = z
  .object({
    succeeded: z.int(),
    failed: z.int(),
    older: z.int().describe('Guests in a job that have no backup from last night. The job may be a weekly one.'),
    unknown: z.int().describe('Guests that are or may be in a job, and whose backups are unknown.'),
    hasJobs: z.boolean().nullable().describe('Whether there are backup jobs; null if that is not known.'),
    newestAt: z.number().nullable(),
  })
  .describe("The number of guests by the outcome of last night's backup.")
export type BackupTally = z.infer<typeof BackupTally>

export const ClusterListEntry = z
  .object({
    id: z.string().describe('The `{cluster}` in the paths of other operations.'),
    name: z.string(),
    state: z
      .object({
        facts: ClusterStatus,
        readAt: z.number().nullable(),
        findings: z
          .array(FindingRow)
          .describe('The unresolved warnings and critical problems, without their evidence.'),
        nodes: z.object({ online: z.int(), all: z.int() }),
        guests: z.object({ running: z.int(), unknown: z.int() }),
        backups: BackupTally,
        updates: UpdatesSummary,
      })
      .nullable(),
  })
  .describe(
    'A cluster in the list of all clusters. `state` is null if the user is not signed in to it, or the API token was not checked there.',
  )
export type ClusterListEntry = z.infer<typeof ClusterListEntry>
