import { parseDisk, type Disk } from '@steward/pve-format'
import type { Permission } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { powerStep } from '../guest/power/step.ts'
import type { GuestNow, PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'
import { formatFor, moveAct } from './move-disk.ts'

/** Some disks of one guest go to another storage, as a part of a larger run. */
export type Relocation = {
  guest: GuestNow
  disks: readonly Pick<Disk, 'key' | 'volume' | 'size'>[]
  to: Pick<StorageNow, 'storage' | 'kind'>
}

/** QEMU can only mirror the drives that it writes itself. */
export const needsRestart = ({ guest, disks }: Relocation): boolean =>
  guest.status === 'running' &&
  (guest.kind === 'lxc' || disks.some(({ key, volume }) => key.startsWith('tpmstate') || volume.includes('-cloudinit')))

/** Earlier steps change the same configuration, so the guard compares the one line instead of the digest. */
function moveStep({ guest, to }: Relocation, { key, volume, size }: Relocation['disks'][number]): Step {
  const { storage } = to
  const current = async (pve: PveReader) => parseDisk(key, (await pve.guest.config(guest)).values[key] ?? '')
  const hasArrived = async (pve: PveReader) => (await current(pve)).storage === storage
  const isAsBefore = async (pve: PveReader) => (await current(pve)).volume === volume
  return {
    id: `move-${guest.vmid}-${key}`,
    title: say('hardware.relocate-step', { disk: key, name: guest.name, storage }),
    act: moveAct(guest, { disk: key, storage, format: formatFor(key, to.kind), keepSource: false }),
    effects: [{ ...takesSpace({ node: guest.node, storage }, 'disk', size), diskOf: guest }],
    change: [{ what: `${guest.name} ${key}`, from: volume, to: storage }],
    // The source has to go, because freeing its storage is the purpose. Its data is in the copy.
    assumes: volume,
    isAlreadyDone: hasArrived,
    guard: async (pve) => ((await isAsBefore(pve)) ? null : say('config.changed')),
    stopTask: (upid) => stopTaskAct(guest.node, upid),
    isUnchanged: isAsBefore,
    verify: async (pve) => ((await hasArrived(pve)) ? null : say('hardware.not-moved', { disk: key })),
    undo: { notPossible: say('hardware.relocate-undo') },
  }
}

/** A guest that has to be off for it is started again, also if a move fails or the run is cancelled. */
export function relocationSteps(relocation: Relocation): Step[] {
  const { guest, disks } = relocation
  const moves = disks.map((disk) => moveStep(relocation, disk))
  if (!needsRestart(relocation)) return moves
  const start = powerStep('start', guest)
  const id = `shutdown-${guest.vmid}`
  const shutdown: Step = {
    ...powerStep('shutdown', guest),
    id,
    undo: {
      says: start.title,
      act: () => start.act,
      effects: () => start.effects ?? [],
      verify: (pve, before) => start.verify(pve, before),
    },
  }
  return [shutdown, ...moves, { ...start, id: `start-${guest.vmid}`, reverts: id, undo: 'nothing-to-undo' }]
}

export const relocationPermissions = (relocation: Relocation): Permission[] => [
  { path: `/vms/${relocation.guest.vmid}`, privilege: 'VM.Config.Disk' },
  { path: `/storage/${relocation.to.storage}`, privilege: 'Datastore.AllocateSpace' },
  ...(needsRestart(relocation) ? [{ path: `/vms/${relocation.guest.vmid}`, privilege: 'VM.PowerMgmt' }] : []),
]

export const contentFor = ({ kind }: Pick<GuestNow, 'kind'>): string => (kind === 'lxc' ? 'rootdir' : 'images')
