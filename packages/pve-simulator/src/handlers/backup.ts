import { runBackupTask, type BackupOptions } from '../guests/backup.ts'
import { configInBackup, whyUnopenable } from '../guests/backup-config.ts'
import { configLines } from '../guests/config-file.ts'
import { sha1OfJson } from '../guests/digest.ts'
import { backupLimitOf, parseRetentionRules } from '../guests/retention.ts'
import { notifyAllTargets } from '../notifications/send.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { findNextRun, nextRun } from '../sim/calendar.ts'
import { hash, seededHex, shuffled } from '../sim/random.ts'
import type { BackupJobDescription } from '../world/description.ts'
import { drivesOf, nameOf } from '../world/guest.ts'
import { jobCovers } from '../world/job-scheduler.ts'
import { isOnNode, volumesOn } from '../world/storage.ts'
import { rejectRootOnlyParams } from './guest/power-qemu.ts'

type Row = Record<string, unknown>

function chosen(call: ApiCall): number[] {
  const here = call.world.guestsOn(call.node.name)
  const exclude = new Set(call.list('exclude').map(Number))
  const pool = call.text('pool')
  const members = pool === undefined ? undefined : call.world.access.pools.get(pool)?.guests
  if (call.flag('all') || members)
    return here
      .filter((guest) => !exclude.has(guest.vmid) && (members?.has(guest.vmid) ?? true))
      .map((guest) => guest.vmid)
  return call
    .list('vmid')
    .map(Number)
    .filter((vmid) => here.some((guest) => guest.vmid === vmid))
}

/** The command line in the log has only the requested options, and always the node. */
const given = (call: ApiCall): string =>
  ['storage', 'mode', 'bwlimit', 'compress', 'notes-template', 'remove', 'prune-backups']
    .flatMap((name) => (call.text(name) === undefined ? [] : [` --${name} ${call.needed(name)}`]))
    .join('') + ` --node ${call.node.name}`

const packed = (compress: string | undefined): string =>
  ({ zstd: '.zst', gzip: '.gz', '1': '.lzo', lzo: '.lzo' })[compress ?? '0'] ?? ''

/**
 * Options that affect the node's load need permission to modify the node, and fleecing needs space on its storage (pve-manager: PVE/API2/Backup.pm,
 * assert_param_permission_common).
 */
function needOptionRights(call: ApiCall): void {
  const [, fleecing] = /\bstorage=([^,]+)/.exec(call.text('fleecing') ?? '') ?? []
  if (fleecing) call.need(`/storage/${fleecing}`, 'Datastore.AllocateSpace')
  if (['bwlimit', 'ionice', 'performance'].some((name) => call.params[name] !== undefined)) call.need('/', 'Sys.Modify')
}

/** The task has the guest's id only if it backs up exactly one. */
function vzdump(call: ApiCall): string | null {
  rejectRootOnlyParams(call, ['tmpdir', 'dumpdir', 'script', 'job-id'])
  const { world, node } = call
  if (call.flag('stop')) return stopAll(call)
  const selected = call.list('vmid')
  if (selected.length === 0 && !call.flag('all') && call.text('pool') === undefined)
    throw badParamsError({ vmid: 'property is missing and it is not optional' })
  for (const vmid of selected) call.need(`/vms/${vmid}`, 'VM.Backup')
  needOptionRights(call)
  const defaults = defaultsOf(call)
  const storage = world.storage(defaults.storage)
  // The permissions are checked before vzdump.conf is read.
  const aclPath = `/storage/${call.text('storage') ?? 'local'}`
  call.need(aclPath, 'Datastore.AllocateSpace')
  if (!storage.content.includes('backup'))
    throw serverError(`can't use storage '${storage.id}' for backups - wrong content type`)
  if (!isOnNode(storage, node.name))
    throw serverError(`storage '${storage.id}' is not available on node '${node.name}'`)
  const vmids = chosen(call).filter((vmid) => call.may(`/vms/${vmid}`, 'VM.Backup'))
  const asks = call.text('prune-backups')
  if (asks !== undefined) call.need(aclPath, 'Datastore.Allocate')
  const keep = parseRetentionRules(asks ?? defaults['prune-backups'])
  const limit = call.number('bwlimit')
  const options: BackupOptions = {
    vmids,
    storage,
    mode: call.text('mode') ?? defaults.mode,
    notes: call.text('notes-template'),
    speed: limit === undefined || limit === 0 ? 350 * 1024 ** 2 : limit * 1024,
    limit: limit === 0 ? undefined : limit,
    packed: packed(call.text('compress')),
    keep,
    isProtected: call.flag('protected'),
    remove: backupLimitOf(keep) > 0 && (call.params.remove === undefined ? defaults.remove === 1 : call.flag('remove')),
    command: `${vmids.join(' ')}${given(call)}`,
  }
  /** PVE sends the notification before the task ends. */
  const notifyOf = (isDone: boolean) => async (failure: unknown) => {
    await notifyAllTargets(world, {
      title: `vzdump backup status (${node.name}): ${isDone ? 'backup successful' : 'backup failed'}`,
      message: `Details\n=======\n${options.command}`,
      severity: isDone ? 'info' : 'error',
      fields: { type: 'vzdump', hostname: node.name },
    })
    if (!isDone) throw failure
  }
  const id = vmids.length === 1 ? String(vmids[0]) : ''
  return world.tasks.start(
    { node: node.name, type: 'vzdump', id, authid: call.authid, interruptText: 'interrupted by signal' },
    (worker) => runBackupTask(world, node, worker, options).then(notifyOf(true), notifyOf(false)),
  )
}

/** A storage's retention comes before that of vzdump.conf (pve-manager: PVE/VZDump.pm, new). */
function defaultsOf(call: ApiCall) {
  const file = call.node.vzdumpDefaults
  const storage = call.text('storage') ?? file['storage'] ?? 'local'
  const keep = call.world.storage(storage).config['prune-backups'] ?? file['prune-backups'] ?? 'keep-all=1'
  return {
    storage,
    ...(file['tmpdir'] !== undefined && { tmpdir: file['tmpdir'] }),
    mode: file['mode'] ?? 'snapshot',
    remove: Number(file['remove'] ?? 1),
    'prune-backups': String(keep),
  }
}

/** Returns the guest configuration stored in a backup archive. */
function extractConfig(call: ApiCall): string {
  const volid = call.needed('volume')
  const [id = '', name = ''] = volid.split(/:(.*)/)
  const storage = call.world.storage(id)
  const volume = volumesOn(storage, call.node.name).find((candidate) => candidate.name === name)
  const vmid = volume?.vmid ?? Number(/-(\d+)-/.exec(name)?.[1])
  if (!call.may(`/storage/${id}`, 'Datastore.Allocate')) call.need(`/storage/${id}`, 'Datastore.AllocateSpace')
  call.need(`/vms/${vmid}`, 'VM.Backup')
  const refusal = volume && whyUnopenable(storage, volume)
  if (refusal) throw serverError(`proxmox-backup-client failed: Error: ${refusal}`)
  const config = volume && configInBackup(call.world, volume)
  if (!config) throw serverError(`unable to extract configuration from '${volid}'`)
  return `${configLines(config).join('\n')}\n`
}

function stopAll(call: ApiCall): null {
  call.need(`/nodes/${call.node.name}`, 'Sys.Modify')
  for (const task of call.world.tasks.running(call.node.name)) if (task.type === 'vzdump') call.world.tasks.stop(task)
  return null
}

const jobRow = (job: BackupJobDescription): Row => ({
  id: job.id,
  type: 'vzdump',
  schedule: job.schedule,
  ...(job.storage !== null && { storage: job.storage }),
  enabled: (job.enabled ?? true) ? 1 : 0,
  ...(job.mode !== null && { mode: job.mode ?? 'snapshot' }),
  ...(job.all ? { all: 1 } : {}),
  ...(job.vmid === undefined ? {} : { vmid: job.vmid }),
  ...(job.exclude === undefined ? {} : { exclude: job.exclude }),
  ...(job.comment === undefined ? {} : { comment: job.comment }),
  ...job.more,
  ...parsedOptions(job.more),
  ...(job.more?.['exclude-path'] !== undefined && { 'exclude-path': String(job.more['exclude-path']).split('\n') }),
})

/** Like PVE, omits `next-run` if it cannot be computed (pve-manager: PVE/API2/Backup.pm, index). */
function nextRunOf({ schedule }: BackupJobDescription, now: number): Row {
  try {
    return { 'next-run': nextRun(schedule, now) }
  } catch {
    return {}
  }
}

function requireValidSchedule(call: ApiCall): void {
  const schedule = call.text('schedule')
  try {
    if (schedule !== undefined) findNextRun(schedule, call.world.seconds())
  } catch {
    throw badParamsError({
      schedule: `invalid format - invalid calendar event '${schedule}' - unable to parse calendar event\n\n`,
    })
  }
}

/** PVE returns these property strings as objects. */
const parsedOptions = (more: BackupJobDescription['more']): Row =>
  Object.fromEntries(
    ['prune-backups', 'performance', 'fleecing'].flatMap((key) => {
      const pairs = more?.[key] === undefined ? null : String(more[key]).split(',')
      return pairs ? [[key, Object.fromEntries(pairs.map((pair) => pair.split('=')))]] : []
    }),
  )

function jobOf(call: ApiCall): BackupJobDescription {
  const job = call.world.jobs.find((candidate) => candidate.id === call.text('id'))
  if (!job) throw serverError(`No such job '${call.needed('id')}'`)
  return job
}

const known = new Set([
  'id',
  'schedule',
  'storage',
  'enabled',
  'all',
  'vmid',
  'exclude',
  'mode',
  'comment',
  'delete',
  'starttime',
  'dow',
  'digest',
])

function jobFrom(call: ApiCall, before?: BackupJobDescription): BackupJobDescription {
  requireValidSchedule(call)
  rejectRootOnlyParams(call, ['tmpdir', 'dumpdir', 'script'])
  for (const other of ['all', 'exclude', 'pool'])
    if (call.text('vmid') && (other === 'all' ? call.flag('all') : call.text(other)))
      throw badParamsError({ [other]: "option conflicts with option 'vmid'" })
  const pool = call.text('pool')
  if (pool !== undefined && !call.world.access.pools.has(pool)) throw serverError(`pool '${pool}' does not exist`)
  needOptionRights(call)
  // The storage deletes older backups by its own rules.
  for (const storage of new Set(
    [call.text('storage') ?? before?.storage ?? 'local', before ? (before.storage ?? 'local') : []].flat(),
  ))
    call.need(`/storage/${storage}`, 'Datastore.Allocate')
  if (!call.world.isWritable(call.node)) throw serverError("cfs-lock 'file-jobs_cfg' error: no quorum!")
  // One way to select guests replaces the others.
  const replaced = call.text('vmid')
    ? ['all', 'exclude', 'pool']
    : call.flag('all')
      ? ['vmid', 'pool']
      : pool
        ? ['vmid', 'all', 'exclude']
        : []
  const removed = new Set([...call.list('delete'), ...replaced])
  const keep = (name: string, old: string | undefined): string | undefined =>
    removed.has(name) ? undefined : (call.text(name) ?? old)
  const more = Object.fromEntries(
    Object.entries(call.params)
      .filter(([key]) => !known.has(key))
      .map(([key, value]) => [key, typeof value === 'boolean' ? Number(value) : [value].flat().join('\n')]),
  )
  const texts = {
    vmid: keep('vmid', before?.vmid),
    exclude: keep('exclude', before?.exclude),
    mode: keep('mode', before?.mode ?? undefined) ?? (before?.mode === null ? null : undefined),
    comment: keep('comment', before?.comment),
  }
  return {
    id: before?.id ?? call.text('id') ?? `backup-${seededHex(hash(String(call.world.now())), 8)}-${seededHex(7, 4)}`,
    schedule: call.text('schedule') ?? before?.schedule ?? '00:00',
    storage: call.text('storage') ?? (before ? before.storage : 'local'),
    enabled: call.params.enabled === undefined ? (before?.enabled ?? true) : call.flag('enabled'),
    all: call.params.all === undefined ? (before?.all ?? false) && !removed.has('all') : call.flag('all'),
    more: Object.fromEntries(Object.entries({ ...before?.more, ...more }).filter(([key]) => !removed.has(key))),
    ...Object.fromEntries(Object.entries(texts).filter(([, value]) => value !== undefined)),
  }
}

const replaceJob = (call: ApiCall, id: string, job?: BackupJobDescription): null => {
  const at = call.world.jobs.findIndex((candidate) => candidate.id === id)
  call.world.jobs = call.world.jobs.toSpliced(at === -1 ? Infinity : at, 1, ...(job ? [job] : []))
  return null
}

/**
 * Lists the guests that no backup job covers. Disabled and failing jobs count as covering, and templates are listed
 * too.
 */
const notBackedUp = (call: ApiCall): Row[] =>
  [...call.world.guests.values()]
    .filter((guest) => !call.world.jobs.some((job) => jobCovers(job, guest.vmid, call.world.access.poolOf(guest.vmid))))
    .map((guest) => ({ vmid: guest.vmid, name: nameOf(guest), type: guest.type }))

/**
 * PVE reads this from the cluster file system, even if the guest's node is offline (pve-manager: PVE/API2/Backup.pm).
 */
function includedVolumes(call: ApiCall): Row {
  const job = jobOf(call)
  const only = job.more?.node
  const guests = [...call.world.guests.values()].filter(
    (guest) =>
      (only === undefined || guest.node === only) &&
      jobCovers(job, guest.vmid, call.world.access.poolOf(guest.vmid)) &&
      call.may(`/vms/${guest.vmid}`, 'VM.Audit'),
  )
  return {
    children: guests.map((guest) => ({
      id: guest.vmid,
      name: nameOf(guest),
      type: guest.type,
      children: drivesOf(guest.config)
        .filter((drive) => !drive.cdrom)
        .map(({ key, volid }) => ({ id: key, name: volid, included: 1, reason: 'enabled', leaf: 1 })),
    })),
  }
}

export const backupHandlers: Handlers = {
  'POST /nodes/{node}/vzdump': vzdump,
  'GET /nodes/{node}/vzdump/defaults': (call) => {
    const defaults = defaultsOf(call)
    const { storage } = defaults
    if (!call.may(`/storage/${storage}`, 'Datastore.Audit', 'Datastore.AllocateSpace'))
      call.need(`/storage/${storage}`, 'Datastore.Audit')
    return { ...defaults, compress: 'zstd', notify: 'auto' }
  },
  'GET /nodes/{node}/vzdump/extractconfig': extractConfig,
  'GET /cluster/backup': ({ world }) =>
    world.jobs.map((job) =>
      Object.fromEntries(shuffled(Object.entries({ ...jobRow(job), ...nextRunOf(job, world.seconds()) }))),
    ),
  'POST /cluster/backup': (call) => {
    const given = call.text('id')
    // PVE generates ids that it would not accept here (pve-manager: PVE/API2/Backup.pm, create_job).
    if (given !== undefined && !/^[a-z][\w-]+$/i.test(given)) throw serverError(`invalid configuration ID '${given}'`)
    const job = jobFrom(call)
    if (call.world.jobs.some(({ id }) => id === job.id)) throw serverError(`Job '${job.id}' already exists`)
    return replaceJob(call, job.id, job)
  },
  'GET /cluster/backup/{id}': (call) => ({ ...jobRow(jobOf(call)), digest: sha1OfJson(call.world.jobs) }),
  'PUT /cluster/backup/{id}': (call) => replaceJob(call, jobOf(call).id, jobFrom(call, jobOf(call))),
  'DELETE /cluster/backup/{id}': (call) => replaceJob(call, jobOf(call).id),
  'GET /cluster/backup/{id}/included_volumes': includedVolumes,
  'GET /cluster/jobs/schedule-analyze': (call) => {
    const runs: number[] = []
    const first = call.number('starttime') ?? Math.floor(call.world.now() / 1000)
    requireValidSchedule(call)
    while (runs.length < (call.number('iterations') ?? 10)) {
      const next = findNextRun(call.needed('schedule'), runs.at(-1) ?? first)
      if (next === null) break
      runs.push(next)
    }
    return runs.map((timestamp) => ({ timestamp, utc: new Date(timestamp * 1000).toUTCString() }))
  },
  'GET /cluster/backup-info': () => [{ subdir: 'not-backed-up' }],
  'GET /cluster/backup-info/not-backed-up': notBackedUp,
}
