import { isCloudInitVolume, isSameGuest, ownerOfVolume, parseDisks } from '@steward/pve-format'
import { restoreStep } from '../../guest/backup/restore.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { readTargetState, type Step } from '../../step.ts'
import { output, text } from '../../text.ts'
import { nullIfRefused } from '../context.ts'
import type { Place } from '../storages/read.ts'
import { listVolumes } from '../storages/volumes.ts'
import { hasName, isBackupOf, readBackups, type Backup } from './backups.ts'
import { editStep, ofGuest, readOwnConfig, stoppedGuest } from './guest-step.ts'
import { backupStoragesIn, type GuestPlan } from './read.ts'
import { whyFull, whyNoRoom } from './room.ts'
import { dataVolumesOf } from './volumes.ts'
import { guestTargetState } from '../../shared/guest/target-state.ts'

const searchBackups = (pve: PveReader, { node, storages }: Place, guest: GuestPlan) =>
  readBackups(
    pve,
    { ...guest, node, vmid: guest.formerVmid },
    // By now, only a key that the storage really has counts.
    backupStoragesIn(storages).map(({ id }) => ({ id })),
  )

/** Volumes with the guest's VMID that it does not use: they may have been added or moved after its settings were saved. */
async function findOtherVolumes(pve: PveReader, { node, storages }: Place, guest: GuestPlan, used: readonly string[]) {
  const others: string[] = []
  for (const { id: storage, isUsable, state, content } of storages) {
    if (!isUsable || state === 'boot' || !content.some((type) => type === 'images' || type === 'rootdir')) continue
    const rows = await pve
      .get('/nodes/{node}/storage/{storage}/content', { node, storage, vmid: guest.formerVmid })
      .catch(nullIfRefused)
    for (const { volid, content: type } of rows ?? [])
      if (type !== 'backup' && ownerOfVolume(volid) === guest.formerVmid && !used.includes(volid)) others.push(volid)
  }
  const names = listNames(others.filter((volid) => !isCloudInitVolume(volid) && !/-\d+-state-/.test(volid)))
  return names === '' ? null : say('rebuild.note-volumes', { names })
}

function checkStep(place: Place, guest: GuestPlan): Step {
  const { node } = place
  const { name } = guest
  return {
    id: 'check',
    title: say('rebuild.step-check', { name }),
    act: null,
    async verify(pve) {
      const values = await readOwnConfig(pve, node, guest)
      if (!values) return say('rebuild.guest-changed', { name })
      const expected = dataVolumesOf(values).filter(
        ({ volume }) => guest.restore || !guest.volumes.lost.includes(volume),
      )
      for (const { storage, volume } of expected)
        if (!(await listVolumes(pve, node, storage ?? ''))?.includes(volume))
          return say('rebuild.no-volume', { name, volume })
      return null
    },
    waitSec: 5,
    async remark(pve) {
      // A restored VM lists every such volume as unused.
      const disks = parseDisks((await readOwnConfig(pve, node, guest)) ?? {}).filter(
        ({ role }) => !guest.restore || role !== 'unused',
      )
      return findOtherVolumes(
        pve,
        place,
        guest,
        disks.map(({ volume }) => volume),
      )
    },
    undo: 'nothing-to-undo',
  }
}

/** A newer backup than the plan's may have been made after the settings were saved. */
function chooseStep(place: Place, guest: GuestPlan, planned: NonNullable<GuestPlan['restore']>): Step {
  let chosen: Backup = planned.backup
  return {
    id: 'choose',
    title: say('rebuild.step-choose', { name: guest.name }),
    act: null,
    async verify(pve) {
      const { backups, unopened, unlisted } = await searchBackups(pve, place, guest)
      const { volid, takenAt } = planned.backup
      const [storage = ''] = volid.split(':')
      if (unlisted.includes(storage)) return say('rebuild.waits-backup', { storage })
      const found = planned.isChosen ? backups.find((backup) => backup.volid === volid) : backups[0]
      const isOlder = found && found.volid !== volid && found.takenAt < takenAt
      if (!found || isOlder || (planned.isChosen && !(await isBackupOf(pve, { ...guest, ...place }, volid))))
        return (
          unopened.find((backup) => backup.volid.startsWith(volid))?.says ??
          say('rebuild.backup-gone', { name: guest.name, volid })
        )
      chosen = found
      return null
    },
    waitSec: 0,
    outputs: { volume: async () => chosen.volid, takenAt: async () => chosen.takenAt },
    undo: 'nothing-to-undo',
  }
}

/** The plan could not look into storages that were not back yet. */
const searchStep = (place: Place, guest: GuestPlan): Step => ({
  id: 'search',
  title: say('rebuild.step-search', { name: guest.name }),
  act: null,
  async verify(pve) {
    const { backups, unopened } = await searchBackups(pve, place, guest)
    const [backup] = [...backups, ...unopened]
    return backup
      ? say('rebuild.note-backup-found', { volid: backup.volid })
      : findOtherVolumes(pve, place, guest, guest.way === 'disks' ? guest.volumes.kept : [])
  },
  optional: true,
  waitSec: 0,
  undo: 'nothing-to-undo',
})

/** A guest that was created after the settings were saved is in no plan. */
export const newerGuestsStep = ({ node, storages }: Place, guests: readonly GuestPlan[], savedAt: number): Step => ({
  id: 'others',
  title: say('rebuild.step-others'),
  act: null,
  async verify(pve) {
    const listed = await pve.get('/cluster/resources', { type: 'vm' })
    const known = new Set([...guests.map(({ formerVmid }) => formerVmid), ...listed.map(({ vmid }) => vmid)])
    const found = new Set<string>()
    for (const { id: storage } of storages.filter(({ isUsable, state }) => isUsable && state !== 'boot'))
      for (const { vmid, content, ctime = 0 } of (await pve
        .get('/nodes/{node}/storage/{storage}/content', { node, storage })
        .catch(nullIfRefused)) ?? [])
        if (vmid && !known.has(vmid) && (content !== 'backup' || ctime > savedAt)) found.add(`${vmid} (${storage})`)
    return found.size === 0 ? null : say('rebuild.others', { names: listNames([...found]) })
  },
  optional: true,
  waitSec: 0,
  undo: 'nothing-to-undo',
})

function finishSteps(place: Place, guest: GuestPlan): (Step | false)[] {
  const { node } = place
  const { name, restore, ejects } = guest
  const attach = restore?.attach ?? {}
  const empty = Object.fromEntries(ejects.map((key) => [key, 'none,media=cdrom']))
  return [
    Object.keys(attach).length > 0 &&
      editStep(node, guest, { id: 'attach', title: say('rebuild.step-attach', { name }), lines: attach }),
    restore?.protectsAfter === true &&
      editStep(node, guest, {
        id: 'protect',
        title: say('rebuild.step-protect', { name }),
        lines: { protection: '1' },
      }),
    ejects.length > 0 &&
      editStep(node, guest, { id: 'eject', title: say('rebuild.step-eject', { name }), lines: empty }),
    checkStep(place, guest),
  ]
}

export const survivorSteps = (place: Place, guest: GuestPlan): Step[] =>
  guest.way === 'disks' || guest.way === 'present' ? ofGuest(guest, finishSteps(place, guest)) : []

/** The user may have restored it by hand, after this step had failed. */
async function isRestored(pve: PveReader, place: Place, guest: GuestPlan): Promise<boolean> {
  const values = await readOwnConfig(pve, place.node, guest)
  if (!values || 'lock' in values || !isSameGuest(values, guest.identity)) return false
  return dataVolumesOf(values).length > 0 && (await checkStep(place, guest).verify(pve, null)) === null
}

/** Removing the guest first would also delete its permissions, and the surviving volumes that it lists as unused. */
const restoreAgainStep = (step: Step, { node }: Place, guest: GuestPlan, planned: string): Step => ({
  ...step,
  title: say('rebuild.step-restore-again', { name: guest.name }),
  deletes: [planned],
  async guard(pve) {
    const state = await readTargetState(guestTargetState(guest), pve)
    if (state !== null && state !== planned) return say('rebuild.guest-changed', { name: guest.name })
    // The space that the overwritten disks give back is not known.
    return whyFull(pve, node, guest.restore?.storages ?? [])
  },
})

export function restoreSteps(place: Place, guest: GuestPlan, all: readonly GuestPlan[]): Step[] {
  const { restore, vmid, name, replacesUnproven } = guest
  if (!restore) return ofGuest(guest, [guest.lacksBackup && searchStep(place, guest)])
  const isAlone = all.every((other) => other === guest || !other.restore)
  const archive = text`${output(`backups-choose-${vmid}`, 'volume', hasName(restore.backup) ? restore.backup.volid : undefined)}`
  const step = restoreStep(stoppedGuest(place.node, guest), archive, {
    contents: { ...restore, hasFolders: false, isForRoot: true },
    staysOff: true,
    ...(replacesUnproven && { force: true }),
  })
  return ofGuest(guest, [
    chooseStep(place, guest, restore),
    replacesUnproven
      ? restoreAgainStep(step, place, guest, replacesUnproven)
      : {
          ...step,
          title: say('rebuild.step-restore', { name }),
          isAlreadyDone: (pve) => isRestored(pve, place, guest),
          guard: async (pve) =>
            (await step.guard?.(pve)) ??
            whyNoRoom(pve, {
              ...restore,
              node: place.node,
              vmid: guest.formerVmid,
              volid: restore.backup.volid,
              isAlone,
            }),
        },
    ...finishSteps(place, guest),
  ])
}
