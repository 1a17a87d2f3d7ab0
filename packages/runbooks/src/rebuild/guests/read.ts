import type { GuestKind, RebuildGuest, TranslatableMessage } from '@steward/contracts'
import {
  guestConfigPath,
  guestIdentitySettings,
  isDataDisk,
  isPveTrue,
  parseBackupName,
  parseDisks,
  parseStartup,
  type ConfigValues,
  type Disk,
  type MissingSecret,
} from '@steward/pve-format'
import { say } from '../../say.ts'
import { diskName, isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Context } from '../context.ts'
import type { SurveyedStorage } from '../storages/read.ts'
import { newestFirst, readBackups, type Backup, type FoundBackups } from './backups.ts'
import { readCandidates, type Candidate } from './candidates.ts'
import { idRangesOf } from './config-file.ts'
import { cloudInitObstacles, isFileGone, needsOf, type Needs, type Surroundings } from './needs.ts'
import { placeRestore, type Placement } from './placement.ts'
import { planSecrets } from './secrets.ts'
import { areAllSeen, dataVolumesOf, sortVolumes, type Volumes } from './volumes.ts'

type Outcome = Pick<RebuildGuest, 'way'> & {
  notes: TranslatableMessage[]
  backups: Backup[]
  restore: (Placement & { backup: Backup; isChosen: boolean }) | null
}

export type GuestPlan = Outcome &
  Needs & {
    formerVmid: number
    vmid: number
    kind: GuestKind
    name: string
    identity: ConfigValues
    /** PVE has its configuration on this node, even if its volumes are gone. */
    isListed: boolean
    replacesRemnant: boolean
    /** The state of an unverified restore that the run overwrites. */
    replacesUnproven?: string
    /** No backup is known that would bring its lost disks back. */
    lacksBackup: boolean
    configLength: number
    /** Settings whose values were not saved. It is only started if its backup has supplied them. */
    missingSecrets?: MissingSecret[]
    volumes: Record<keyof Volumes, string[]>
    /** Some of its kept volumes are only expected. */
    hasUnseenDisks?: boolean
    /** CD drives whose images are gone. */
    ejects: string[]
    idRanges: string[]
    wasRunning: boolean
    startsAtBoot: boolean
    startup: { order: number; delaySec: number }
  }

export const returns = ({ way }: Pick<GuestPlan, 'way'>): boolean => ['present', 'disks', 'backup'].includes(way)
export const isReleased = (guest: GuestPlan): boolean => returns(guest) && guest.obstacles.length === 0
export const backupStoragesIn = <Storage extends Pick<SurveyedStorage, 'content' | 'isUsable'>>(
  storages: readonly Storage[],
): Storage[] => storages.filter(({ content, isUsable }) => isUsable && content.includes('backup'))

const namesOf = (disks: readonly Disk[]) => ({ names: listNames(disks.map(diskName)) })
const outcome = (way: Outcome['way'], ...notes: TranslatableMessage[]): Outcome => ({
  way,
  notes,
  backups: [],
  restore: null,
})
const isOn = ({ volid }: Backup, { id }: SurveyedStorage): boolean => volid.startsWith(`${id}:`)

/** Falls back to the list in the saved settings while a storage is unavailable. */
async function findBackups(
  { node, pve, isJoining }: Context,
  guest: Candidate,
  all: readonly SurveyedStorage[],
): Promise<FoundBackups> {
  const storages = backupStoragesIn(all)
  const open = storages.filter(({ volumes }) => volumes)
  const found = await readBackups(pve, { ...guest, node, identity: guest.former ?? {} }, open)
  const expected = guest.backups.filter((backup) => storages.some((on) => on.state === 'found' && isOn(backup, on)))
  if (!isJoining || expected.length > 0) return { ...found, backups: newestFirst([...found.backups, ...expected]) }
  // Before a guest is called lost, another member looks into the shares.
  const peer = (await pve.cluster.membership())?.members.find(({ online }) => online)
  const shares = storages.filter(({ source }) => source.kind === 'remote')
  return peer ? readBackups(pve, { ...guest, node: peer.name, identity: guest.former ?? {} }, shares) : found
}

async function chooseRestore(
  context: Context,
  guest: Candidate & { values: ConfigValues; volumes: Volumes },
  storages: readonly SurveyedStorage[],
): Promise<Outcome> {
  const { kept, lost } = guest.volumes
  const isUseful = !lost.every(isExcludedFromBackup(guest.kind))
  const { backups = [], unopened = [], unlisted = [] } = isUseful ? await findBackups(context, guest, storages) : {}
  const chosen = backups.find(({ volid }) => context.input.archives.includes(volid))
  const backup = chosen ?? backups[0]
  const withNewer = storages.find(
    (on) =>
      ['missing', 'locked'].includes(on.state) &&
      guest.backups.some((other) => isOn(other, on) && other.takenAt > (backup?.takenAt ?? 0)),
  )
  if (isUseful && withNewer && !chosen)
    return { ...outcome('waiting', say('rebuild.waits-backup', { storage: withNewer.id })), backups }
  const newer = unopened.find(({ takenAt }) => !chosen && takenAt > (backup?.takenAt ?? 0))
  if (newer && (newer.needsKey || !backup)) return { ...outcome('waiting', newer.says), backups }
  const unread = unlisted.find((id) => !context.input.lost.includes(id))
  if (!backup && unread) return outcome('waiting', say('rebuild.waits-listing', { storage: unread }))
  if (!backup && kept.some(isDataDisk)) return outcome('disks')
  if (!backup) return guest.own ? outcome('lost', say('rebuild.note-listed')) : outcome('lost')
  const placement = placeRestore(guest, storages, context.input.storage)
  if (!placement) return outcome('waiting', say('rebuild.waits-target'))
  const moved = placement.storages.filter((id) => ![...kept, ...lost].some(({ storage }) => storage === id))
  const notes = [
    newer !== undefined && newer.says,
    kept.length > 0 && say('rebuild.note-mixed', namesOf(kept)),
    !kept.every(isExcludedFromBackup(guest.kind)) && say('rebuild.note-copies'),
    moved.length > 0 && say('rebuild.note-moved', { storage: moved.join(', ') }),
    guest.hadSnapshots && say('rebuild.note-snapshots'),
  ].filter((note) => note !== false)
  return { way: 'backup', notes, backups, restore: { ...placement, backup, isChosen: chosen !== undefined } }
}

async function decide(
  context: Context,
  guest: Candidate & { values: ConfigValues; volumes: Volumes },
  storages: readonly SurveyedStorage[],
): Promise<Outcome> {
  const { own, copy, former, values, volumes } = guest
  const moved = own && own.node !== context.node ? own : !own || volumes.lost.length > 0 ? copy : null
  if (moved) return outcome('elsewhere', say('rebuild.note-elsewhere', { node: moved.node, vmid: moved.vmid }))
  if (context.input.skip.includes(guest.vmid)) return outcome('skipped')
  if (!former || (own && !own.values && !context.isJoining)) return outcome('waiting', say('rebuild.waits-config'))
  if (own && values['lock'] === 'create') return outcome('waiting', say('rebuild.waits-lock'))
  if (volumes.missing.length > 0)
    return outcome(
      'waiting',
      say('rebuild.waits-volumes', { names: listNames(volumes.missing.map(({ volume }) => volume)) }),
    )
  if (guest.unproven) {
    const again = await chooseRestore(context, guest, storages)
    return again.restore
      ? { ...again, notes: [say('rebuild.note-again'), ...again.notes] }
      : outcome('waiting', say('rebuild.waits-unproven'), ...again.notes)
  }
  if (volumes.lost.length > 0) return chooseRestore(context, guest, storages)
  const hasSurvived = dataVolumesOf(former).every(({ storage }) =>
    storages.some(({ id, state }) => id === storage && (state === 'found' || state === 'ready')),
  )
  // A guest that is back already may have been restored by the user.
  return outcome(!own || (hasSurvived && context.isJoining) ? 'disks' : 'present')
}

/** A guest that starts without a part of its data may pass that loss on, as a sync client does. */
function dataObstacles(guest: Candidate, { way, restore }: Outcome, storages: readonly SurveyedStorage[]) {
  const { kept, lost } = sortVolumes(guest.former ?? {}, storages, false)
  const gone = restore || way === 'present' ? lost.filter(isExcludedFromBackup(guest.kind)) : lost
  const attached = dataVolumesOf(guest.own?.values ?? {}).map(({ volume }) => volume)
  const detached = way === 'present' ? kept.flatMap(({ volume }) => (attached.includes(volume) ? [] : volume)) : []
  return [
    gone.length > 0 && say('rebuild.hold-disks', namesOf(gone)),
    detached.length > 0 && say('rebuild.hold-detached', { names: listNames(detached) }),
  ]
}

async function planGuest(context: Context, guest: Candidate, around: Surroundings): Promise<GuestPlan> {
  const { node, saved } = context
  const { own, kind, name, wasRunning } = guest
  const former = guest.former ?? {}
  const values = context.isJoining ? former : (own?.values ?? former)
  const volumes = sortVolumes(values, around.storages, own !== null)
  const decided = await decide(context, { ...guest, values, volumes }, around.storages)
  const needs = needsOf(context, returns(decided) ? values : {}, around)
  const twin = guest.copy ?? guest.namesake
  const isSteward = guest.vmid === saved.ownVmid
  const secrets = decided.way === 'disks' || decided.way === 'present' ? planSecrets(context, guest) : {}
  const obstacles = [
    ...(secrets.obstacle ? [secrets.obstacle] : []),
    ...dataObstacles(guest, decided, around.storages),
    isSteward
      ? say('rebuild.hold-steward')
      : twin !== null && say('rebuild.hold-copy', { vmid: twin.vmid, node: twin.node }),
    ...needs.obstacles,
    // A restore creates the drive on a storage that exists.
    ...(decided.restore ? [] : cloudInitObstacles(values, around.storages)),
  ]
  const images = parseDisks(values).filter(
    ({ role, storage, volume }) => role === 'cdrom' && storage && isFileGone(volume, around.storages),
  )
  const ejected = returns(decided) ? images : []
  const { order, up } = parseStartup(former['startup'])
  const volidsOf = (disks: readonly Disk[]) => disks.map(({ volume }) => volume)
  return {
    ...decided,
    ...needs,
    notes: [
      ...decided.notes,
      ...(secrets.note ? [secrets.note] : []),
      ...(decided.way === 'disks' && !own && 'vmstate' in former ? [say('rebuild.note-hibernated')] : []),
      ...ejected.map(({ volume }) => say('rebuild.note-image', { file: volume })),
    ],
    obstacles:
      returns(decided) && !(own?.isRunning && !context.isJoining) ? obstacles.filter((says) => says !== false) : [],
    formerVmid: guest.vmid,
    vmid: (own ?? guest.unproven ?? guest).vmid,
    ...(guest.unproven && { replacesUnproven: guest.unproven.state }),
    kind,
    name,
    identity: guestIdentitySettings(former),
    isListed: own?.node === node,
    replacesRemnant: guest.hasRemnant && !own && returns(decided),
    lacksBackup: decided.way === 'lost' || (decided.way === 'disks' && !volumes.lost.every(isExcludedFromBackup(kind))),
    configLength: saved.files[guestConfigPath(guest)]?.length ?? 0,
    ...(secrets.fromBackup && { missingSecrets: secrets.fromBackup }),
    volumes: { kept: volidsOf(volumes.kept), lost: volidsOf(volumes.lost), missing: volidsOf(volumes.missing) },
    hasUnseenDisks: returns(decided) && !areAllSeen(volumes.kept, around.storages),
    ejects: ejected.map(({ key }) => key),
    idRanges: returns(decided) && !(own?.isRunning && !context.isJoining) ? idRangesOf(values) : [],
    wasRunning,
    startsAtBoot: isPveTrue(former['onboot']),
    startup: { order: Number(order ?? Number.MAX_SAFE_INTEGER), delaySec: Number(up ?? 0) },
  }
}

/** The volumes of an unverified restore may have the names of the lost ones. */
const withoutUnproven = (around: Surroundings, { unproven }: Candidate): Surroundings =>
  unproven
    ? {
        ...around,
        storages: around.storages.map((storage) => ({
          ...storage,
          seen: storage.seen?.filter((volid) => !unproven.volumes.includes(volid)) ?? null,
        })),
      }
    : around

export async function readGuestPlans(context: Context, around: Surroundings): Promise<GuestPlan[]> {
  const candidates = await readCandidates(context)
  const plans: GuestPlan[] = []
  let highest = Math.max(0, ...candidates.map(({ vmid }) => vmid))
  for (const candidate of candidates) {
    const plan = await planGuest(context, candidate, withoutUnproven(around, candidate))
    if (candidate.isVmidTaken && returns(plan)) {
      highest = (await context.pve.cluster.freeVmids(1, highest + 1))[0] ?? highest + 1
      const key = plan.volumes.kept.length > 0 ? 'rebuild.note-vmid-disks' : 'rebuild.note-vmid'
      plans.push({ ...plan, vmid: highest, notes: [say(key, { vmid: plan.vmid }), ...plan.notes] })
    } else plans.push(plan)
  }
  return plans
}

/** Chosen backups that no guest can be restored from. */
export const unusedArchives = (archives: readonly string[], guests: readonly GuestPlan[]): string[] =>
  archives.filter((volid) =>
    guests.some(
      ({ formerVmid, restore }) =>
        formerVmid === parseBackupName(volid)?.vmid && restore && restore.backup.volid !== volid,
    ),
  )
