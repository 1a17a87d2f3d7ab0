import { parseDisk } from '@steward/pve-format'
import { deleteBackupStep, findBackup } from '../backup-file/backup-file.ts'
import { writeConfigAct } from '../guest/config/config-change.ts'
import { deleteStep } from '../guest/snapshot/snapshot.ts'
import type { PveReader } from '../pve-reader.ts'
import { say, timeParameter } from '../say.ts'
import type { Step } from '../step.ts'
import { removeFileStep } from '../storage/delete-file.ts'
import { volumeInUseMessage } from '../shared/volume-in-use.ts'
import { readConfigurations } from './inventory.ts'
import { fileNameOf, type SpaceAction } from './proposal.ts'

type Action<Kind> = Extract<SpaceAction, { kind: Kind }>

const ownedMessage = async (pve: PveReader, vmid: number | null) =>
  vmid !== null && (await pve.guest.ownerOf(vmid)) ? say('space.vmid-taken', { vmid }) : null

/** `unused` is the line that lists the volume as unused. */
async function readUsers(pve: PveReader, volid: string, unused?: { vmid: number; key: string }): Promise<number[]> {
  const uses = (await readConfigurations(pve)).usesOf(volid)
  return [...new Set(uses.flatMap(({ vmid, key }) => (vmid === unused?.vmid && key === unused.key ? [] : vmid)))]
}

export function fileStep(node: string, { volid, bytes, takenAt, vmid }: Action<'delete-file'>): Step {
  const step = removeFileStep({ node, volid })
  return {
    ...step,
    id: 'file',
    async guard(pve) {
      const now = await step.targetState?.now(pve)
      if (now && now.is !== `${bytes} ${takenAt}`) return say('space.replaced', { name: fileNameOf(volid) })
      return (await ownedMessage(pve, vmid)) ?? volumeInUseMessage(await readUsers(pve, volid))
    },
  }
}

export const removedGuestStep = (
  node: string,
  { volid, vmid, name, takenAt, isReused }: Action<'delete-backup'>,
): Step => ({
  id: 'backup',
  ...deleteBackupStep({ node, volid }, { name, time: timeParameter(takenAt) }),
  // The guest may be in the middle of its restore.
  async guard(pve) {
    if (!isReused) return ownedMessage(pve, vmid)
    const isRestored =
      (await pve.guest.find(vmid))?.lock === 'create' || !(await findBackup(pve, { node, volid }))?.former
    return isRestored ? say('space.owner-changed', { vmid }) : null
  },
})

/** Earlier steps may change the same configuration, so the guard compares the one line instead of the digest. */
export function unusedDiskStep({ guest, key, volid }: Action<'delete-unused'>): Step {
  const keysOf = async (pve: PveReader) =>
    Object.entries((await pve.guest.config(guest)).values).flatMap(([name, line]) =>
      parseDisk(name, line).volume === volid ? [name] : [],
    )
  const isGone = async (pve: PveReader) => (await keysOf(pve)).length === 0
  return {
    id: 'unused',
    title: say('hardware.delete-step', { volume: volid }),
    act: writeConfigAct(guest, { [key]: null }, null),
    effects: [{ kind: 'deletes-disks', guest, by: 'unused', keys: [key] }],
    isAlreadyDone: isGone,
    async guard(pve) {
      if ((await keysOf(pve)).join() !== key) return say('config.changed')
      return volumeInUseMessage(await readUsers(pve, volid, { vmid: guest.vmid, key }))
    },
    verify: async (pve) => ((await isGone(pve)) ? null : say('hardware.still-there', { volume: volid })),
    undo: { notPossible: say('hardware.delete-undo') },
  }
}

export const snapshotStep = ({ guest, name, takenAt }: Action<'delete-snapshot'>): Step => ({
  ...deleteStep(guest, { name, force: false }),
  id: 'snapshot',
  title: say('snapshot.title-delete', { name: guest.name, vmid: guest.vmid, snapshot: name }),
  guard: async (pve) =>
    (await pve.guest.snapshots(guest)).some((now) => now.name === name && now.takenAt !== takenAt)
      ? say('space.replaced', { name })
      : null,
})
