import { parseDisks, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import { choice, guest as guestField, storage as storageField, toggle } from '../form/fields.ts'
import { bestStorage, fieldValueOf } from '../form/suggest.ts'
import { attachStep } from '../guest/config/attach.ts'
import { suggestReboot } from '../guest/config/config.ts'
import { linesAtNextStart } from '../guest/config/config-change.ts'
import { formatOptionFor, freeSlots, configKeysInUse } from '../guest/config/slots.ts'
import { editableGuestChecks, guestExistsCheck, notTemplateChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import { newDiskStorageChecks } from '../hardware/add-disk.ts'
import type { StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'

const Input = z.object({
  vmid: guestField({ fits: ({ kind, template }) => kind === 'qemu' && !template, needsConfig: true }),
  drive: choice(
    [
      { value: 'efi', label: 'setting.drive-efi' },
      { value: 'tpm', label: 'setting.drive-tpm' },
      { value: 'cloudinit', label: 'setting.drive-cloudinit' },
    ],
    { label: 'field.disk', given: true },
  ),
  storage: storageField({
    fits: (row, { guest }) => row.node === guest?.node && row.content.includes('images'),
    // With the drive beside its other disks, the VM can still migrate to the same nodes.
    suggest: (about) =>
      parseDisks(about.config ?? {}).find(({ role }) => role === 'disk')?.storage ??
      bestStorage(about, about.guest?.node ?? '', 'images'),
  }),
  secureBoot: toggle({
    label: 'setting.secure-boot',
    help: 'setting.secure-boot-why',
    shown: (about) => fieldValueOf(about, 'drive') === 'efi',
  }).default(false),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings & {
  digest: string
  to: StorageNow | null
  /** The slot for the new drive; null if none is free. */
  slot: string | null
  hasOne: boolean
  isUefi: boolean
}

/** The approximate size of each of these drives. */
const bytes = 4 * 1024 ** 2

/** Adds one of the small drives that PVE fills itself: EFI variables, the state of a TPM, or cloud-init data. */
export const guestSystemDrive = defineRunbook<Input, Readings>({
  id: 'guest-system-drive',
  input: Input,
  form: { title: 'setting.drive-form' },
  async read({ vmid, drive, storage }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (guest?.kind !== 'qemu') return { ...readings, digest: '', to: null, slot: null, hasOne: false, isUefi: false }
    const config = await pve.guest.config(guest)
    const next = linesAtNextStart(config)
    const to = (await pve.storage.on(guest.node)).find((other) => other.storage === storage)
    return {
      ...readings,
      digest: config.digest,
      to: to ? { ...to, content: [...to.content] } : null,
      slot: slotFor(drive, configKeysInUse(config)),
      hasOne: parseDisks({ ...config.values, ...next }).some(({ role }) => role === drive),
      isUefi: next['bios'] === 'ovmf',
    }
  },
  title: ({ vmid, drive }, { guest }) => say(`setting.add-${drive}`, guestTitleParams(vmid, guest)),
  checks(input, readings) {
    if (readings.guest?.kind !== 'qemu')
      return [readings.guest ? block('kind', say('power.not-for-containers')) : guestExistsCheck(readings)]
    return listChecks(
      editableGuestChecks(readings),
      notTemplateChecks(readings),
      newDiskStorageChecks(input, readings.to),
      readings.hasOne && block('drive', say('setting.has-drive')),
      readings.slot === null && block('slot', say('import.no-place')),
      input.drive === 'efi' && !readings.isUefi && warn('bios', say('setting.efi-unused')),
      input.drive === 'cloudinit' && warn('instance', say('cloudinit.new-instance')),
    )
  },
  steps: (input, readings) => [
    attachStep({
      guest: requireGuest(readings),
      digest: readings.digest,
      drives: { [readings.slot ?? '']: lineFor(input, readings) },
      title: say(`setting.add-${input.drive}`, guestTitleParams(input.vmid, readings.guest)),
      source: input.storage,
    }),
  ],
  effects: ({ storage }, readings) => [takesSpace({ node: requireGuest(readings).node, storage }, 'disk', bytes)],
  impact: (_, { guest }) => ({ ...noImpact, says: guest?.status === 'running' ? say('config.may-wait') : null }),
  permissions: [
    { privilege: 'VM.Config.Disk' },
    ({ vmid, storage, drive }) => [
      ...(drive === 'cloudinit' ? ['VM.Config.CDROM', 'VM.Config.Cloudinit'] : ['VM.Config.Disk']).map((privilege) => ({
        path: `/vms/${vmid}`,
        privilege,
      })),
      { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
    ],
  ],
  next: ({ vmid }, { guest }) => suggestReboot(vmid, guest),
})

function slotFor(drive: Input['drive'], taken: ConfigValues): string | null {
  if (drive !== 'cloudinit') return drive === 'efi' ? 'efidisk0' : 'tpmstate0'
  // Cloud kernels have no driver for IDE, so it goes where the VM's disks are.
  const bus = Object.keys(taken).some((key) => /^scsi\d/.test(key)) ? 'scsi' : 'ide'
  return freeSlots(taken, bus)[0] ?? null
}

/** PVE ignores the size of these drives (qemu-server: src/PVE/API2/Qemu.pm, create_disks). */
function lineFor({ drive, storage, secureBoot }: Input, { to }: Readings): string {
  if (drive === 'cloudinit') return `${storage}:cloudinit`
  if (drive === 'tpm') return `${storage}:1,version=v2.0`
  return `${storage}:1${formatOptionFor(to?.kind ?? null)},efitype=4m,pre-enrolled-keys=${secureBoot ? 1 : 0}`
}
