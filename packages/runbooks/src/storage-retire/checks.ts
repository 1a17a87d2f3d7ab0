import type { RunCheck } from '@steward/contracts'
import { deletionChecks, retentionChecks } from '../backup-job/preview.ts'
import { block, inform, listChecks, warn } from '../define-runbook.ts'
import { hasContainerSnapshots } from '../hardware/move-disk.ts'
import { contentFor, needsRestart } from '../hardware/relocate.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { storageRemove } from '../storage/config/remove.ts'
import type { Input, Readings, User } from './read.ts'

const namesOf = (users: readonly User[]): string => listNames(users.map(({ guest }) => guest.name))

function targetChecks({ storage, target = '' }: Input, { users, isShared }: Readings): RunCheck[] {
  const moving = users.filter(({ disks }) => disks.length > 0)
  if (moving.length === 0) return []
  if (target === '' || target === storage)
    return [block('target', say('storage-retire.needs-target', { storage, names: namesOf(moving) }))]
  const unfit = moving.filter(({ guest, to }) => !to?.active || !to.content.includes(contentFor(guest)))
  if (unfit.length > 0) return [block('target', say('storage-retire.unfit-target', { target, names: namesOf(unfit) }))]
  const about = (some: readonly User[]) => ({ storage, target, names: namesOf(some) })
  const replicated = moving.filter(({ isReplicated }) => isReplicated)
  const restarted = moving.filter(({ guest, disks, to }) => to && needsRestart({ guest, disks, to }))
  const pinned = moving.filter(({ to }) => isShared && !to?.shared)
  const raw = moving.filter(({ guest, to }) => guest.kind === 'lxc' && to && !hasContainerSnapshots(to))
  const templates = moving.filter(({ guest }) => guest.template)
  const linked = moving.filter(({ disks }) => disks.some(({ volume }) => /base(?:vol)?-[^/]*\/./.test(volume)))
  return listChecks(
    replicated.some(({ to }) => to?.kind !== 'zfspool')
      ? block('replication', say('storage-retire.replicated', about(replicated)))
      : replicated.length > 0 && warn('replication', say('storage-retire.replicates-again', about(replicated))),
    inform(
      'moves',
      say('storage-retire.moves', { ...about(moving), count: moving.flatMap(({ disks }) => disks).length }),
    ),
    restarted.length > 0 && warn('restarts', say('storage-retire.restarts', about(restarted))),
    pinned.length > 0 && warn('shared', say('storage-retire.leaves-shared', about(pinned))),
    raw.length > 0 && inform('raw', say('storage-retire.no-snapshots', about(raw))),
    templates.length > 0 && inform('templates', say('storage-retire.templates', about(templates))),
    linked.length > 0 && inform('linked', say('storage-retire.linked', about(linked))),
  )
}

function userChecks(
  { storage, deleteSnapshots }: Input,
  { guest, disks, drives, snapshots, settings }: User,
): RunCheck[] {
  const { vmid, name } = guest
  const params = {
    name,
    storage,
    count: snapshots.length,
    snapshots: snapshots.map((snapshot) => snapshot.name).join(', '),
  }
  // PVE moves a VM's unused disk, but not a container's (pve-container: src/PVE/API2/LXC.pm, move_volume).
  const unused = guest.kind === 'lxc' ? disks.filter(({ key }) => key.startsWith('unused')) : []
  return listChecks(
    (guest.lock !== null || !guest.qemuAnswers) && block(`lock-${vmid}`, say('storage-retire.guest', { names: name })),
    settings.length > 0 &&
      block(`settings-${vmid}`, say('storage-retire.setting', { name, storage, keys: settings.join(', ') })),
    unused.length > 0 &&
      block(`unused-${vmid}`, say('storage-retire.unused', { name, keys: unused.map(({ key }) => key).join(', ') })),
    snapshots.length > 0 &&
      (deleteSnapshots
        ? warn(`snapshots-${vmid}`, say('storage-retire.deletes-snapshots', params))
        : block(`snapshots-${vmid}`, say('storage-retire.snapshots', params))),
    drives.map(({ key, volume }) => inform(`eject-${vmid}-${key}`, say('storage-retire.ejects', { name, volume }))),
  )
}

const pruningChecks = ({ id, retention = [] }: Readings['jobs'][number]): RunCheck[] =>
  [...retentionChecks(retention), ...deletionChecks(retention ?? [])]
    .filter(({ level }) => level !== 'ok')
    .map((check) => ({ ...check, id: `job-${id}-${check.id}` }))

function jobChecks({ storage, backupStorage: target = '' }: Input, readings: Readings): RunCheck[] {
  const { jobs, fleecing, backupContent, lackingNodes } = readings
  const names = listNames(jobs.map(({ name }) => name))
  const inheriting = jobs.filter(({ settings }) => !settings['prune-backups']).map(({ name }) => name)
  const redirection =
    target === '' || target === storage
      ? block('jobs', say('storage-retire.needs-backup-storage', { storage, names }))
      : !backupContent?.includes('backup') || lackingNodes.length > 0
        ? block('jobs', say('storage-retire.unfit-backup-storage', { target }))
        : listChecks(
            inform('jobs', say('storage-retire.jobs', { target, names })),
            inheriting.length > 0 &&
              warn('retention', say('storage-retire.retention', { target, names: listNames(inheriting) })),
            jobs.flatMap(pruningChecks),
          )
  return listChecks(
    fleecing.length > 0 && block('fleecing', say('storage-retire.job', { storage, names: listNames(fleecing) })),
    jobs.length > 0 && redirection,
  )
}

function stayingChecks(storage: string, { staying, mounting }: Readings): RunCheck[] {
  const { images = 0, rootdir = 0, ...files } = staying ?? {}
  const count = Object.values(files).reduce((sum, some) => sum + some, 0)
  return listChecks(
    !staying && warn('files', say('storage-retire.files-unread', { storage })),
    count > 0 && inform('files', say('storage-retire.files-stay', { storage, count })),
    images + rootdir > 0 && inform('orphans', say('storage-retire.disks-stay', { storage, count: images + rootdir })),
    mounting.length > 0 && warn('mounts', say('storage-retire.mounted', { storage, names: listNames(mounting) })),
  )
}

export function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { storage } = input
  // By the time of the removal, no guest and no job needs the storage.
  const ofRemoval = storageRemove
    .checks({ storage }, readings.removal)
    .filter(({ id }) => id !== 'guests' && id !== 'jobs')
  if (ofRemoval.some(({ level }) => level === 'block')) return ofRemoval
  return listChecks(
    readings.unreadable.length > 0 &&
      block('guests', say('storage-retire.guest', { names: listNames(readings.unreadable) })),
    targetChecks(input, readings),
    readings.users.flatMap((user) => userChecks(input, user)),
    jobChecks(input, readings),
    ofRemoval,
    stayingChecks(storage, readings),
  )
}
