import { isSettingEnabled, parseDisks, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import type { PveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, noImpact, type Permission } from '../../define-runbook.ts'
import { takesSpace } from '../../effect.ts'
import { lineDifferences, writeConfigAct, type ConfigLineChanges } from './config-change.ts'
import { isCloudInitDrive } from '../../shared/guest/drive-line.ts'
import { configKeysInUse, freeSlots } from './slots.ts'
import { editableGuestChecks } from '../../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'

export const DriveMove = z.object({
  from: z.string().regex(/^ide\d$/),
  to: z.string().regex(/^(?:scsi|sata)\d+$/),
  storage: z.string(),
})
export type DriveMove = z.infer<typeof DriveMove>

/** Where a cloud-init drive on IDE can go. Small kernels only have a driver for VirtIO's SCSI controllers. */
export function findDriveMove(config: ConfigValues, taken = config): DriveMove | null {
  const drive = parseDisks(config).find(({ role, bus }) => role === 'cloudinit' && bus === 'ide')
  const [to] = freeSlots(taken, config['scsihw']?.startsWith('virtio') ? 'scsi' : 'sata')
  return drive?.storage && to !== undefined ? { from: drive.key, to, storage: drive.storage } : null
}

/** PVE refuses a second cloud-init drive, even in the call that removes the first. The drive holds no guest data. */
export function moveDriveSteps(guest: GuestNow, { from, to, storage }: DriveMove): Step[] {
  const line = `${storage}:cloudinit`
  const verify = (lines: ConfigLineChanges) => async (pve: PveReader) => {
    const keys = await lineDifferences(pve, guest, lines)
    return keys.length === 0 ? null : say('config.not-so', { keys: keys.join(', ') })
  }
  /** Only the cloud-init drive or an empty slot is ever written over. */
  const guardSlot = (slot: string) => async (pve: PveReader) => {
    const now = (await pve.guest.config(guest)).values[slot]
    if (now !== undefined && !isCloudInitDrive(now)) return say('config.changed')
    return (await pve.guest.find(guest.vmid))?.status === 'stopped' ? null : say('snippet.move-runs')
  }
  // Without tasks, a resumed run cannot mistake the task of the first call for that of the second.
  const write = (slot: string, value: string | null): PveAct => ({
    ...writeConfigAct(guest, { [slot]: value }, null),
    method: 'PUT',
    task: null,
  })
  const step = (slot: string, before: string | null, after: string | null) => ({
    act: write(slot, after),
    change: [{ what: slot, from: before, to: after }],
    isAlreadyDone: async (pve: PveReader) => (await verify({ [slot]: after })(pve)) === null,
    guard: guardSlot(slot),
    verify: verify({ [slot]: after }),
    undo: {
      says: say('config.undo'),
      act: () => write(slot, before),
      guard: guardSlot(slot),
      verify: verify({ [slot]: before }),
      harmless: true,
    },
  })
  return [
    { id: 'drive-remove', title: say('snippet.move-remove', { drive: from }), ...step(from, line, null) },
    {
      id: 'drive-add',
      title: say('snippet.move-add', { drive: to }),
      effects: [takesSpace({ node: guest.node, storage }, 'disk', 4 * 1024 ** 2)],
      ...step(to, null, line),
    },
  ]
}

export const moveDrivePermissions = (vmid: number, { storage }: DriveMove): Permission[] => [
  ...['VM.Config.CDROM', 'VM.Config.Cloudinit'].map((privilege) => ({ path: `/vms/${vmid}`, privilege })),
  { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
]

type Readings = GuestReadings & { move: DriveMove | null; isProtected: boolean }

/** Moves the cloud-init drive of a VM or template off IDE. */
export const guestCloudInitMove = defineRunbook<{ vmid: number }, Readings>({
  id: 'guest-cloudinit-move',
  input: z.object({ vmid: Vmid }),
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    const config = readings.guest && (await pve.guest.config(readings.guest))
    const isProtected = isSettingEnabled(config?.values ?? {}, 'protection')
    return { ...readings, isProtected, move: config && findDriveMove(config.values, configKeysInUse(config)) }
  },
  title: ({ vmid }, { guest }) => say('snippet.move-title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(
      editableGuestChecks(readings),
      readings.guest && !readings.move && block('drive', say('fix.nothing')),
      readings.guest && readings.guest.status !== 'stopped' && block('runs', say('snippet.move-runs')),
      readings.isProtected && block('protection', say('snippet.move-protected')),
    ),
  steps: (_, readings) => (readings.move ? moveDriveSteps(requireGuest(readings), readings.move) : []),
  impact: () => noImpact,
  permissions: [({ vmid }, { move }) => (move ? moveDrivePermissions(vmid, move) : [])],
})
