import { parseBackupName, parseRetentionRules, type RetentionRules } from '@steward/pve-format'
import { groupPruned } from '../../backup-file/prune.ts'
import { hasRootOnlyOption, selectedGuests } from '../../backup-job/job.ts'
import { printRetention } from '../../backup-job/preview.ts'
import type { BackupFile, ListedGuest, PveReader } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import type { Inventory } from '../inventory.ts'
import { mostFilesInProposal, mostProposalsOfKind, sumIfKnown } from '../limits.ts'
import { listNames, propose, type Proposal } from '../proposal.ts'

const keptRecent = 3
/** PVE lists the whole storage for the preview of each job. */
const mostJobs = 4

/** The newest first. `bytes` is what deleting one frees. */
const backupsIn = ({ volumes }: Inventory): (BackupFile & { notes: string })[] =>
  volumes
    .flatMap(({ vmid, takenAt, ...file }) =>
      file.content === 'backup' && vmid !== null && takenAt !== null && parseBackupName(file.volid)
        ? [{ ...file, vmid, takenAt, bytes: file.used }]
        : [],
    )
    .toSorted((a, b) => b.takenAt - a.takenAt)

/** Lowers the one rule that keeps the most backups; null if all are low already. */
function tighten(rules: RetentionRules): { rules: string; title: Proposal['title'] } | null {
  if (Object.keys(rules).length === 0)
    return {
      rules: printRetention({ 'keep-last': keptRecent, 'keep-monthly': keptRecent }),
      title: say('space.keep-some', { kept: keptRecent }),
    }
  const names = ['keep-last', 'keep-hourly', 'keep-daily', 'keep-weekly', 'keep-monthly'] as const
  const name = names.reduce((most, other) => ((rules[other] ?? 0) > (rules[most] ?? 0) ? other : most))
  const before = rules[name] ?? 0
  const kept = Math.max(keptRecent, Math.floor(before / 2))
  return kept < before
    ? { rules: printRetention({ ...rules, [name]: kept }), title: say(`space.${name}`, { kept, before }) }
    : null
}

/** What these rules would delete of these guests' backups; null if nothing. */
async function previewPruning(pve: PveReader, inventory: Inventory, guests: readonly ListedGuest[], rules: string) {
  const { node, storage } = inventory
  const names = new Map(guests.map(({ vmid, name }) => [vmid, name]))
  const files = backupsIn(inventory).filter(({ vmid, former }) => !former && names.has(vmid))
  if (files.length <= keptRecent) return null
  const marked = new Set(await pve.backup.toPrune({ node, storage }, rules))
  const { guests: all, left } = groupPruned(files, marked, names)
  const pruned = all.filter(({ keepsOnlyDamaged }) => !keepsOnlyDamaged)
  const deleted = pruned.flatMap((guest) => guest.deleted)
  if (deleted.length === 0) return null
  const times = deleted.map(({ takenAt }) => takenAt)
  return {
    isComplete: left === 0 && pruned.length === all.length,
    draft: {
      gain: sumIfKnown(deleted.map(({ bytes }) => bytes)),
      loss: say('space.prune-loss', {
        count: deleted.length,
        from: timeParameter(Math.min(...times)),
        to: timeParameter(Math.max(...times)),
      }),
      lossDetail: say('space.names', { names: listNames(pruned.map(({ name }) => name)) }),
      actions: pruned.map((guest) => ({ kind: 'prune' as const, storage, pruned: guest })),
    },
  }
}

async function readJobs(pve: PveReader, { storage }: Inventory, guests: readonly ListedGuest[]) {
  const mayEdit =
    pve.may('/', 'Sys.Audit') && pve.may('/', 'Sys.Modify') && pve.may(`/storage/${storage}`, 'Datastore.Allocate')
  const listed = mayEdit ? (await pve.cluster.backupJobs()).filter((job) => job.enabled && job.storage === storage) : []
  if (listed.length > mostJobs) return []
  const jobs = await Promise.all(
    listed.map(async ({ id }) => ({ id, options: (await pve.backup.job(id))?.options ?? {} })),
  )
  return jobs.map((job) => ({ ...job, selected: selectedGuests(job.options, guests) }))
}

/** Fewer backups of each guest. Their job is changed too where possible, or the storage would fill up again. */
export async function proposePruning(pve: PveReader, inventory: Inventory): Promise<Proposal[]> {
  const { node, storage, shared } = inventory
  if (!inventory.content.includes('backup')) return []
  const guests = await pve.backup.guests()
  const jobs = await readJobs(pve, inventory, guests)
  const rest = new Set(guests.filter(({ vmid }) => pve.may(`/vms/${vmid}`, 'VM.Backup')))
  const proposals: Proposal[] = []
  for (const { id, options, selected } of jobs) {
    // At its next run, the changed job must delete nothing that the proposal has not shown.
    const ofOthers = new Set(jobs.flatMap((job) => (job.id === id ? [] : job.selected)))
    const isAllShown =
      pve.may('/vms', 'VM.Backup') &&
      selected.every((guest) => rest.has(guest) && !ofOthers.has(guest) && (shared || guest.node === node))
    const vmids = new Set<number | null>(selected.map(({ vmid }) => vmid))
    const hasFormer = inventory.volumes.some(
      (file) => file.former === 'same-type' && !file.protected && vmids.has(file.vmid),
    )
    // A job with `remove=0` ignores its retention.
    if (!isAllShown || hasFormer || options['remove'] === '0' || hasRootOnlyOption(options)) continue
    const own = options['prune-backups']
    const tighter = tighten(
      own === undefined ? await pve.storage.keepRules({ node, storage }) : parseRetentionRules(own),
    )
    const preview = tighter && (await previewPruning(pve, inventory, selected, tighter.rules))
    if (!tighter || !preview?.isComplete) continue
    for (const guest of selected) rest.delete(guest)
    proposals.push(
      propose('retention', {
        ...preview.draft,
        title: tighter.title,
        detail: say('space.keep-why', { job: options['comment'] ?? id }),
        actions: [...preview.draft.actions, { kind: 'set-retention', job: id, options, rules: tighter.rules }],
      }),
    )
  }
  const once = await previewPruning(pve, inventory, [...rest], `keep-last=${keptRecent}`)
  if (!once) return proposals
  return [
    ...proposals,
    propose('prune', {
      ...once.draft,
      title: say('space.prune', { kept: keptRecent }),
      detail: say('space.prune-why'),
    }),
  ]
}

/** The backups of guests that are gone, by VMID. Another guest may have that VMID now. */
export async function proposeRemovedGuests(pve: PveReader, inventory: Inventory): Promise<Proposal[]> {
  const { storage, shared, guests } = inventory
  const byVmid = new Map(guests.map((guest) => [guest.vmid, guest]))
  const left = backupsIn(inventory).filter((file) => {
    const successor = byVmid.get(file.vmid)
    if (file.protected) return false
    if (!successor || file.former === 'other-type') return true
    // Until an archive has been opened, only its age marks it, and a restored guest is younger than its own backups.
    return (
      file.former !== undefined && successor.values !== null && !file.notes.split(/[^\w.-]+/).includes(successor.name)
    )
  })
  const groups = [...Map.groupBy(left, ({ vmid }) => vmid)]
    .map(([vmid, all]) => ({ vmid, files: all.slice(-mostFilesInProposal) }))
    .map((group) => ({ ...group, gain: sumIfKnown(group.files.map(({ bytes }) => bytes)) }))
    .toSorted((a, b) => (b.gain ?? 0) - (a.gain ?? 0))
  const proposals: Proposal[] = []
  for (const { vmid, files, gain } of groups.slice(0, mostProposalsOfKind)) {
    const [newest] = files
    const successor = byVmid.get(vmid)
    if (!newest || (!successor && (await pve.guest.ownerOf(vmid)) !== null)) continue
    // By default, a backup's notes are the name of its guest. Several guests may have had the VMID in turn.
    const names = [...new Set(files.map(({ notes }) => notes))].filter((notes) => /^[\w.-]{1,63}$/.test(notes))
    const name = names.length > 0 ? `${listNames(names)} (${vmid})` : String(vmid)
    const day = timeParameter(newest.takenAt)
    proposals.push(
      propose(successor ? 'former' : 'removed', {
        gain,
        title: say(successor ? 'space.former' : 'space.removed', { count: files.length, name }),
        detail: successor ? say('space.former-why', { day, name: successor.name }) : say('space.removed-why', { day }),
        loss: say('space.removed-loss', { name }),
        lossDetail: say(shared ? 'space.other-cluster' : 'space.protected-stay'),
        onlyCopyWarning: say('space.only-backups', { name }),
        actions: files.toReversed().map(({ volid, takenAt }) => ({
          kind: 'delete-backup',
          storage,
          volid,
          takenAt,
          vmid,
          name,
          ...(successor && { isReused: true }),
        })),
      }),
    )
  }
  return proposals
}
