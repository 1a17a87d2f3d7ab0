import type { GuestRow } from '@steward/contracts'
import { findPrebuiltSystem, isDirectDownload, type PrebuiltSystem } from '@steward/images'
import { isFileBasedStorage } from '@steward/pve-format'
import * as z from 'zod'
import { privateHostRemark } from '../external-client.ts'
import * as field from '../form/fields.ts'
import type { FormContext } from '../form/field-types.ts'
import { refinementError } from '../form/form.ts'
import { bestNode, bestStorage, fieldValueOf } from '../form/suggest.ts'
import { kvmField } from '../shared/guest/kvm.ts'
import { isWindows } from '../guest/config/slots.ts'
import { say } from '../say.ts'
import { checksum, refineChecksum } from '../storage/checksum-field.ts'
import { supportsImageImport } from '../storage/versions.ts'
import { imageFileNameOf, guestNameFromImage } from '../template/image-source.ts'

const isNew = (about: FormContext) => fieldValueOf(about, 'to') !== 'existing'
const comesFrom = (way: string) => (about: FormContext) => fieldValueOf(about, 'from') === way
const systemIn = (about: FormContext) =>
  comesFrom('system')(about) ? findPrebuiltSystem(fieldValueOf(about, 'appliance')) : null
/** Whether the system's image is an archive, which PVE cannot download directly. */
const isPacked = (system: PrebuiltSystem | null) => system !== null && !isDirectDownload(system.from)
/** Any other disk may be the copy of a machine that still runs, or a router that would hand out addresses. */
const isReadyToRun = (about: FormContext) => systemIn(about)?.setupPort !== undefined
const wantsFile = (about: FormContext) => comesFrom('file')(about) || isPacked(systemIn(about))

/** The node that will have the disk: the chosen one for a new VM, otherwise that of the existing guest. */
const nodeOf = (about: FormContext): string => (isNew(about) ? fieldValueOf(about, 'node') : (about.guest?.node ?? ''))
const ownerOf = (about: FormContext): GuestRow | null =>
  about.guests.find(({ id }) => id === fieldValueOf(about, 'of')) ?? null
const versionOf = (about: FormContext) => about.nodes.find(({ name }) => name === nodeOf(about))?.version ?? null

const bootOf = ({ inside }: FormContext) => (inside?.boots ? (inside.boots === 'uefi' ? 'uefi' : 'bios') : 'auto')
const bootLabels = { bios: 'import.boots-bios', uefi: 'import.boots-uefi', both: 'import.boots-both' } as const

/** A field with this check is only optional while it is hidden. */
const needed = (value: string) => (value === '' ? say('rule.choose') : null)

export const ImportInput = z
  .object({
    to: field
      .choice(
        [
          { value: 'new', label: 'import.to-new' },
          { value: 'existing', label: 'import.to-existing' },
        ],
        { label: 'import.to', suggest: ({ typed }) => (typed['vmid'] ? 'existing' : null) },
      )
      .default('new'),
    vmid: field
      .guest({
        label: 'import.guest',
        shown: (about) => !isNew(about),
        fits: ({ kind, template }) => kind === 'qemu' && !template,
        refused: needed,
      })
      .optional(),
    node: field.node({ shown: isNew, suggest: bestNode, refused: needed }).optional(),

    from: field
      .choice(
        [
          { value: 'file', label: 'import.from-file', help: 'import.from-file-why' },
          { value: 'system', label: 'import.from-system', help: 'import.from-system-why' },
          { value: 'url', label: 'import.from-url', help: 'import.from-url-why' },
          { value: 'guest', label: 'import.from-guest', help: 'import.from-guest-why' },
        ],
        { label: 'import.from' },
      )
      .default('file'),
    appliance: field
      .choice(
        [
          { value: 'haos', label: 'system.name-haos', help: 'system.trouble-haos' },
          { value: 'talos', label: 'system.name-talos', help: 'system.trouble-talos' },
          { value: 'freebsd', label: 'system.name-freebsd', help: 'system.trouble-freebsd' },
          { value: 'openwrt', label: 'system.name-openwrt', help: 'system.trouble-openwrt' },
        ],
        { label: 'import.appliance', shown: comesFrom('system') },
      )
      .default('haos'),
    url: field
      .text({
        label: 'template.url',
        help: 'template.url-why',
        pattern: /^https?:\/\/[^\s/]+\/\S+$/,
        rule: say('template.url-rule'),
        remark: privateHostRemark,
        shown: comesFrom('url'),
        refused: (url) =>
          url === '' ? say('template.url-rule') : imageFileNameOf(url) === null ? say('import.url-ending') : null,
      })
      .optional(),
    checksum: checksum({ shown: comesFrom('url') }).optional(),
    source: field
      .storage({
        label: 'template.source',
        help: 'template.source-why',
        shown: (about) => !comesFrom('guest')(about),
        fits: (row, about) => row.node === nodeOf(about) && isFileBasedStorage(row.kind),
        suggest: (about) => bestStorage(about, nodeOf(about), 'import'),
        refused: needed,
      })
      .optional(),
    file: field
      .file({
        label: 'import.file',
        shown: wantsFile,
        why(_, about) {
          const system = systemIn(about)
          return system && !isDirectDownload(system.from) ? say('import.packed', { page: system.from.page }) : null
        },
        refused: (volid) => (volid === '' ? say('rule.file') : null),
        to(about) {
          const [node, storage] = [nodeOf(about), fieldValueOf(about, 'source')]
          if (node === '' || storage === '') return null
          // Before 8.4, PVE only accepts a disk under the name of an ISO image.
          return { node, storage, content: supportsImageImport(versionOf(about)) ? 'import' : 'iso', disk: true }
        },
      })
      .optional(),
    of: field
      .guest({
        label: 'import.of',
        shown: comesFrom('guest'),
        fits: (row, about) => row.kind === 'qemu' && row.node === nodeOf(about),
        refused: needed,
      })
      .optional(),
    disk: field.disk({ shown: comesFrom('guest'), of: ownerOf, refused: needed }).optional(),
    storage: field.storage({
      label: 'template.storage',
      fits: (row, about) => row.node === nodeOf(about) && row.content.includes('images'),
      suggest: (about) => bestStorage(about, nodeOf(about), 'images'),
    }),

    name: field
      .guestName({
        shown: isNew,
        suggest: (about) =>
          systemIn(about)?.id ??
          about.inside?.name ??
          guestNameFromImage(fieldValueOf(about, wantsFile(about) ? 'file' : 'url')),
        refused: (name) => (name === '' ? say('rule.name') : null),
        remark: (name, { guests }) => (guests.some((row) => row.name === name) ? say('template.name-taken') : null),
      })
      .optional(),
    newid: field.freeVmid({ help: 'vmid.why', shown: isNew }).optional(),
    system: field
      .choice(
        [
          { value: 'linux', label: 'import.system-linux' },
          { value: 'windows', label: 'import.system-windows', help: 'import.system-windows-why' },
          { value: 'other', label: 'import.system-other', help: 'import.system-other-why' },
        ],
        {
          label: 'import.system',
          shown: isNew,
          suggest: (about) => (isPacked(systemIn(about)) ? 'other' : systemOf(about.inside?.system ?? 'l26')),
        },
      )
      .default('linux'),
    cores: field
      .number({
        label: 'option.cores',
        min: 1,
        max: 128,
        shown: isNew,
        suggest: (about) => String((systemIn(about) ?? about.inside)?.cores ?? 2),
      })
      .default(2),
    memory: field
      .number({
        label: 'option.memory',
        min: 256,
        max: 4_194_304,
        unit: 'MiB',
        shown: isNew,
        suggest: (about) => String((systemIn(about) ?? about.inside)?.memory ?? 2048),
      })
      .default(2048),
    firmware: field
      .choice(
        [
          { value: 'auto', label: 'template.firmware-auto' },
          { value: 'bios', label: 'template.firmware-bios' },
          { value: 'uefi', label: 'template.firmware-uefi' },
          { value: 'secure-boot', label: 'template.firmware-secure' },
        ],
        {
          label: 'template.firmware',
          help: 'import.firmware-why',
          shown: isNew,
          suggest: (about) => systemIn(about)?.firmware ?? bootOf(about),
          why(_, about) {
            const system = systemIn(about)
            if (system) return say('import.as-needed', { name: system.name })
            return about.inside?.boots ? say(bootLabels[about.inside.boots]) : null
          },
          remark(value, { inside }) {
            const other =
              inside?.boots === 'uefi' ? value === 'bios' : inside?.boots === 'bios' && /^(uefi|sec)/.test(value)
            return other ? say('import.firmware-against') : null
          },
        },
      )
      .default('auto'),
    kvm: kvmField(nodeOf, isNew),
    bridge: field.bridge({ node: (about) => nodeOf(about) || null, shown: isNew, refused: needed }).optional(),
    gib: field
      .size({
        label: 'template.size',
        help: 'import.size-why',
        advanced: true,
        shown: isNew,
        suggest: (about) => systemIn(about)?.minGib?.toString() ?? '',
      })
      .optional(),
    bus: field
      .choice(
        [
          { value: 'auto', label: 'template.firmware-auto' },
          { value: 'scsi', label: 'import.bus-scsi' },
          { value: 'virtio', label: 'import.bus-virtio' },
          { value: 'sata', label: 'import.bus-sata' },
          { value: 'ide', label: 'import.bus-ide' },
        ],
        { label: 'import.bus', help: 'import.bus-why', advanced: true },
      )
      .default('auto'),
    boot: field.toggle({ label: 'import.boot', shown: (about) => !isNew(about) }).default(false),
    start: field.toggle({ label: 'new.start', shown: isNew, suggest: isReadyToRun }).optional(),
    onboot: field.toggle({ label: 'option.onboot', shown: isNew, suggest: isReadyToRun }).optional(),
    /** The storage on which an appliance is unpacked; by default chosen by free space. */
    unpackOn: z.string().max(100).optional(),
  })
  .refine(({ to, vmid }) => to === 'new' || vmid !== undefined, refinementError(say('rule.choose'), 'vmid'))
  .refine(({ to, node }) => to === 'existing' || node !== undefined, refinementError(say('rule.choose'), 'node'))
  .refine(({ to, name }) => to === 'existing' || name !== undefined, refinementError(say('rule.name'), 'name'))
  .refine(({ to, bridge }) => to === 'existing' || bridge !== undefined, refinementError(say('rule.choose'), 'bridge'))
  .refine(
    ({ from, appliance, file }) =>
      file !== undefined || (from !== 'file' && !(from === 'system' && isPacked(findPrebuiltSystem(appliance)))),
    refinementError(say('rule.file'), 'file'),
  )
  .refine(
    ({ from, url }) => from !== 'url' || imageFileNameOf(url ?? '') !== null,
    refinementError(say('import.url-ending'), 'url'),
  )
  .refine(
    ({ from, file, source }) => from === 'guest' || file !== undefined || source !== undefined,
    refinementError(say('rule.choose'), 'source'),
  )
  .refine(({ from, of }) => from !== 'guest' || of !== undefined, refinementError(say('rule.choose'), 'of'))
  .refine(({ from, disk }) => from !== 'guest' || disk !== undefined, refinementError(say('rule.choose'), 'disk'))
  .superRefine(refineChecksum)
export type ImportInput = z.infer<typeof ImportInput>

const systemOf = (ostype: string): string =>
  isWindows(ostype) ? 'windows' : /^l2[46]$/.test(ostype) ? 'linux' : 'other'
