import type { TranslatableMessage } from '@steward/contracts'
import { parseTemplateNotes } from '@steward/images'
import { decodeSshKeys, parseProperty, systemDisk, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import * as field from '../../form/fields.ts'
import type { FormContext } from '../../form/field-types.ts'
import { refinementError } from '../../form/form.ts'
import { fieldValueOf, lastUsedKeys } from '../../form/suggest.ts'
import { say } from '../../say.ts'
import { diskGibOf } from '../config/disk.ts'
import { isCloudInitDrive } from '../../shared/guest/drive-line.ts'
import { isGatewayOutsideSubnet, outsideGatewayError, ownGatewayError } from './addresses.ts'
import { allowsSignIn } from './clone.ts'
import { hasEnoughAddresses, hasDuplicateAddresses, usesGatewayAddress } from './clone-addresses.ts'
import { maxFirstNumber, nextCloneNumber } from './clone-name.ts'
import { hasUnsharableDisk, linkedStorages, supportsLinkedClones, allStoragesUsed } from './linked.ts'

export const hasCloudInitDrive = (config: ConfigValues) => Object.values(config).some(isCloudInitDrive)
const takesAddress = ({ config }: FormContext) => config !== null && (hasCloudInitDrive(config) || 'rootfs' in config)
const takesAccess = ({ config }: FormContext) => config !== null && hasCloudInitDrive(config)
/** Whether the source has no account yet: a cloud image only has those that cloud-init creates. */
export const isUntouchedImage = (template: boolean, config: ConfigValues): boolean =>
  template && parseTemplateNotes(config['description'] ?? '') !== null
/** Either a key or a password will do, also one from the source. */
const needsAccess = (_: string, about: FormContext) =>
  takesAccess(about) &&
  isUntouchedImage(about.guest?.template ?? false, about.config ?? {}) &&
  !allowsSignIn(about.config ?? {}) &&
  fieldValueOf(about, 'keys') === '' &&
  fieldValueOf(about, 'password') === ''
    ? say('clone.no-access')
    : null
const access = {
  help: 'clone.keys-why',
  refused: needsAccess,
  why: (_: string, { config, guest }: FormContext) =>
    allowsSignIn(config ?? {})
      ? null
      : say(isUntouchedImage(guest?.template ?? false, config ?? {}) ? 'clone.access-needed' : 'clone.access-kept'),
} as const
const isContainer = ({ guest }: FormContext) => guest?.kind === 'lxc'
const nextNumber = (about: FormContext): number =>
  nextCloneNumber(
    { name: fieldValueOf(about, 'name').trim(), count: Number(fieldValueOf(about, 'count')) || 1 },
    about.guests,
  )
const typedFull = (about: FormContext) => !canLink(about) || about.typed['copy'] === 'full'
const hasAddress = ({ typed }: FormContext) => typeof typed['ip'] === 'string' && typed['ip'] !== ''

function canLink({ guest, config, storages }: FormContext): boolean {
  if (!guest?.template || config === null) return false
  const kinds = new Map(storages.filter(({ node }) => node === guest.node).map((row) => [row.storage, row.kind]))
  return (
    !hasUnsharableDisk(config) &&
    linkedStorages(config).every((storage) => supportsLinkedClones(guest.kind, kinds.get(storage) ?? null))
  )
}
/** PVE clones to another node only if all storages are shared. */
function isShared({ guest, config, storages }: FormContext): boolean {
  const shared = new Set(storages.filter((row) => row.shared).map((row) => row.storage))
  return guest !== null && config !== null && allStoragesUsed(config).every((storage) => shared.has(storage))
}

const canSpread = (about: FormContext): boolean => about.nodes.length > 1 && isShared(about)

/** A linked clone on local storage can never migrate, except on LVM-thin, and `linked-clone-pinned` reports it. */
const wouldBePinned = ({ nodes, storages, config }: FormContext): boolean =>
  nodes.length > 1 &&
  storages.some(
    ({ storage, shared, kind }) => !shared && kind !== 'lvmthin' && linkedStorages(config ?? {}).includes(storage),
  )

/** Below this size the rule `cloud-init-disk-tiny` reports a problem for each clone. */
const enoughGib = 4

/** Warns if the clones' boot disks are too small. `gib` is the size to which each is enlarged. */
export function tinyDiskWarning(config: ConfigValues, gib: number | undefined): TranslatableMessage | null {
  const size = gib ?? diskGibOf(config[systemDisk(config) ?? '']) ?? 0
  if (!hasCloudInitDrive(config) || size === 0 || size >= enoughGib) return null
  return say('clone.disk-tiny', { gib: Number(size.toPrecision(2)) })
}

const namePattern = /^(?=.{1,60}$)[A-Za-z0-9#]([A-Za-z0-9.#-]*[A-Za-z0-9#])?$/
/** The form for clones, with the checks that do not need the cluster. */
export const ClonesInput = z
  .object({
    vmid: field.guest({ label: 'clone.source' }),
    name: field.text({
      label: 'field.name',
      help: 'clone.name-why',
      pattern: namePattern,
      rule: say('rule.name'),
      remark(name, about) {
        if (about.guests.some((row) => row.name === name)) return say('clone.name-taken', { name })
        // Without cloud-init, the name of a VM does not become its hostname.
        return takesAddress(about) ? field.dottedNameRemark(name) : null
      },
    }),
    count: field.number({ min: 1, max: 50, label: 'clone.count' }).default(1),
    firstNumber: field
      .number({
        min: 1,
        max: maxFirstNumber,
        label: 'clone.first-number',
        help: 'clone.first-number-why',
        shown: (about) => nextNumber(about) > 1,
        suggest: (about) => String(nextNumber(about)),
      })
      .optional(),
    first: field.freeVmid({ label: 'clone.first', help: 'clone.first-why' }).optional(),
    copy: field
      .choice(
        [
          { value: 'linked', label: 'clone.linked', help: 'clone.linked-why' },
          { value: 'full', label: 'clone.full', help: 'clone.full-why' },
        ],
        { label: 'clone.mode', shown: canLink, suggest: (about) => (wouldBePinned(about) ? 'full' : 'linked') },
      )
      .optional(),
    storage: field
      .storage({
        label: 'migrate.storage',
        none: 'migrate.storage-same',
        shown: typedFull,
        fits: (row, { guest }) =>
          row.node === guest?.node && row.content.includes(guest.kind === 'qemu' ? 'images' : 'rootdir'),
      })
      .optional(),
    spread: field.toggle({ label: 'clone.spread', shown: canSpread }).optional(),
    /** With `spread`: the node of each clone, as the plan has chosen it. */
    nodes: z.array(z.string().max(63)).max(50).optional(),
    target: field
      .node({
        label: 'clone.target',
        none: 'clone.target-same',
        shown: (about) => isShared(about) && about.typed['spread'] !== true,
      })
      .optional(),
    fix: field.toggle({ label: 'clone.fix', help: 'clone.fix-why', advanced: true, initial: () => true }).optional(),
    pool: field.pool({ none: 'clone.pool-none' }).optional(),
    cores: field
      .number({
        min: 1,
        max: 512,
        label: 'option.cores',
        current: (config) => config['cores'] ?? ('rootfs' in config ? '' : '1'),
      })
      .optional(),
    memory: field
      .number({
        min: 16,
        max: 4_194_304,
        unit: 'MiB',
        label: 'option.memory',
        current: ({ memory }) =>
          parseProperty(memory ?? '').first ?? parseProperty(memory ?? '').options['current'] ?? '512',
      })
      .optional(),
    gib: field
      .size({
        label: 'clone.disk',
        help: 'disk.size-why',
        current: (config) => String(Math.ceil(diskGibOf(config[systemDisk(config) ?? '']) ?? 0)),
        suggest: ({ config }) => (config && tinyDiskWarning(config, undefined) ? '8' : null),
        refused(gib, { config }) {
          const now = diskGibOf(config?.[systemDisk(config) ?? '']) ?? 0
          return Number(gib) < now ? say('disk.larger', { gib: Math.ceil(now) - 1 }) : null
        },
        remark(gib, { config }) {
          const now = diskGibOf(config?.[systemDisk(config) ?? '']) ?? 0
          // The field shows the size rounded up, and a value that was left as it is does not enlarge the disk.
          return tinyDiskWarning(config ?? {}, Number(gib) > Math.ceil(now) ? Number(gib) : undefined)
        },
      })
      .optional(),
    tags: field
      .tags({ current: ({ tags }) => (tags ?? '').replaceAll(/[;,\s]+/g, ' ') })
      .nullable()
      .optional(),
    user: field
      .userName({ shown: takesAccess, current: ({ ciuser }) => ciuser ?? '' })
      .nullable()
      .optional(),
    keys: field
      .sshKeys({
        ...access,
        shown: (about) => takesAccess(about) || isContainer(about),
        why: (keys, about) => (isContainer(about) ? say('clone.container-keys-why') : access.why(keys, about)),
        suggest(about) {
          if (!isContainer(about)) return decodeSshKeys(about.config?.['sshkeys']) || lastUsedKeys(about)
          // The key costs a command in the node's shell, and the copy of a container in use has its owner's keys.
          return about.isRoot && about.guest?.template && about.typed['start'] !== false ? lastUsedKeys(about) : ''
        },
      })
      .optional(),
    keepHostKeys: field
      .toggle({ label: 'clone.keep-host-keys', help: 'clone.keep-host-keys-why', shown: isContainer })
      .optional(),
    password: field.secret({ min: 5, ...access, shown: takesAccess }).optional(),
    ip: field.address({ prefix: true, label: 'clone.ip', help: 'clone.ip-why', shown: takesAddress }).optional(),
    gateway: field
      .address({
        label: 'clone.gateway',
        help: 'clone.gateway-why',
        gatewayOf: ({ guest, typed }) => ({ node: guest?.node ?? null, address: String(typed['ip'] ?? '') }),
        shown: (about) => takesAddress(about) && hasAddress(about),
      })
      .optional(),
    ip6: field
      .address({
        prefix: true,
        label: 'clone.ip6',
        advanced: true,
        help: 'clone.ip6-why',
        shown: takesAddress,
        refused: (address) => (address === '' || address.includes(':') ? null : say('clone.ip6-rule')),
      })
      .optional(),
    gateway6: field
      .address({
        label: 'clone.gateway6',
        advanced: true,
        shown: (about) => takesAddress(about) && fieldValueOf(about, 'ip6') !== '',
      })
      .optional(),
    auto6: field
      .toggle({
        label: 'clone.auto6',
        advanced: true,
        help: 'clone.auto6-why',
        shown: (about) => takesAddress(about) && fieldValueOf(about, 'ip6') === '',
      })
      .optional(),
    ip1: field
      .address({
        prefix: true,
        label: 'clone.ip1',
        advanced: true,
        help: 'clone.ip1-why',
        shown: (about) => takesAddress(about) && 'net1' in (about.config ?? {}),
      })
      .optional(),
    nameserver: field
      .nameservers({ label: 'clone.nameserver', advanced: true, help: 'clone.keys-why', shown: takesAddress })
      .optional(),
    domain: field
      .guestName({
        label: 'template.domain',
        advanced: true,
        help: 'clone.keys-why',
        remark: () => null,
        shown: takesAddress,
      })
      .optional(),
    start: field.toggle({ label: 'clone.start-after' }).default(true),
  })
  .refine(
    ({ spread, target }) => !spread || target === undefined,
    refinementError(say('clone.spread-target'), 'target'),
  )
  .refine(({ ip, gateway }) => !isGatewayOutsideSubnet({ address: ip, gateway }), outsideGatewayError)
  .refine(
    ({ ip6, gateway6 }) => !isGatewayOutsideSubnet({ address: ip6, gateway: gateway6 }),
    refinementError(say('clone.gateway-outside'), 'gateway6'),
  )
  .refine(({ ip, gateway, count }) => !usesGatewayAddress({ ip, gateway, count }), ownGatewayError)
  .refine(
    ({ ip6, gateway6, count }) => !usesGatewayAddress({ ip6, gateway6, count }),
    refinementError(say('clone.gateway-own'), 'gateway6'),
  )
  .refine(({ ip6 }) => ip6 === undefined || ip6.includes(':'), refinementError(say('clone.ip6-rule'), 'ip6'))
  .refine(
    ({ ip6, gateway6 }) => gateway6 === undefined || (ip6 !== undefined && gateway6.includes(':')),
    refinementError(say('clone.gateway6-rule'), 'gateway6'),
  )
  .refine(({ ip, ip6 }) => ip6 === undefined || !ip?.includes(':'), refinementError(say('clone.ip-rule'), 'ip'))
  .refine(({ ip, count }) => hasEnoughAddresses(ip, count), refinementError(say('clone.ip-too-few'), 'ip'))
  .refine(({ ip1, count }) => hasEnoughAddresses(ip1, count), refinementError(say('clone.ip-too-few'), 'ip1'))
  .refine((wanted) => !hasDuplicateAddresses(wanted), refinementError(say('clone.ip-twice'), 'ip1'))
  .refine(({ ip6, count }) => hasEnoughAddresses(ip6, count), refinementError(say('clone.ip-too-few'), 'ip6'))
export type ClonesRequest = z.infer<typeof ClonesInput>
