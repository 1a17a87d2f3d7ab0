import type { TranslatableMessage } from '@steward/contracts'
import { isSameGuest } from '@steward/pve-format'
import type { CallTarget } from '../acts.ts'
import { takesSpace } from '../effect.ts'
import { backupAct, newBackupVerification, newestBackup } from '../guest/backup/backup.ts'
import { restoreStep, restoreWithMounts } from '../guest/backup/restore.ts'
import { destroyStep } from '../guest/delete.ts'
import { powerStep } from '../guest/power/step.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { redirectAct, redirectStep } from '../shared/redirect-step.ts'
import { say } from '../say.ts'
import type { Step, Undo } from '../step.ts'
import { type OutputLookup, output, text } from '../text.ts'
import {
  joinBackupMode,
  type GuestsToMove,
  type JoiningNodeGuest,
  storagesRefusingDisks,
  storagesUsableOn,
} from './guests-to-move.ts'

/** `hasJoined`: whether the run has recorded that the node joined. */
type MoveOut = { node: string; at: CallTarget; known: OutputLookup; hasJoined: boolean }

/** Shuts all guests down, backs them up, and removes them only when every one has a backup. */
export function backUpAndRemoveSteps({ passengers: movingGuests, storage }: GuestsToMove, moveOut: MoveOut): Step[] {
  if (storage === null) return []
  const { node, at } = moveOut
  return [
    ...movingGuests.flatMap(({ guest }) => [
      ...(guest.status === 'stopped' ? [] : [beforeJoining(shutdownStep(guest), moveOut)]),
      beforeJoining(backupStep(guest, storage), moveOut),
    ]),
    // The disks of linked clones depend on those of their template.
    ...movingGuests
      .toSorted((a, b) => Number(a.guest.template) - Number(b.guest.template))
      .map((moving) => {
        const remove = beforeJoining(removeStep(moving, storage, moveOut), moveOut)
        const undo = bringBack(moving, storage, { ...moveOut, at })
        return {
          ...remove,
          guard: async (pve: PveReader) => (await refusedNow(pve, moving, node)) ?? (await remove.guard?.(pve)) ?? null,
          undo,
          leavesGuest: {
            how: 'gone' as const,
            name: moving.guest.name,
            is: async (pve: PveReader) => (await undo.verify(pve, null)) !== null,
          },
        }
      }),
  ]
}

const shutdownStep = (guest: GuestNow): Step => ({ ...powerStep('shutdown', guest), id: idOf('off', guest) })

/**
 * Runs a step on the joining node, which has its own list of guests until it joins. After the join the step has nothing
 * to do.
 */
function beforeJoining(step: Step, { node, at }: MoveOut): Step {
  const there = redirectStep(step, at)
  const { leavesGuest: leaves } = there
  const isMember = async (pve: PveReader) =>
    (await pve.cluster.membership())?.members.some(({ name }) => name === node) ?? false
  return {
    ...there,
    // A backup is never skipped, because it cannot be made after the join.
    ...(step.outputs === undefined && {
      isAlreadyDone: async (pve: PveReader) => (await isMember(pve)) || ((await there.isAlreadyDone?.(pve)) ?? false),
    }),
    guard: async (pve) =>
      (await isMember(pve)) ? say('bring.joined', { node }) : ((await there.guard?.(pve)) ?? null),
    verify: async (pve, before) => ((await isMember(pve)) ? null : there.verify(pve, before)),
    // After the join, the guest has either left the standalone node or been restored.
    ...(leaves && { leavesGuest: { ...leaves, is: async (pve) => !(await isMember(pve)) && leaves.is(pve) } }),
  }
}

/** Storages and pools of the cluster may have changed since the plan was made. */
async function refusedNow(
  pve: PveReader,
  { guest, storages, pool }: JoiningNodeGuest,
  node: string,
): Promise<TranslatableMessage | null> {
  // PVE refuses to restore into a pool that does not exist.
  if (pool?.isKept && !(await pve.cluster.pools()).includes(pool.name))
    return say('bring.pool-gone', { name: guest.name, pool: pool.name })
  const refused = storagesRefusingDisks(storagesUsableOn(await pve.storage.settings(), node), guest.kind, storages)
  return refused.length === 0
    ? null
    : say(`bring.refused-${guest.kind}`, { name: guest.name, storages: refused.join(', ') })
}

/** Restores the guests on the same node, which is now a member. */
export const restoreAfterJoinSteps = ({ passengers: movingGuests, storage }: GuestsToMove): Step[] =>
  movingGuests.flatMap((moving) => {
    const { guest } = moving
    const branch = idOf('guest', guest)
    const contents = contentsOf(moving, moving.pool?.isKept === true)
    const [restore, ...mounts] = restoreWithMounts(placed(moving), archiveOf(guest), { contents })
    return [
      {
        ...restore,
        id: idOf('restore', guest),
        title: say('bring.restore', { name: guest.name }),
        branch,
        explainFailure: ({ words }) =>
          refusesDisks.test(words)
            ? say('bring.not-back-refused', { name: guest.name, storages: moving.storages.join(', ') })
            : say('bring.not-back', { name: guest.name, storage: storage ?? '' }),
        // The original no longer exists, so the restored guest must not be removed.
        undo: 'nothing-to-undo' as const,
        restoresGuest: { guest: placed(moving), archive: archiveOf(guest), removedBy: idOf('remove', guest) },
        isAlreadyDone: (pve: PveReader) => isBack(pve, moving),
      },
      ...mounts.map((step) => ({ ...step, id: idOf('mounts', guest), branch })),
      ...(guest.status === 'stopped'
        ? []
        : [{ ...powerStep('start', placed(moving)), id: idOf('start', guest), branch }]),
    ]
  })

const refusesDisks = /does not support container directories|Content type 'images' is not available/

const restoreInCluster = (moving: JoiningNodeGuest): Step =>
  restoreStep(placed(moving), archiveOf(moving.guest), {
    contents: contentsOf(moving, moving.pool?.isKept === true),
  })

const contentsOf = ({ places, hasFolders, pool, storages }: JoiningNodeGuest, hasPool: boolean) => ({
  storages,
  places: { ...places, ...(pool && hasPool && { pool: pool.name }) },
  hasFolders: hasFolders === true,
})

/** Guests of different joining nodes may have the same VMID. */
const idOf = (what: string, { node, vmid }: GuestNow) => `${what}-${node}-${vmid}`

function backupStep(guest: GuestNow, storage: string): Step {
  const { vmid, node, name } = guest
  // This backup must neither prune older ones nor fail because of a retention limit.
  const keep = { remove: '0', 'prune-backups': 'keep-all=1', 'notes-template': '{{guestname}}' }
  return {
    id: idOf('backup', guest),
    title: say('bring.backup', { name, storage }),
    act: backupAct(guest, { storage, mode: joinBackupMode, compress: 'zstd', ...keep }),
    effects: [takesSpace({ node, storage }, 'backup', null)],
    ...newBackupVerification({ vmid, node, storage }),
    outputs: { volume: async (pve) => (await newestBackup(pve, { vmid, node, storage })) ?? '' },
    leavesBackup: { name, storage },
    undo: 'nothing-to-undo',
  }
}

/** Checks the backup that was made for the guest before the guest is removed. */
function removeStep({ guest }: JoiningNodeGuest, storage: string, { known }: MoveOut): Step {
  const { node, name } = guest
  const destroy = destroyStep({ ...guest, status: 'stopped' })
  const destroyGuard = async (pve: PveReader) => (await destroy.guard?.(pve)) ?? null
  return {
    ...destroy,
    effects: [{ kind: 'deletes-disks', guest, by: 'restore', isElsewhere: true }],
    async guard(pve) {
      const held = await pve.storage.backupConfig({ node, volid: known(volumeOf(guest)) })
      const isOwn = held !== null && isSameGuest(held, (await pve.guest.config(guest)).values) !== false
      if (!isOwn) return say('bring.unreadable', { name, storage })
      return (await isNewer(pve, guest, known(volumeOf(guest)))) ? say('bring.newer', { name }) : destroyGuard(pve)
    },
    id: idOf('remove', guest),
    title: say('bring.remove', { name }),
  }
}

/** Whether the guest was used after its backup, which can happen while the run waits for its user. */
async function isNewer(pve: PveReader, { vmid, node }: GuestNow, volid: string): Promise<boolean> {
  const [storage = ''] = volid.split(':')
  const backup = (await pve.storage.files({ node, storage, content: 'backup' })).find((file) => file.volid === volid)
  const task = await pve.guest.lastTask({ node, vmid })
  // A failed attempt to remove the guest does not count as use.
  const isUse = task !== null && !task.type.endsWith('destroy')
  return isUse && task.startedAt > (backup?.takenAt ?? 0)
}

/**
 * Undoes the removal of a guest. If the node has already joined, the guest is restored in the cluster, with its VMID
 * there.
 */
function bringBack(
  moving: JoiningNodeGuest,
  storage: string,
  { at, hasJoined }: MoveOut,
): Extract<Undo, { act: unknown }> {
  const { guest } = moving
  const { vmid, name } = guest
  const notBack = say('bring.not-back', { name, storage })
  const restore = hasJoined
    ? restoreInCluster(moving)
    : restoreStep({ ...guest, status: 'stopped' }, archiveOf(guest), { contents: contentsOf(moving, true) })
  return {
    says: say('bring.restore', { name }),
    act: () => (hasJoined ? restore.act : redirectAct(restore.act, at)),
    async verify(pve) {
      const isThere = hasJoined ? await isBack(pve, moving) : (await (await pve.at(at)).guest.find(vmid))?.lock === null
      return isThere ? null : notBack
    },
    effects: () => restore.effects ?? [],
    failure: notBack,
    untilDone: true,
  }
}

/** The location of each guest after its node has joined, before it is started. */
const placed = ({ guest, vmid }: JoiningNodeGuest): GuestNow => ({
  ...guest,
  vmid,
  status: 'stopped',
  qmp: null,
  uptime: 0,
  lock: null,
})

const volumeOf = (guest: GuestNow) => output(idOf('backup', guest), 'volume')
const archiveOf = (guest: GuestNow) => text`${volumeOf(guest)}`

const isBack = async (pve: PveReader, moving: JoiningNodeGuest): Promise<boolean> => {
  const { vmid, node, name } = placed(moving)
  const now = await pve.guest.find(vmid)
  if (now?.lock === null && now.node === node && (now.name === name || unnamed.test(name))) return true
  for (const { name: at, isMember } of await pve.cluster.nodes()) {
    const alike = isMember
      ? (await pve.node.guests(at)).filter((guest) => guest.name === name && guest.lock === null)
      : []
    for (const storage of alike)
      if (isSameGuest((await pve.guest.config(storage)).values, moving.identity) === true) return true
  }
  return false
}

/** PVE's default name of a guest without one. It contains the VMID, which may have changed. */
const unnamed = /^(VM |CT)\d+$/
