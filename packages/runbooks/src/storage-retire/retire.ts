import type { RunLock, TranslatableMessage } from '@steward/contracts'
import { parseDisk } from '@steward/pve-format'
import { deletedVolumes, retentionImpact } from '../backup-job/preview.ts'
import { jobResource } from '../backup-job/resource.ts'
import { defineRunbook, type Permission } from '../define-runbook.ts'
import { worstImpact } from '../effects/impact.ts'
import { writeConfigAct } from '../guest/config/config-change.ts'
import { needsRestart, relocationPermissions, relocationSteps, type Relocation } from '../hardware/relocate.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { subjectOfEntry } from '../resource/define-resource.ts'
import type { EntryChange } from '../resource/entries.ts'
import { entryStep } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { snapshotStep } from '../space/deletion-steps.ts'
import type { Step } from '../step.ts'
import { storageRemove } from '../storage/config/remove.ts'
import { storageResource } from '../storage/config/resource.ts'
import { findJobsWritingTo } from '../storage/config/users.ts'
import { checksOf } from './checks.ts'
import { Input, needsStorage, read, type Readings, type User } from './read.ts'

const relocationsOf = ({ users }: Readings): Relocation[] =>
  users.flatMap(({ guest, disks, to }) => (to && disks.length > 0 ? { guest, disks, to } : []))

const jobChangesOf = ({ backupStorage }: Input, { jobs }: Readings): (EntryChange & { name: string })[] =>
  backupStorage === undefined
    ? []
    : jobs.map(({ id, name, settings }) => ({ id, name, from: settings, to: { ...settings, storage: backupStorage } }))

function ejectStep(guest: GuestNow, { key, volume }: User['drives'][number]): Step {
  const isOut = async (pve: PveReader) =>
    parseDisk(key, (await pve.guest.config(guest)).values[key] ?? '').volume !== volume
  return {
    id: `eject-${guest.vmid}-${key}`,
    title: say('storage-retire.eject', { name: guest.name, volume }),
    act: writeConfigAct(guest, { [key]: 'none,media=cdrom' }, null),
    isAlreadyDone: isOut,
    verify: async (pve) => ((await isOut(pve)) ? null : say('hardware.still-there', { volume })),
    undo: { notPossible: say('storage-retire.eject-undo') },
  }
}

/** Moving disks can take hours, in which anybody may have begun to use the storage. */
async function whoStillNeeds(storage: string, pve: PveReader): Promise<TranslatableMessage | null> {
  const names = (await findJobsWritingTo(() => [storage], pve)).writing.map(({ name }) => name)
  for (const { vmid, name, values } of await pve.space.guests()) {
    if (values !== null && !needsStorage(values, storage)) continue
    const guest = await pve.guest.find(vmid)
    if (guest && needsStorage((await pve.guest.config(guest)).values, storage)) names.push(name)
  }
  return names.length > 0 ? say('storage-retire.still-used', { storage, names: listNames(names) }) : null
}

function permissionsOf(input: Input, readings: Readings): Permission[] {
  const changes = jobChangesOf(input, readings)
  return [
    ...relocationsOf(readings).flatMap(relocationPermissions),
    ...readings.users.flatMap(({ guest, drives, snapshots }) => [
      ...(drives.length > 0 ? [{ path: `/vms/${guest.vmid}`, privilege: 'VM.Config.CDROM' }] : []),
      ...(snapshots.length > 0 ? [{ path: `/vms/${guest.vmid}`, privilege: 'VM.Snapshot' }] : []),
    ]),
    ...(changes.length > 0 ? [{ path: '/', privilege: 'Sys.Modify' }] : []),
    ...changes.flatMap((change) => jobResource.permissions?.(change, null) ?? []),
  ]
}

/**
 * Moves everything off a storage, and removes it. Each step leaves a working state, and a new plan has only what is
 * left.
 */
export const storageRetire = defineRunbook<Input, Readings>({
  id: 'storage-retire',
  changes: ['storage', 'job', 'disk-pools', 'save-points'],
  input: Input.describe('Move the disks and backup jobs of a storage elsewhere, and then remove it'),
  form: { title: 'storage-retire.form' },
  subject: ({ storage }) => storageRemove.subject({ storage }),
  read,
  title: ({ storage }) => say('storage-retire.title', { storage }),
  checks: checksOf,
  confirm: ({ storage }) => storage,
  declaration: ({ storage }, { removal }) => storageRemove.declaration?.({ storage }, removal) ?? null,
  locks: ({ target }, { users, jobs }): RunLock[] => [
    ...(target === undefined ? [] : [{ kind: 'storage', id: target, shared: true } as const]),
    ...users.map(({ guest }): RunLock => ({ kind: 'guest', id: String(guest.vmid) })),
    ...jobs.map(({ id }) => subjectOfEntry(jobResource, id)),
  ],
  steps(input, readings, known) {
    const { storage } = input
    return [
      // The jobs go first, so that no backup is written there while the disks move.
      ...jobChangesOf(input, readings).map(({ name, ...change }) =>
        entryStep(jobResource, change, {
          id: `job-${change.id}`,
          title: say('storage-retire.job-step', { job: name, target: input.backupStorage ?? '' }),
          deletes: deletedVolumes(readings.jobs.find(({ id }) => id === change.id)?.retention),
        }),
      ),
      ...readings.users.flatMap(({ guest, disks, drives, snapshots, to }) => [
        ...drives.map((drive) => ejectStep(guest, drive)),
        ...snapshots.map((snapshot) => ({
          ...snapshotStep({ kind: 'delete-snapshot', guest, ...snapshot }),
          id: `snapshot-${guest.vmid}-${snapshot.name}`,
        })),
        ...(to && disks.length > 0 ? relocationSteps({ guest, disks, to }) : []),
      ]),
      ...storageRemove.steps({ storage }, readings.removal, known).map((step) => ({
        ...step,
        guard: async (pve: PveReader) => (await step.guard?.(pve)) ?? whoStillNeeds(storage, pve),
      })),
    ]
  },
  impact({ storage }, readings) {
    const { data, says } = storageRemove.impact({ storage }, readings.removal)
    const deletes = readings.users.some(({ snapshots }) => snapshots.length > 0)
    return worstImpact(
      {
        downtime: relocationsOf(readings).some(needsRestart) ? 'restart' : 'none',
        data: deletes ? 'lost' : data,
        says: deletes && data !== 'lost' ? say('storage-retire.costs') : says,
      },
      ...readings.jobs.map(({ retention }) => retentionImpact(retention)),
    )
  },
  next: (_, { jobs }) =>
    jobs.map(({ id, name }) => ({
      title: say('job.run-title', { job: name }),
      runbook: 'backup-job-run',
      input: { id },
    })),
  alternatives: (input) => [{ title: say('storage-retire.rest'), runbook: 'storage-retire', input, ask: true }],
  permissions: [
    storageResource.privilege,
    // PVE silently leaves out the guests and jobs that the user may not see.
    { privilege: 'VM.Audit', on: '/vms', beforeReading: true },
    { privilege: 'Sys.Audit', on: '/', beforeReading: true },
    permissionsOf,
  ],
})
