import { parseDisks, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks } from '../define-runbook.ts'
import { choice, file, guest as guestField, storage as storageField, text, toggle } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { bestStorage, fieldValueOf } from '../form/suggest.ts'
import { bootOrderWithFirst, bootOrderStep } from '../guest/config/boot-order.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from '../guest/config/config.ts'
import { configChangeStep, noChange } from '../guest/config/config-change.ts'
import { freeSlots } from '../guest/config/slots.ts'
import { requireGuest, guestTitleParams } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'

const inserts = (about: Parameters<typeof fieldValueOf>[0]) => fieldValueOf(about, 'media') !== 'none'

const Input = z
  .object({
    vmid: guestField({ fits: ({ kind, template }) => kind === 'qemu' && !template }),
    /** The CD drive to use; by default the one that fits best. */
    drive: text({
      pattern: /^(ide|sata|scsi)\d{1,2}$/,
      label: 'field.disk',
      given: true,
      shown: (about) => fieldValueOf(about, 'drive') !== '',
    }).optional(),
    media: choice(
      [
        { value: 'iso', label: 'hardware.cd-iso' },
        { value: 'none', label: 'hardware.cd-none' },
      ],
      { label: 'hardware.cd-media' },
    ).default('iso'),
    source: storageField({
      label: 'hardware.cd-storage',
      shown: inserts,
      fits: (row, { guest }) => row.node === guest?.node && row.content.includes('iso'),
      suggest: (about) => bestStorage(about, about.guest?.node ?? '', 'iso'),
    }).optional(),
    file: file({
      label: 'hardware.cd-file',
      shown: inserts,
      to(about) {
        const [node, storage] = [about.guest?.node ?? '', fieldValueOf(about, 'source')]
        return node === '' || storage === '' ? null : { node, storage, content: 'iso' }
      },
      refused: (volid) => (volid === '' ? say('rule.file') : null),
    }).optional(),
    boot: toggle({ label: 'hardware.cd-boot', help: 'hardware.cd-boot-why', shown: inserts }).default(false),
  })
  .refine(
    ({ media, file: volid }) => media === 'none' || volid !== undefined,
    refinementError(say('rule.file'), 'file'),
  )
type Input = z.infer<typeof Input>
type Readings = ConfigReadings & { drive: string | null; order: string | null }
const book = configRunbookBase<Input>()

/** Inserts an ISO image into a VM's CD drive, or ejects it. A VM without a drive gets one. */
export const guestCd = defineRunbook<Input, Readings>({
  ...book,
  id: 'guest-cd',
  permissions: [{ privilege: 'VM.Config.CDROM' }, configPermissions],
  input: Input,
  form: { title: 'hardware.cd' },
  async read({ vmid, drive: named, media, file: volid = '', boot }, pve) {
    let drive: string | null = null
    let order: string | null = null
    const readings = await readConfigChange(
      vmid,
      (config, _guest, _taken, next) => {
        // A pending CD drive can take the image, but a pending disk must keep its slot.
        const isUsable = (slot: string) => !parseDisks(next).some(({ key, role }) => key === slot && role !== 'cdrom')
        drive =
          named === undefined
            ? (cdDrive(config, media === 'iso' ? volid : null) ??
              (media === 'iso' ? (freeSlots(config, 'ide').findLast(isUsable) ?? null) : null))
            : (parseDisks(config).find(({ key, role }) => key === named && role === 'cdrom')?.key ?? null)
        if (drive === null) return noChange
        const line = media === 'iso' ? `${volid},media=cdrom` : 'none,media=cdrom'
        if (boot && media === 'iso') order = bootOrderWithFirst(config, drive)
        return { ...noChange, set: { [drive]: line } }
      },
      pve,
    )
    return { ...readings, drive, order }
  },
  steps: (_, readings) => [
    configChangeStep(requireGuest(readings), readings),
    ...(readings.order === null
      ? []
      : [bootOrderStep(requireGuest(readings), readings.order, say('hardware.cd-boot-why'))]),
  ],
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, media }, { guest }) =>
    say(media === 'iso' ? 'hardware.cd-title' : 'hardware.cd-out-title', guestTitleParams(vmid, guest)),
  checks: (input, readings) =>
    listChecks(
      book.checks(input, readings),
      readings.guest && readings.drive === null && block('drive', say('hardware.cd-missing')),
    ),
})

/**
 * The drive that already has the image, or an empty one; to eject (null), one with an image. Otherwise the last one.
 */
function cdDrive(config: ConfigValues, volid: string | null): string | null {
  const drives = parseDisks(config).filter(({ role }) => role === 'cdrom')
  const isEmpty = ({ volume }: { volume: string }) => volume === 'none'
  const fits =
    volid === null
      ? drives.findLast((drive) => !isEmpty(drive))
      : (drives.find(({ volume }) => volume === volid) ?? drives.findLast(isEmpty))
  return (fits ?? drives.at(-1))?.key ?? null
}
