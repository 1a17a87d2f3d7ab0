import { parseRetentionRules, type RetentionRules } from '@steward/pve-format'
import { groupPruned } from '../../backup-file/prune.ts'
import { isRootOnlyOption, selectedGuests } from '../../backup-job/job.ts'
import { printRetention } from '../../backup-job/preview.ts'
import { readEnabledJobs } from '../../backup-job/resource.ts'
import type { ListedGuest, PveReader, SpaceUsage } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import { backupsIn, countThatFits } from '../backup-room.ts'
import type { Inventory } from '../inventory.ts'
import { maxFilesInProposal, maxProposalsOfKind, sum, sumIfKnown } from '../limits.ts'
import { listNames, propose, type Proposal } from '../proposal.ts'

const keptRecent = 3
/** PVE lists the whole storage for the preview of each job. */
const maxJobs = 4

type Retention = Pick<Proposal, 'title' | 'onlyCopyWarning'> & { rules: string }

const keepLast = (kept: number): Retention => ({
  rules: `keep-last=${kept}`,
  title: kept === 1 ? say('space.prune-to-one') : say('space.prune', { kept }),
  ...(kept === 1 && { onlyCopyWarning: say('space.only-newest') }),
})

/** Lowers the one rule that keeps the most backups; null if all are low already. */
function tighten(rules: RetentionRules): Retention | null {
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

/** The retentions to try in turn. Rules that the user has chosen are only replaced if lowering one frees nothing. */
function retentionsAfter(rules: RetentionRules, fitting: number | null): Retention[] {
  const most = sum(Object.values(rules)) || Infinity
  const fitted = fitting !== null && fitting < most ? keepLast(fitting) : null
  return (most === Infinity ? [fitted, tighten(rules)] : [tighten(rules), fitted]).filter(
    (proposal) => proposal !== null,
  )
}

/** What these rules would delete of these guests' backups; null if nothing. */
async function previewPruning(
  pve: PveReader,
  inventory: Inventory,
  guests: readonly ListedGuest[],
  { rules, ...texts }: Retention,
) {
  const { node, storage } = inventory
  const names = new Map(guests.map(({ vmid, name }) => [vmid, name]))
  const files = backupsIn(inventory).filter(({ vmid, former }) => !former && names.has(vmid))
  if (new Set(files.map(({ vmid }) => vmid)).size === files.length) return null
  const marked = new Set(await pve.backup.toPrune({ node, storage }, rules))
  const { guests: all, left } = groupPruned(files, marked, names)
  const pruned = all.filter(({ keepsOnlyDamaged }) => !keepsOnlyDamaged)
  const deleted = pruned.flatMap((guest) => guest.deleted)
  if (deleted.length === 0) return null
  const times = deleted.map(({ takenAt }) => takenAt)
  return {
    rules,
    isComplete: left === 0 && pruned.length === all.length,
    draft: {
      ...texts,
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
  const listed = mayEdit ? (await readEnabledJobs(pve)).filter(({ settings }) => settings['storage'] === storage) : []
  if (listed.length > maxJobs) return []
  return listed.map(({ id, settings: options }) => ({ id, options, selected: selectedGuests(options, guests) }))
}

/** Fewer backups of each guest. Their job is changed too where possible, or the storage would fill up again. */
export async function proposePruning(pve: PveReader, inventory: Inventory, usage: SpaceUsage): Promise<Proposal[]> {
  const { node, storage, shared } = inventory
  if (!inventory.content.includes('backup') || inventory.isPruningRefused) return []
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
    if (!isAllShown || hasFormer || options['remove'] === '0' || Object.keys(options).some(isRootOnlyOption)) continue
    const own = options['prune-backups']
    const before = parseRetentionRules(
      own ?? (await pve.get('/nodes/{node}/vzdump/defaults', { node, storage }))['prune-backups'],
    )
    const fitting = countThatFits(inventory, usage, { guests: selected, usual: 2 * keptRecent, isLasting: true })
    let preview = null
    for (const retention of retentionsAfter(before, fitting))
      preview ??= await previewPruning(pve, inventory, selected, retention)
    if (!preview?.isComplete) continue
    for (const guest of selected) rest.delete(guest)
    proposals.push(
      propose('retention', {
        ...preview.draft,
        detail: say('space.keep-why', { job: options['comment'] ?? id }),
        actions: [...preview.draft.actions, { kind: 'set-retention', job: id, options, rules: preview.rules }],
      }),
    )
  }
  const fitting = countThatFits(inventory, usage, { guests: [...rest], usual: keptRecent, isLasting: false })
  const once =
    (await previewPruning(pve, inventory, [...rest], keepLast(keptRecent))) ??
    (fitting === null ? null : await previewPruning(pve, inventory, [...rest], keepLast(fitting)))
  return once ? [...proposals, propose('prune', { ...once.draft, detail: say('space.prune-why') })] : proposals
}

/** The backups of guests that are gone, by VMID. Another guest may have that VMID now. */
export async function proposeRemovedGuests(pve: PveReader, inventory: Inventory): Promise<Proposal[]> {
  const { storage, shared, guests } = inventory
  if (inventory.isPruningRefused) return []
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
    .map(([vmid, all]) => ({ vmid, files: all.slice(-maxFilesInProposal) }))
    .map((group) => ({ ...group, gain: sumIfKnown(group.files.map(({ bytes }) => bytes)) }))
    .toSorted((a, b) => (b.gain ?? 0) - (a.gain ?? 0))
  const proposals: Proposal[] = []
  for (const { vmid, files, gain } of groups.slice(0, maxProposalsOfKind)) {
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
