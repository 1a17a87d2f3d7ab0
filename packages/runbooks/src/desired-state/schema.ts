import type { TranslatableMessage } from '@steward/contracts'
import { isPveFalse, isPveTrue, parseSize, toAscii } from '@steward/pve-format'
import * as z from 'zod'
import type { FieldKind } from '../form/field-types.ts'
import { bridgeName, fieldOf, pool, sshKeys, Vmid } from '../form/fields.ts'
import { isSaid, isSizeUnit, readSize, refinementError } from '../form/form.ts'
import { isSettableKey } from '../guest/config/config-keys.ts'
import { guestOptionShape } from '../guest/config/config-options.ts'
import { say } from '../say.ts'

type JsonSchema = z.core.JSONSchema.JSONSchema

const textOf = (given: unknown): string | null =>
  typeof given === 'string' || typeof given === 'number' || typeof given === 'boolean' ? String(given) : null

/**
 * The schema of a guest's document. Every value may be a string, because YAML reads `no` as false and `010` as eight,
 * so its type is decided here. Parsing is idempotent. The schema accepts everything that PVE does, so that an unedited
 * document always passes; stricter rules for new values are applied in the comparison with the guest.
 * `documented` is the type in the API document.
 */
const leaf = <Value>(
  read: (text: string) => Value | undefined,
  says: TranslatableMessage,
  documented: JsonSchema = { type: ['string', 'number'] },
) =>
  z
    .unknown()
    .meta(documented)
    .transform((given, context): Value => {
      const text = textOf(given)
      const value = text === null ? undefined : read(text)
      if (value !== undefined) return value
      context.addIssue({ code: 'custom', ...refinementError(says) })
      return z.NEVER
    })

const matching = (form: RegExp, says: TranslatableMessage) =>
  leaf((text) => (form.test(text.trim()) ? text.trim() : undefined), says)

const oneOf = <const Value extends string>(...values: Value[]) =>
  leaf((text) => values.find((value) => value === text.trim()), say('wanted.one-of', { values: values.join(', ') }), {
    type: 'string',
    enum: values,
  })

const readFlag = (text: string): boolean | undefined =>
  isPveTrue(text.trim()) ? true : isPveFalse(text.trim()) ? false : undefined
const flag = () => leaf(readFlag, say('wanted.flag'), { type: 'boolean' })

/** Converts a text as the form field for the same option does. */
function fromText(field: FieldKind | null, text: string): unknown {
  const kind = field?.kind
  const plain = (kind === 'number' || kind === 'tags' ? toAscii(text) : text).trim()
  if (kind === 'switch') return readFlag(plain) ?? plain
  if (plain === '') return null
  if (kind === 'keys') return plain.split('\n')
  if (kind === 'tags') return plain.split(/[\s,;]+/)
  if (field?.kind === 'number' && isSizeUnit(field.unit) && /[a-z]/i.test(plain)) return readSize(plain, field.unit)
  return kind === 'number' && /^\d{1,15}$/.test(plain) ? Number(plain) : plain
}

/** A size may also be a text with its unit. */
function documentedType(schema: z.ZodType): JsonSchema {
  const { $schema: _, ...type } = z.toJSONSchema(schema, { io: 'input' })
  const field = fieldOf(schema)
  return field?.kind === 'number' && isSizeUnit(field.unit) ? { anyOf: [type, { type: 'string' }] } : type
}

/** Uses the schema of the form field for this option, with its messages. */
const option = <Schema extends z.ZodType>(schema: Schema) =>
  z
    .unknown()
    .meta(documentedType(schema))
    .transform((given, context): z.output<Schema> => {
      const field = fieldOf(schema)
      const text = textOf(given)
      const parsed = schema.safeParse(text === null ? given : fromText(field, text))
      if (parsed.success) return parsed.data
      context.addIssue({ code: 'custom', ...refinementError(field?.rule ?? say('rule.wrong')) })
      return z.NEVER
    })

/** The value of one option in a line. A comma would begin another option. */
const part = () => matching(/^[^\s,\p{Cc}]{1,2000}$/u, say('rule.wrong'))
const storageId = () => matching(/^[A-Za-z][A-Za-z0-9._-]*$/, say('rule.wrong'))
const size = () =>
  leaf((text) => {
    const plain = toAscii(text)
      .trim()
      .replace(/\s*([KMGT])i?B?$/i, (_, unit: string) => unit.toUpperCase())
    return (parseSize(plain) ?? 0) > 0 ? plain : undefined
  }, say('wanted.size'))

/** An option of a card or disk. null removes it, in any of YAML's spellings, whereas one that is left out stays. */
const removable = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((given) => (typeof given === 'string' && /^(null|~|)$/i.test(given) ? null : given), schema.nullable())

const Network = z
  .strictObject({
    /** Only for VMs. */
    model: matching(/^[a-z][a-z0-9_-]{1,30}$/, say('rule.wrong')),
    mac: matching(/^([0-9a-f]{2}:){5}[0-9a-f]{2}$/i, say('wanted.mac')),
    /** Only for containers: the name of the interface inside. */
    name: matching(/^[\w.-]{1,64}$/, say('rule.wrong')),
    bridge: removable(matching(bridgeName, say('rule.wrong'))),
    tag: removable(
      matching(/^([1-9]\d{0,2}|[1-3]\d{3}|40[0-8]\d|409[0-4])$/, say('rule.number', { min: 1, max: 4094 })),
    ),
    firewall: removable(flag()),
    link_down: removable(flag()),
    rate: removable(part()),
    mtu: removable(part()),
    queues: removable(part()),
    trunks: removable(part()),
    ip: removable(part()),
    gw: removable(part()),
    ip6: removable(part()),
    gw6: removable(part()),
  })
  .partial()
export type DesiredNetwork = z.output<typeof Network>

const Disk = z
  .strictObject({
    /** The id of an existing volume; a new disk has none. */
    volume: matching(/^[^,\p{Cc}]{1,300}$/u, say('rule.wrong')),
    storage: storageId(),
    size: size(),
    /** Mount path inside the container. */
    path: matching(/^[^,\p{Cc}]{1,4096}$/u, say('hardware.path-rule')),
    discard: removable(oneOf('on', 'ignore')),
    ssd: removable(flag()),
    iothread: removable(flag()),
    cache: removable(oneOf('none', 'writethrough', 'writeback', 'directsync', 'unsafe')),
    backup: removable(flag()),
    replicate: removable(flag()),
  })
  .partial()
export type DesiredDisk = z.output<typeof Disk>

/** Options that have their own place in the document, or are not editable as text. */
const elsewhere =
  /^(name|hostname|description|tags|cores|sockets|memory|swap|onboot|protection|agent|boot|sshkeys|freeze)$/
export const isPlainOption = (key: string): boolean => isSettableKey(key) && !elsewhere.test(key)

const Clone = z.strictObject({
  template: leaf((text) => Vmid.safeParse(Number(toAscii(text))).data, say('wanted.template'), {
    type: 'integer',
  }).describe('The VMID of a template.'),
  copy: oneOf('linked', 'full').optional().describe('Default: `linked` if the template allows it, otherwise `full`.'),
  storage: storageId().optional().describe('Makes a full copy on this storage. Default: that of the template.'),
  pool: option(pool()).optional().describe('The resource pool of the new guest.'),
  keys: option(sshKeys())
    .optional()
    .describe('Public SSH keys for cloud-init, or for root in a container. Default: those of the template.'),
  keepHostKeys: flag()
    .optional()
    .describe('A container keeps the SSH host keys of the template. Default: false, which takes a manual step.'),
  start: flag().optional().describe('Starts the new guest once it has its settings. Default: true.'),
})

const DesiredGuest = z
  .strictObject({
    clone: Clone.describe(
      'Creates the guest from a template if it does not exist, on `node` if given. Needs `name`, which an existing guest must already have.',
    ),
    /** Identifies the state from which the document was made, so that later changes are not overwritten. */
    digest: matching(/^[0-9a-f]{16}$/, say('rule.wrong')),
    node: matching(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/, say('rule.wrong')),
    name: matching(/^(?=.{1,255}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/i, say('rule.name')),
    description: leaf((text) => (text.length <= 8192 ? text : undefined), say('rule.text', { max: 8192 })),
    tags: option(guestOptionShape.tags),
    cores: option(guestOptionShape.cores),
    sockets: option(guestOptionShape.sockets),
    memory: option(guestOptionShape.memory),
    swap: option(guestOptionShape.swap),
    onboot: option(guestOptionShape.onboot),
    protection: option(guestOptionShape.protection),
    agent: option(guestOptionShape.agent),
    boot: z.array(matching(/^[a-z]+\d{1,2}$/, say('rule.wrong'))).max(50),
    networks: z.record(z.string().regex(/^net\d{1,2}$/), Network),
    disks: z.record(z.string().regex(/^((scsi|virtio|sata|ide)\d{1,2}|mp\d{1,3}|rootfs)$/), Disk),
    /** By drive: an ISO image, or `none`. */
    cdroms: z.record(
      z.string().regex(/^(scsi|sata|ide)\d{1,2}$/),
      matching(
        /^(none|cdrom|\/dev\/(?:sr\d{1,2}|cdrom|dvd|disk\/by-(?:id|path)\/[\w.:+-]{1,200})|(\/(?!dev\/)|[A-Za-z][\w.-]*:)[^,\p{Cc}]{1,250})$/u,
        say('wanted.iso'),
      ),
    ),
    /** All other editable options, in PVE's format; empty: PVE's default. */
    options: z.record(
      z.string().refine(isPlainOption),
      leaf((text) => (/^[^\p{Cc}]{0,2000}$/u.test(text) ? text : undefined), say('rule.wrong')),
    ),
  })
  .partial()
export type DesiredGuest = z.output<typeof DesiredGuest>

const hasNameIfNew = ({ clone, name }: DesiredGuest): boolean => clone === undefined || name !== undefined
const needsName = refinementError(say('wanted.needs-name'), 'clone')

export const DesiredGuestInput = DesiredGuest.extend({
  vmid: Vmid,
  mayDetach: z
    .array(z.string().max(20))
    .optional()
    .describe('If given, a plan that detaches any other disk is blocked'),
}).refine(hasNameIfNew, needsName)
export type DesiredGuestRequest = z.output<typeof DesiredGuestInput>
export const maxDocumentGuests = 50
/** A document with the desired state of several guests, by VMID. */
export const DesiredGuestsInput = z.strictObject({
  guests: z
    .record(z.string().regex(/^[1-9]\d{2,8}$/), DesiredGuest.refine(hasNameIfNew, needsName))
    .refine((guests) => Object.keys(guests).length > 0, refinementError(say('wanted.no-guests')))
    .refine(
      (guests) => Object.keys(guests).length <= maxDocumentGuests,
      refinementError(say('rule.guests', { max: maxDocumentGuests })),
    ),
})

export type DocumentError = { path: readonly string[]; says: TranslatableMessage }

function unknownKey(key: string, parent: readonly string[]): TranslatableMessage {
  const names = Object.keys(DesiredGuest.shape)
  if (parent.length === 2) return say('wanted.unknown', { key, context: 'guest', names: names.join(', ') })
  return parent[2] === 'options' && names.includes(key)
    ? say('wanted.not-option', { key })
    : say('wanted.unknown', { key })
}

/** Converts the validation errors of a document to messages, each with its path. */
export const documentErrors = ({ issues }: z.ZodError): DocumentError[] =>
  issues.flatMap((issue): DocumentError[] => {
    const path = issue.path.map(String)
    if (issue.code === 'unrecognized_keys')
      return issue.keys.map((key) => ({ path: [...path, key], says: unknownKey(key, path) }))
    if (issue.code === 'invalid_key') return [{ path, says: unknownKey(path.at(-1) ?? '', path.slice(0, -1)) }]
    if (issue.code === 'invalid_type' && path.length > 0 && ['object', 'record', 'array'].includes(issue.expected))
      return [
        {
          path,
          says: say(`wanted.needs-${issue.expected === 'array' ? 'list' : 'fields'}`, { key: path.at(-1) ?? '' }),
        },
      ]
    const own: unknown = issue.code === 'custom' ? issue.params?.['says'] : null
    return [{ path, says: isSaid(own) ? own : say('wanted.form') }]
  })
