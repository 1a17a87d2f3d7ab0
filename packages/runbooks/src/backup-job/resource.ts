import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { defineResource } from '../resource/define-resource.ts'
import { readEntries, type Entry } from '../resource/entries.ts'
import { revertibleKeys } from '@steward/pve-format'
import type { EntryStepOptions } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { aclStorageOf, fleecingPermissions, isRootOnlyOption, jobName, needsStorageOption, toJobCall } from './job.ts'

export const jobResource = defineResource({
  kind: 'job',
  source: 'pve-manager: PVE/API2/Backup.pm',
  noun: { en: 'backup job', plural: 'backup jobs', 'zh-CN': '备份作业' },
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

/** The `steps` of an edit. Stored runs know the step by this ID. */
export const updateJobSteps = (_: unknown, __: unknown, write: (options: EntryStepOptions) => Step): Step[] => [
  write({ id: 'update', title: say('job.update-step') }),
]

export const readEnabledJobs = async (pve: PveReader): Promise<Entry[]> =>
  (await readEntries(jobResource, pve)).filter(({ settings }) => settings['enabled'] !== '0')
