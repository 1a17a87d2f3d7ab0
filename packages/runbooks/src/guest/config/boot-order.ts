import type { TranslatableMessage } from '@steward/contracts'
import { bootDevices, printBootOrder, systemDisk } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks } from '../../define-runbook.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { Vmid } from '../../shared/guest/read-guest.ts'
import { defineConfigRunbook } from './config-runbook.ts'
import { lineDifferences, currentLinesOf, overwrittenConfigLines, writeConfigAct } from './config-change.ts'
import { isVmDataDrive } from '../../shared/guest/drive-line.ts'

const Input = z.object({
  vmid: Vmid,
  /** The first disk; null: the one that most likely holds the system. */
  disk: z
    .string()
    .regex(/^(scsi|virtio|sata|ide)\d{1,2}$/)
    .nullable()
    .default(null),
})
type Values = Readonly<Record<string, string>>

/** Puts the system's disk first and removes missing devices; the others keep their order. */
export const guestBootOrder = defineConfigRunbook({
  id: 'guest-boot-order',
  privilege: 'VM.Config.Disk',
  input: Input,
  change({ disk }, { kind, now }) {
    const boot = kind === 'qemu' ? fixedBootOrder(now.values, disk) : null
    return boot === null ? {} : { set: { boot } }
  },
  title: () => say('boot.title'),
  checks: (_, { wanted }) => listChecks(wanted['boot'] === undefined && block('disk', say('boot.no-disk'))),
})

/** The repaired boot order in PVE's format, such as `order=scsi0;net0`; null if there is no disk to boot from. */
export function fixedBootOrder(config: Values, wanted: string | null): string | null {
  const disk = wanted ?? systemDisk(config)
  if (disk === null || !isVmDataDrive(disk, config[disk] ?? 'none')) return null
  return bootOrderWithFirst(config, disk)
}

/** The boot order with this device first, which may be new; missing devices are removed. */
export const bootOrderWithFirst = (config: Values, device: string): string =>
  printBootOrder([device, ...bootDevices(config).filter((other) => other !== device && config[other] !== undefined)])

/**
 * Sets the boot order in a separate call, because PVE puts a new CD drive last, whatever order the same call sets
 * (qemu-server: src/PVE/API2/Qemu.pm).
 */
export function bootOrderStep(guest: GuestNow, order: string, title: TranslatableMessage): Step {
  const isAsRequested = async (pve: PveReader) => (await lineDifferences(pve, guest, { boot: order })).length === 0
  return {
    id: 'boot',
    title,
    act: writeConfigAct(guest, { boot: order }, null),
    isAlreadyDone: isAsRequested,
    capture: async (pve) => currentLinesOf(await pve.guest.config(guest), ['boot'])['boot'] ?? null,
    verify: async (pve) => ((await isAsRequested(pve)) ? null : say('config.not-so', { keys: 'boot' })),
    undo: {
      says: say('config.undo'),
      act: (before, digest = null) =>
        writeConfigAct(guest, { boot: typeof before === 'string' ? before : null }, digest),
      overwrites: overwrittenConfigLines(guest, { boot: order }, (before) => ({
        boot: typeof before === 'string' ? before : null,
      })),
      verify: async (pve) => ((await isAsRequested(pve)) ? say('config.not-so', { keys: 'boot' }) : null),
    },
  }
}
