import { bootDevices, isPveTrue, parseDisk } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { disk as diskField, guest as guestField } from '../form/fields.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { writeConfigAct } from '../guest/config/config-change.ts'
import { becomesUnused } from '../shared/guest/drive-line.ts'
import { bootBusOf, freeSlots, defaultDiskOptions } from '../guest/config/slots.ts'
import { editableGuestChecks, unprotectedChecks } from '../shared/guest/checks.ts'
import {
  displayName,
  requireGuest,
  readGuest,
  guestTitleParams,
  Vmid,
  type GuestReadings,
} from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestLocation, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** Detaches a disk, which stays on its storage with its data and is listed as unused. */
export const guestDiskDetach = defineConfigRunbook({
  id: 'guest-disk-detach',
  privilege: 'VM.Config.Disk',
  input: z.object({ vmid: guestField({ fits: ({ template }) => !template }), disk: diskField() }),
  form: { title: 'hardware.detach-disk' },
  change({ disk }, { now: { values } }) {
    const boots = disk === 'rootfs' || bootDevices(values)[0] === disk
    return { remove: [disk], readings: { boots, isProtected: isPveTrue(values['protection']) } }
  },
  title: ({ disk }) => say('hardware.detach-title', { disk }),
  checks: ({ disk }, { boots, isProtected }) =>
    listChecks(
      unprotectedChecks(isProtected),
      disk === 'rootfs' && block('root', say('hardware.root')),
      boots && disk !== 'rootfs' && warn('boots', say('hardware.boots')),
    ),
  impact({ vmid, disk }, { before }) {
    const { volume } = parseDisk(disk, before[disk] ?? '')
    const isListed = volume === '' || becomesUnused(vmid, disk, volume)
    return { ...noImpact, says: isListed ? say('hardware.stays') : say('put-back.dropped', { volumes: volume }) }
  },
})

const UnusedDisk = z.object({ vmid: Vmid, disk: z.string().regex(/^unused\d{1,3}$/) })

/** Attaches an unused disk of the same VM again. */
export const guestDiskAttach = defineConfigRunbook({
  id: 'guest-disk-attach',
  privilege: 'VM.Config.Disk',
  input: UnusedDisk,
  change({ disk }, { kind, now: { values: config }, taken }) {
    const { volume } = parseDisk(disk, config[disk] ?? '')
    const [slot] = kind === 'qemu' ? freeSlots(taken, bootBusOf(config)) : []
    if (volume === '' || slot === undefined) return {}
    return { set: { [slot]: `${volume}${defaultDiskOptions(slot, config['scsihw'] ?? 'lsi')}` } }
  },
  title: ({ disk }) => say('hardware.attach-title', { disk }),
  checks: ({ disk }, { wanted }) =>
    listChecks(Object.keys(wanted).length === 0 && block('disk', say('disk.missing', { disk }))),
})

type DeleteReadings = GuestReadings & {
  digest: string
  volume: string
  usedBy: readonly string[]
  isProtected: boolean
}

/** Deletes an unused disk of a guest. PVE deletes the volume together with its configuration line. */
export const guestDiskDelete = defineRunbook<z.infer<typeof UnusedDisk>, DeleteReadings>({
  id: 'guest-disk-delete',
  input: UnusedDisk,
  async read({ vmid, disk }, pve) {
    const readings = await readGuest(vmid, pve)
    if (!readings.guest) return { ...readings, digest: '', volume: '', usedBy: [], isProtected: false }
    const { values, digest } = await pve.guest.config(readings.guest)
    const { volume } = parseDisk(disk, values[disk] ?? '')
    return {
      ...readings,
      digest,
      volume,
      usedBy: volume === '' ? [] : await snapshotsContainingVolume(readings.guest, volume, pve),
      isProtected: isPveTrue(values['protection']),
    }
  },
  title: ({ vmid }, { guest, volume }) => say('hardware.delete-title', { ...guestTitleParams(vmid, guest), volume }),
  checks: ({ disk }, readings) =>
    listChecks(
      editableGuestChecks(readings),
      unprotectedChecks(readings.isProtected),
      readings.volume === '' ? block('disk', say('disk.missing', { disk })) : ok('disk', say('hardware.unused')),
      readings.usedBy.length > 0 &&
        block('snapshots', say('hardware.in-snapshots', { names: readings.usedBy.join(', ') })),
    ),
  steps: ({ disk }, readings) => [deleteStep(disk, readings)],
  impact: () => ({ downtime: 'none', data: 'lost', says: say('hardware.delete-costs') }),
  confirm: ({ vmid }, { guest }) => displayName(vmid, guest),
  permissions: [
    { privilege: 'VM.Config.Disk', on: guestAclPath },
    (_, { volume }) =>
      volume.includes(':') ? [{ path: `/storage/${volume.split(':')[0]}`, privilege: 'Datastore.AllocateSpace' }] : [],
  ],
})

function deleteStep(disk: string, readings: DeleteReadings): Step {
  const guest = requireGuest(readings)
  const { volume, digest } = readings
  const isThere = async (pve: PveReader) =>
    Object.entries((await pve.guest.config(guest)).values).some(([key, line]) => parseDisk(key, line).volume === volume)
  return {
    id: 'delete',
    title: say('hardware.delete-step', { volume }),
    act: writeConfigAct(guest, { [disk]: null }, digest),
    effects: [{ kind: 'deletes-disks', guest, by: 'unused', keys: [disk] }],
    isAlreadyDone: async (pve) => !(await isThere(pve)),
    guard: async (pve) => ((await pve.guest.config(guest)).digest === digest ? null : say('config.changed')),
    verify: async (pve) => ((await isThere(pve)) ? say('hardware.still-there', { volume }) : null),
    undo: { notPossible: say('hardware.delete-undo') },
  }
}

/** Snapshots whose configuration contains a volume. */
export async function snapshotsContainingVolume(
  guest: GuestLocation,
  volume: string,
  pve: PveReader,
): Promise<string[]> {
  const names = (await pve.guest.snapshots(guest)).map(({ name }) => name).filter((name) => name !== 'current')
  const configs = await Promise.all(names.map((name) => pve.guest.snapshotConfig(guest, name)))
  return names.filter((_, at) =>
    Object.entries(configs[at] ?? {}).some(([key, line]) => parseDisk(key, line).volume === volume),
  )
}
