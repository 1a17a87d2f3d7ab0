import type { RunImpact } from '@steward/contracts'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { defineResource } from '../resource/define-resource.ts'
import { readEntries, type Entry } from '../resource/entries.ts'
import { revertibleKeys } from '@steward/pve-format'
import type { EntryStepOptions } from '../resource/entry-step.ts'
import type { EntryReadings } from '../resource/operations.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { aclStorageOf, fleecingPermissions, isRootOnlyOption, jobName, needsStorageOption, toJobCall } from './job.ts'
import { deletedVolumes, mayDelete, retentionImpact, type GuestRetention } from './preview.ts'

export const jobResource = defineResource({
  kind: 'job',
  source: 'pve-manager: PVE/API2/Backup.pm',
  noun: 'backup-job',
  path: '/cluster/backup',
  entryPath: '/cluster/backup/{id}',
  idKey: 'id',
  defaults: { enabled: '1', all: '0' },
  computed: ['type', 'next-run'],
  privilege: { privilege: 'Sys.Modify', on: '/' },
  revert: { keys: [...revertibleKeys.job], addsAndRemoves: true },
  missingCheck: (id) => block('job', say('job.not-found', { id })),
  adaptCall(changed, { from, to }) {
    const keys = Object.keys(changed)
    const values = {
      ...changed,
      // PVE refuses to delete this option.
      ...(changed['enabled'] === null && { enabled: '1' }),
      ...(keys.some(needsStorageOption) && to?.['storage'] && { storage: to['storage'] }),
      ...('exclude' in changed && to?.['all'] && { all: to['all'] }),
    }
    return { ...toJobCall(values), asRoot: keys.some(isRootOnlyOption) || from?.['dumpdir'] !== undefined }
  },
  permissions({ from, to }) {
    if (to === null) return []
    const sent = (key: string) => (to[key] === from?.[key] ? undefined : to[key])
    // A job deletes old backups, so PVE asks for that permission on its old and its new storage.
    const storages = new Set([from ?? to, to].flatMap((options) => aclStorageOf(options) ?? []))
    return [
      ...[...storages].map((storage) => ({ path: `/storage/${storage}`, privilege: 'Datastore.Allocate' })),
      ...(sent('pool') ? [{ path: `/pool/${to['pool']}`, privilege: 'VM.Backup' }] : []),
      ...fleecingPermissions(sent('fleecing')),
    ]
  },
  list: {
    page: 'backups/jobs',
    audit: { path: '/', privilege: 'Sys.Audit' },
    purpose: 'job.purpose',
    describe: ({ id, settings }) => ({ name: jobName({ id }, { entry: settings }), note: null }),
  },
})

type Write = (options: EntryStepOptions) => Step

/**
 * The members of an operation that edits a job. `pruned` is what its next run deletes because of the edit; null if that
 * is not known.
 */
export const jobUpdate = <Input extends { id: string }, Readings extends Partial<EntryReadings>>(
  pruned: (readings: Readings) => readonly GuestRetention[] | null | undefined,
) => ({
  // Stored runs know the step by this ID.
  steps: (_: Input, readings: Readings, write: Write): Step[] => [
    write({ id: 'update', title: say('job.update-step'), deletes: deletedVolumes(pruned(readings)) }),
  ],
  impact: (_: Input, readings: Readings): RunImpact => retentionImpact(pruned(readings)),
  confirm: (input: Input, readings: Readings): string | null =>
    mayDelete(pruned(readings)) ? jobName(input, readings) : null,
})

export const readEnabledJobs = async (pve: PveReader): Promise<Entry[]> =>
  (await readEntries(jobResource, pve)).filter(({ settings }) => settings['enabled'] !== '0')
