import type { RunCheck } from '@steward/contracts'
import { parseVmidList, suggestCalendarEvent, toAscii, type StoredSettings } from '@steward/pve-format'
import { acceptsData } from '@steward/verdicts'
import * as z from 'zod'
import { block, listChecks, ok, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, guests, number, storage, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { compareNames, fieldValueOf } from '../form/suggest.ts'
import { readEntries } from '../resource/entries.ts'
import { defineOperation } from '../resource/operations.ts'
import { excludedDiskChecks, excludedDisksIn, type ExcludedDisks } from '../shared/guest/excluded-volumes.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { selectedGuests } from './job.ts'
import {
  deletedVolumes,
  deletionChecks,
  mayDelete,
  previewRetention,
  retentionChecks,
  retentionImpact,
  scheduleChecks,
  type GuestRetention,
} from './preview.ts'
import { jobResource, readEnabledJobs } from './resource.ts'
import { readSubvolumes, subvolumeChecks, type SubvolumeReadings } from './subvolumes.ts'

const hasOwnRules = (about: FormContext): boolean => fieldValueOf(about, 'retention') !== 'storage'

const Input = z
  .object({
    which: choice(
      [
        { value: 'all', label: 'job.all', help: 'job.all-why' },
        { value: 'some', label: 'job.some' },
      ],
      { label: 'job.which' },
    ).default('all'),
    vmids: guests({
      label: 'job.some',
      isLimit: true,
      max: 500,
      shown: (about) => fieldValueOf(about, 'which') === 'some',
      fits: ({ template }) => !template,
    }).optional(),
    storage: storage({
      label: 'job.storage',
      fits: ({ content }) => content.includes('backup'),
      suggest: ({ storages }) =>
        storages
          .filter((row) => acceptsData(row) && row.content.includes('backup'))
          .toSorted((a, b) => Number(b.shared) - Number(a.shared) || compareNames(a.storage, b.storage))[0]?.storage ??
        null,
    }),
    days: choice(
      [
        { value: 'daily', label: 'job.daily' },
        { value: 'sun', label: 'job.weekly' },
      ],
      { label: 'job.days' },
    ).default('daily'),
    time: text({
      label: 'job.time',
      help: 'job.time-why',
      max: 5,
      pattern: /^([01]\d|2[0-3]):[0-5]\d$/,
      rule: say('job.time-rule'),
      expand(value) {
        const [, hour, minute] = /^(\d\d?)[:.](\d\d)(?::00)?$/.exec(suggestCalendarEvent(value) ?? toAscii(value)) ?? []
        return hour === undefined ? null : { time: `${hour.padStart(2, '0')}:${minute}` }
      },
      initial: () => '02:30',
    }),
    retention: choice(
      [
        { value: 'own', label: 'job.keep-own' },
        { value: 'storage', label: 'job.keep-storage', help: 'job.keep-storage-why' },
      ],
      {
        label: 'job.keep',
        ifOmitted: 'planned',
        suggest: (about) =>
          about.storages.some((row) => row.storage === fieldValueOf(about, 'storage') && row.kind === 'pbs')
            ? 'storage'
            : 'own',
      },
    ).optional(),
    'keep-daily': number({
      isLimit: true,
      label: 'job.recent',
      help: 'job.recent-why',
      min: 1,
      max: 365,
      shown: hasOwnRules,
    }).default(7),
    'keep-weekly': number({ isLimit: true, label: 'job.keep-weekly', min: 0, max: 104, shown: hasOwnRules }).default(4),
    'keep-monthly': number({
      isLimit: true,
      label: 'job.keep-monthly',
      min: 0,
      max: 60,
      advanced: true,
      shown: hasOwnRules,
    }).default(0),
  })
  .refine(({ which, vmids }) => which === 'all' || vmids !== undefined, refinementError(say('rule.choose'), 'vmids'))
type Input = z.infer<typeof Input>
type Readings = {
  content: readonly string[] | null
  /** Nodes without access to the storage. */
  without: readonly string[]
  same: string | null
  isBackupServer: boolean
  /** The input has no `retention`, and the storage prunes by itself. */
  leavesRetention?: true
  /** Guests whose backups will lack disks. */
  partial: readonly (ExcludedDisks & { vmid: number })[]
  preview:
    | (SubvolumeReadings & { nextRuns: readonly number[] | null; retention: readonly GuestRetention[] | null })
    | null
}

/** Creates a job with which PVE makes backups on a schedule. */
export const backupJobCreate = defineOperation(jobResource, 'create', {
  id: 'backup-job-create',
  input: Input,
  form: { title: 'job.form' },
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  chooseId: async (input, pve) =>
    freeId(input.storage, new Set((await readEntries(jobResource, pve)).map(({ id }) => id))),
  async read(input, pve): Promise<Readings> {
    const [jobs, nodes, content, settings] = await Promise.all([
      readEnabledJobs(pve),
      pve.cluster.nodes(),
      pve.storage.content(input.storage),
      pve.storage.settings(),
    ])
    const on = settings.find(({ storage: name }) => name === input.storage)?.nodes ?? null
    const isBackupServer = nodes.some(({ name }) => pve.storage.kind(name, input.storage) === 'pbs')
    const leaves = isBackupServer && input.retention === undefined ? { leavesRetention: true as const } : {}
    return {
      ...leaves,
      content,
      without: on === null ? [] : nodes.map(({ name }) => name).filter((name) => !on.includes(name)),
      same: jobs.find((job) => isSame(job.settings, input))?.id ?? null,
      isBackupServer,
      partial: partialOf(input, pve),
      preview: content?.includes('backup') ? await previewOf(input, settingsOf(input, leaves), pve) : null,
    }
  },
  stored: { version: 5, added: () => ({ isBackupServer: false, partial: [], preview: null }) },
  title: ({ storage: name }) => say('job.title', { storage: name }),
  checks: (input, readings) => checksOf(input, readings),
  edits: (input, readings) => settingsOf(input, readings),
  steps: (_, { preview }, write) => [
    write({ title: say('job.step'), undoSays: say('job.undo'), deletes: deletedVolumes(preview?.retention) }),
  ],
  impact(_, { preview }) {
    const impact = retentionImpact(preview?.retention)
    return { ...impact, says: impact.says ?? say('job.costs') }
  },
  confirm: ({ storage: name }, { preview }) => (mayDelete(preview?.retention) ? name : null),
})

/**
 * An id for the job: the name of its storage, plus a number if that is taken. A repeated plan must name the same job,
 * so the id cannot depend on the clock or on chance. PVE allows letters, digits, `-` and `_` (pve-common:
 * PVE/JSONSchema.pm).
 */
function freeId(storageName: string, taken: ReadonlySet<string>): string {
  const stem = `backup-${storageName.replaceAll(/[^A-Za-z0-9_-]/g, '-')}`
  let id = stem
  for (let count = 2; taken.has(id); count += 1) id = `${stem}-${count}`
  return id
}

const scheduleOf = ({ days, time }: Input) => (days === 'daily' ? time : `${days} ${time}`)

const setsRetention = ({ retention }: Input, { leavesRetention }: Pick<Readings, 'leavesRetention'>): boolean =>
  retention !== 'storage' && !leavesRetention

function settingsOf(input: Input, readings: Pick<Readings, 'leavesRetention'>): Record<string, string> {
  const {
    which,
    vmids = [],
    storage: name,
    'keep-daily': daily,
    'keep-weekly': weekly,
    'keep-monthly': monthly,
  } = input
  const keep = [
    `keep-daily=${daily}`,
    ...(weekly > 0 ? [`keep-weekly=${weekly}`] : []),
    ...(monthly > 0 ? [`keep-monthly=${monthly}`] : []),
  ]
  return {
    ...(which === 'all' ? { all: '1' } : { vmid: vmids.join(',') }),
    storage: name,
    schedule: scheduleOf(input),
    mode: 'snapshot',
    compress: 'zstd',
    ...(setsRetention(input, readings) && { 'prune-backups': keep.join(',') }),
    'notes-template': '{{guestname}}',
    enabled: '1',
  }
}

const sorted = (vmids: readonly number[]) => vmids.toSorted((a, b) => a - b).join()
const isSame = (job: StoredSettings, input: Input): boolean =>
  job['storage'] === input.storage &&
  job['schedule'] === scheduleOf(input) &&
  (input.which === 'all' ? job['all'] === '1' : sorted(parseVmidList(job['vmid'])) === sorted(input.vmids ?? []))

function partialOf({ which, vmids = [] }: Input, pve: PveReader): NonNullable<Readings['partial']> {
  return pve.safety
    .knownConfigs()
    .filter(({ vmid }) => which === 'all' || vmids.includes(vmid))
    .map(({ vmid, kind, values }) => ({ vmid, ...excludedDisksIn({ kind }, values) }))
    .filter((guest) => excludedDiskChecks(guest).length > 0)
    .toSorted((a, b) => a.vmid - b.vmid)
}

async function previewOf(input: Input, options: StoredSettings, pve: PveReader): Promise<Readings['preview']> {
  const [nextRuns, all] = await Promise.all([pve.backup.nextRuns(scheduleOf(input), 3), pve.backup.guests()])
  const job = { options, guests: selectedGuests(options, all), at: nextRuns?.[0] ?? pve.now() }
  const [retention = null] = (await previewRetention(pve, [job])) ?? []
  return { nextRuns, retention, ...(await readSubvolumes(options, job.guests, pve)) }
}

/** How many guests get their own warning. More would bury the rest of the plan. */
const maxNamed = 30

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { storage: name } = input
  const { content, without, same, partial, preview } = readings
  return listChecks(
    content?.includes('backup')
      ? ok('storage', say('job.storage-ok', { storage: name }))
      : block('storage', say(content === null ? 'backup.no-storage' : 'backup.no-content', { storage: name })),
    without.length > 0 && warn('nodes', say('job.not-everywhere', { storage: name, nodes: without.join(', ') })),
    readings.isBackupServer && setsRetention(input, readings) && warn('server-retention', say('job.server-retention')),
    same !== null && warn('same', say('job.same', { id: same })),
    preview && [
      ...scheduleChecks(scheduleOf(input), preview.nextRuns),
      ...subvolumeChecks(preview),
      ...retentionChecks(preview.retention),
      ...deletionChecks(preview.retention ?? []),
    ],
    partial
      .slice(0, maxNamed)
      .flatMap((guest) => excludedDiskChecks(guest).map((check) => ({ ...check, id: `${guest.vmid}/${check.id}` }))),
    partial.length > maxNamed && warn('partial', say('job.more-partial', { count: partial.length })),
  )
}
