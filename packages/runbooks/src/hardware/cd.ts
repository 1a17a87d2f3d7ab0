import { parseDisks, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks } from '../define-runbook.ts'
import { choice, file, guest as guestField, storage as storageField, text, toggle } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { bestStorage, fieldValueOf } from '../form/suggest.ts'
import { bootOrderWithFirst, bootOrderStep } from '../guest/config/boot-order.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { freeSlots } from '../guest/config/slots.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'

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

/** Inserts an ISO image into a VM's CD drive, or ejects it. A VM without a drive gets one. */
export const guestCd = defineConfigRunbook({
  id: 'guest-cd',
  privilege: 'VM.Config.CDROM',
  input: Input,
  form: { title: 'hardware.cd', needs: 'iso' },
  change({ drive: named, media, file: volid = '', boot }, { now: { values: config }, next }) {
    // A pending CD drive can take the image, but a pending disk must keep its slot.
    const isUsable = (slot: string) => !parseDisks(next).some(({ key, role }) => key === slot && role !== 'cdrom')
    const drive =
      named === undefined
        ? (cdDrive(config, media === 'iso' ? volid : null) ??
          (media === 'iso' ? (freeSlots(config, 'ide').findLast(isUsable) ?? null) : null))
        : (parseDisks(config).find(({ key, role }) => key === named && role === 'cdrom')?.key ?? null)
    const line = media === 'iso' ? `${volid},media=cdrom` : 'none,media=cdrom'
    const order = drive !== null && boot && media === 'iso' ? bootOrderWithFirst(config, drive) : null
    return { set: drive === null ? {} : { [drive]: line }, readings: { drive, order } }
  },
  steps: (_, readings, change) =>
    readings.order === null
      ? [change]
      : [change, bootOrderStep(requireGuest(readings), readings.order, say('hardware.cd-boot-why'))],
  title: ({ media }) => say(media === 'iso' ? 'hardware.cd-title' : 'hardware.cd-out-title'),
  checks: (_, { drive }) => listChecks(drive === null && block('drive', say('hardware.cd-missing'))),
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
