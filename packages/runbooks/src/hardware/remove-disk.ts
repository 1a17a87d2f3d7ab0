import { bootDevices, isPveTrue, parseDisk } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { disk as diskField, guest as guestField } from '../form/fields.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from '../guest/config/config.ts'
import { noChange, writeConfigAct } from '../guest/config/config-change.ts'
import { becomesUnused } from '../shared/guest/drive-line.ts'
import { bootBusOf, freeSlots, defaultDiskOptions } from '../guest/config/slots.ts'
import { guestExistsCheck, unlockedChecks, unprotectedChecks } from '../shared/guest/checks.ts'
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
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'

const DetachInput = z.object({ vmid: guestField({ fits: ({ template }) => !template }), disk: diskField() })
type Detaching = z.infer<typeof DetachInput>
type DetachReadings = ConfigReadings & { boots: boolean; isProtected: boolean }
const detachBook = configRunbookBase<Detaching>()

/** Detaches a disk, which stays on its storage with its data and is listed as unused. */
export const guestDiskDetach = defineRunbook<Detaching, DetachReadings>({
  ...detachBook,
  id: 'guest-disk-detach',
  permissions: [{ privilege: 'VM.Config.Disk' }, configPermissions],
  input: DetachInput,
  form: { title: 'hardware.detach-disk' },
  async read({ vmid, disk }, pve) {
    let boots = false
    let isProtected = false
    const readings = await readConfigChange(
      vmid,
      (config) => {
        boots = disk === 'rootfs' || bootDevices(config)[0] === disk
        isProtected = isPveTrue(config['protection'])
        return { ...noChange, remove: [disk] }
      },
      pve,
    )
    return { ...readings, boots, isProtected }
  },
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, disk }, { guest }) => say('hardware.detach-title', { ...guestTitleParams(vmid, guest), disk }),
  checks: (input, readings) =>
    listChecks(
      detachBook.checks(input, readings),
      unprotectedChecks(readings.isProtected),
      input.disk === 'rootfs' && block('root', say('hardware.root')),
      readings.boots && input.disk !== 'rootfs' && warn('boots', say('hardware.boots')),
    ),
  impact({ vmid, disk }, { before }) {
    const { volume } = parseDisk(disk, before[disk] ?? '')
    const isListed = volume === '' || becomesUnused(vmid, disk, volume)
    return {
      downtime: 'none',
      data: 'none',
      says: isListed ? say('hardware.stays') : say('put-back.dropped', { volumes: volume }),
    }
  },
})

const AttachInput = z.object({ vmid: Vmid, disk: z.string().regex(/^unused\d{1,3}$/) })
type Attaching = z.infer<typeof AttachInput>
const attachBook = configRunbookBase<Attaching>()

/** Attaches an unused disk of the same VM again. */
export const guestDiskAttach = defineRunbook<Attaching, ConfigReadings>({
  ...attachBook,
  id: 'guest-disk-attach',
  permissions: [{ privilege: 'VM.Config.Disk' }, configPermissions],
  input: AttachInput,
  read: ({ vmid, disk }, pve) =>
    readConfigChange(
      vmid,
      (config, { kind }, taken) => {
        const { volume } = parseDisk(disk, config[disk] ?? '')
        const [slot] = kind === 'qemu' ? freeSlots(taken, bootBusOf(config)) : []
        return volume === '' || slot === undefined
          ? noChange
          : { ...noChange, set: { [slot]: `${volume}${defaultDiskOptions(slot, config['scsihw'] ?? 'lsi')}` } }
      },
      pve,
    ),
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, disk }, { guest }) => say('hardware.attach-title', { ...guestTitleParams(vmid, guest), disk }),
  checks: ({ disk, ...input }, readings) =>
    listChecks(
      attachBook.checks({ disk, ...input }, readings),
      readings.guest && Object.keys(readings.wanted).length === 0 && block('disk', say('disk.missing', { disk })),
    ),
})

const DeleteInput = z.object({ vmid: Vmid, disk: z.string().regex(/^unused\d{1,3}$/) })
type Deleting = z.infer<typeof DeleteInput>
type DeleteReadings = GuestReadings & {
  digest: string
  volume: string
  usedBy: readonly string[]
  isProtected: boolean
}

/** Deletes an unused disk of a guest. PVE deletes the volume together with its configuration line. */
export const guestDiskDelete = defineRunbook<Deleting, DeleteReadings>({
  id: 'guest-disk-delete',
  input: DeleteInput,
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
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
      guestExistsCheck(readings),
      quorateCheck(readings),
      unlockedChecks(readings),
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
