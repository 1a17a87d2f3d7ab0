import type { GuestRow, NodeRow, TranslatableMessage, StorageRow } from '@steward/contracts'
import { imageCatalog } from '@steward/images'
import { isHostAddress, isPublicKeyLine, normalizeAddress, parseBackupName, readBackupKey } from '@steward/pve-format'
import * as z from 'zod'
import { say, type RunMessageKey } from '../say.ts'
import type { Choice, EntrySource, Field, FieldKind, FieldOptions, FormContext, UploadPlace } from './field-types.ts'
import { containsPrivateKey } from './private-key.ts'

/** The schemas made by the functions of this file. */
export const fieldRegistry = z.registry<Field>()

function register<Schema extends z.ZodType>(
  schema: Schema,
  kind: FieldKind,
  rule: TranslatableMessage,
  options: FieldOptions,
): Schema {
  fieldRegistry.add(schema, { label: `field.${kind.kind}`, ...kind, ...options, rule })
  return schema
}

/** The description of a schema, also if it is optional or has a default. */
export function fieldOf(schema: z.core.$ZodType): Field | null {
  const field = fieldRegistry.get(schema)
  if (field) return field
  const isWrapped = schema instanceof z.ZodOptional || schema instanceof z.ZodNullable || schema instanceof z.ZodDefault
  return isWrapped ? fieldOf(schema.unwrap()) : null
}

const storageId = /^[A-Za-z][A-Za-z0-9._-]*$/
const nodeName = /^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/
export const Vmid = z.number().int().min(100).max(999_999_999)

type Text = { min?: number; max?: number; lines?: number; pattern?: RegExp; rule?: TranslatableMessage }
export const text = ({
  min = 0,
  max = 2000,
  lines = 1,
  pattern,
  rule,
  empty,
  ...options
}: Text & Pick<Extract<FieldKind, { kind: 'text' }>, 'empty' | 'scan' | 'code'> & FieldOptions = {}) => {
  const schema = z.string().min(min).max(max)
  return register(
    pattern ? schema.regex(pattern) : schema,
    { kind: 'text', lines, ...(empty && { empty }) },
    rule ?? say('rule.text', { max }),
    options,
  )
}

export const number = ({ min, max, unit, ...options }: { min: number; max: number; unit?: string } & FieldOptions) =>
  register(
    z.number().int().min(min).max(max),
    { kind: 'number', min, max, ...(unit !== undefined && { unit }) },
    say('rule.number', { min, max }),
    options,
  )

/** Size of a disk in GiB. */
export const size = ({ min = 1, max = 131_072, ...options }: { min?: number; max?: number } & FieldOptions = {}) =>
  number({ min, max, unit: 'GiB', label: 'field.size', ...options })

/** Unix seconds, typed as a day. */
export const date = (options: FieldOptions = {}) =>
  register(z.number().int().min(1).max(253_402_300_799), { kind: 'date' }, say('rule.date'), options)

const aclPaths =
  /^\/(vms(\/[1-9]\d{2,8})?|(nodes|storage|access\/(groups|realm))(\/[\w.-]+)?|access|(pool|sdn|mapping)(\/[\w.-]+){0,4})?$/
/** The object of a permission. */
export const aclPath = (options: FieldOptions = {}) =>
  register(z.string().max(150).regex(aclPaths), { kind: 'acl-path' }, say('rule.acl-path'), options)

export const toggle = (options: FieldOptions = {}) =>
  register(z.boolean(), { kind: 'switch' }, say('rule.wrong'), options)

export const choice = <const Value extends string>(
  choices: readonly { value: Value; label: RunMessageKey; help?: RunMessageKey }[],
  options: FieldOptions = {},
) => register(z.enum(choices.map(({ value }) => value)), { kind: 'choice', choices }, say('rule.choose'), options)

type Checklist = { item: RegExp; min?: number } & Pick<Extract<FieldKind, { kind: 'checklist' }>, 'options'>
export const checklist = ({ item, min = 0, options, ...common }: Checklist & FieldOptions) =>
  register(
    z.array(z.string().regex(item)).min(min).max(100),
    { kind: 'checklist', options },
    say('rule.checklist'),
    common,
  )

type EntryOptions = EntrySource & FieldOptions & { pattern: RegExp }

/** One entry of an editable list, such as a user. */
export const entry = ({ pattern, of, ...options }: EntryOptions) =>
  register(z.string().max(200).regex(pattern), { kind: 'entry', of }, say('rule.choose'), options)

export const entries = ({ pattern, of, min = 0, ...options }: EntryOptions & { min?: number }) =>
  register(
    z.array(z.string().max(200).regex(pattern)).min(min).max(1000),
    { kind: 'entries', of },
    say('rule.checklist'),
    options,
  )

type Fits<Row> = { fits?: (row: Row, about: FormContext) => boolean }

export const guest = ({ fits, ...options }: Fits<GuestRow> & FieldOptions = {}) =>
  // The schema is cloned, because `Vmid` is also used for values without a field.
  register(Vmid.clone(), { kind: 'guest', ...(fits && { fits }) }, say('rule.choose'), options)

export const guests = ({
  fits,
  min = 1,
  max = 50,
  ...options
}: Fits<GuestRow> & { min?: number; max?: number } & FieldOptions = {}) =>
  register(
    z.array(Vmid).min(min).max(max),
    { kind: 'guests', ...(fits && { fits }) },
    say('rule.guests', { max }),
    options,
  )

export const node = ({ fits, ...options }: Fits<NodeRow> & FieldOptions = {}) =>
  register(z.string().regex(nodeName), { kind: 'node', ...(fits && { fits }) }, say('rule.choose'), options)

export const storage = ({ fits, ...options }: Fits<StorageRow> & FieldOptions = {}) =>
  register(z.string().regex(storageId), { kind: 'storage', ...(fits && { fits }) }, say('rule.choose'), options)

/** PVE's own form creates stricter names, but a guest may use any bridge of its node. */
export const bridgeName = /^\w[\w.-]{0,31}$/

export const bridge = ({ node: of, ...options }: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.string().regex(bridgeName), { kind: 'bridge', node: of }, say('rule.choose'), options)

/** pve-common: src/PVE/JSONSchema.pm, pve_verify_iface; the kernel allows 15 characters. */
const interfaceName = /^(?=.{2,15}$)[A-Za-z][A-Za-z0-9_]+([:.]\d+)?$/

export const ports = ({ node: of, ...options }: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.array(z.string().regex(interfaceName)).max(32), { kind: 'ports', node: of }, say('rule.choose'), options)

export const networkInterface = ({
  node: of,
  ...options
}: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.string().regex(interfaceName), { kind: 'interface', node: of }, say('rule.choose'), options)

export const listedTemplate = ({
  node: of,
  ...options
}: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.string().regex(/^[\w.+-]{1,200}$/), { kind: 'listed-template', node: of }, say('rule.choose'), options)

const deviceId =
  /^(usb:[0-9a-f]{4}:[0-9a-f]{4}|usb:\d{1,3}-\d{1,3}(\.\d{1,3}){0,6}|pci:([0-9a-f]{4,}:)?[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]|(usb|pci)-mapping:[A-Za-z][A-Za-z0-9_-]{1,99})$/
export const device = ({ node: of, ...options }: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.string().regex(deviceId), { kind: 'device', node: of }, say('rule.choose'), options)

export const ownAddress = ({ node: of, ...options }: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(z.union([z.ipv4(), z.ipv6()]), { kind: 'own-address', node: of }, say('rule.choose'), options)

export const certificate = (options: FieldOptions = {}) =>
  register(
    z
      .string()
      .toUpperCase()
      .regex(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/),
    { kind: 'certificate' },
    say('rule.certificate'),
    options,
  )

export const moreNodes = (options: FieldOptions = {}) =>
  register(
    z.array(z.string().regex(/^[A-Za-z0-9:][A-Za-z0-9.:-]{0,252} \d{1,5} ([0-9A-F]{2}:){31}[0-9A-F]{2}$/)).max(30),
    { kind: 'more-nodes' },
    say('rule.certificate'),
    options,
  )

export const disk = ({ of, ...options }: { of?: (about: FormContext) => GuestRow | null } & FieldOptions = {}) =>
  register(
    z.string().regex(/^(scsi|virtio|sata|ide|efidisk|tpmstate)\d{1,2}$|^rootfs$|^mp\d{1,3}$/),
    { kind: 'disk', ...(of && { of }) },
    say('rule.choose'),
    options,
  )

export const bootOrder = (options: FieldOptions = {}) =>
  register(
    z
      .array(z.string().regex(/^(scsi|virtio|sata|ide|net|usb|hostpci)\d{1,2}$/))
      .min(1)
      .max(64),
    { kind: 'boot-order' },
    say('setting.boot-rule'),
    options,
  )

export const nic = (options: FieldOptions = {}) =>
  register(z.string().regex(/^net\d{1,2}$/), { kind: 'nic' }, say('rule.choose'), options)

/** A name that PVE accepts for a guest (pve-common: src/PVE/JSONSchema.pm, dns-name). */
const dnsName =
  /^(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$/
export const dottedNameRemark = (name: string): TranslatableMessage | null =>
  name.includes('.') ? say('rule.name-dot', { name: name.split('.')[0] ?? '' }) : null
export const guestName = (options: FieldOptions = {}) =>
  register(z.string().regex(dnsName), { kind: 'name' }, say('rule.name'), {
    remark: dottedNameRemark,
    ...options,
  })

/** A user account inside the guest. */
export const userName = (options: FieldOptions = {}) =>
  text({ max: 32, label: 'field.user', pattern: /^[a-z_][a-z0-9_-]*$/, rule: say('rule.user'), ...options })

/** An unused VMID. */
export const freeVmid = (options: FieldOptions = {}) =>
  register(Vmid.clone(), { kind: 'vmid' }, say('rule.vmid'), {
    refused(vmid, { guests: all }) {
      const owner = all.find(({ id }) => id === vmid)
      return owner ? say('rule.vmid-taken', { vmid, name: owner.name ?? owner.id }) : null
    },
    ...options,
  })

type Address = { prefix?: boolean } & Pick<Extract<FieldKind, { kind: 'address' }>, 'gatewayOf'>
/** An IPv4 or IPv6 address; with `prefix` it includes the prefix length. */
export const address = ({ prefix = false, gatewayOf, ...options }: Address & FieldOptions = {}) =>
  register(
    prefix
      ? z.union([z.cidrv4(), z.cidrv6()]).refine(isHostAddress, { params: { says: say('rule.machine-address') } })
      : z.union([z.ipv4(), z.ipv6()]),
    { kind: 'address', ...(gatewayOf && { gatewayOf }) },
    say(prefix ? 'rule.cidr' : 'rule.address'),
    options,
  )

/** One or more addresses in PVE's format: separated by spaces. */
export const nameservers = (options: FieldOptions = {}) =>
  register(
    z
      .string()
      .transform((text) =>
        text
          .split(/[\s,;]+/)
          .filter(Boolean)
          .join(' '),
      )
      .refine((text) => text !== '' && text.split(' ').every((other) => normalizeAddress(other) !== null)),
    { kind: 'text' },
    say('rule.addresses'),
    options,
  )

export const isPublicKey = (line: string): boolean =>
  line.length <= 8000 && isPublicKeyLine(line) && !containsPrivateKey(line)
/** Reports only the first error of a line. */
const PublicKey = z
  .string()
  .max(8000)
  .refine((line) => !containsPrivateKey(line), { params: { says: say('rule.private-key') } })
  .refine((line) => !/(?:^|\s)(?:ssh|ecdsa|sk)-\S+\s+AAAA/.test(line) || isPublicKeyLine(line), {
    params: { says: say('rule.key-cut') },
  })
  .refine(isPublicKeyLine)
/** Public SSH keys, one on each line. */
export const sshKeys = ({ min = 0, ...options }: { min?: number } & FieldOptions = {}) =>
  register(z.array(PublicKey).min(min).max(50), { kind: 'keys' }, say('rule.keys'), options)

/** pve-common: src/PVE/JSONSchema.pm, pve-tag */
export const tags = (options: FieldOptions = {}) =>
  register(
    z.array(z.string().regex(/^[A-Za-z0-9_][A-Za-z0-9_+.-]{0,123}$/)).max(50),
    { kind: 'tags' },
    say('rule.tags'),
    options,
  )

export const connectedNode = () => register(z.string().max(100), { kind: 'connected-node' }, say('rule.choose'), {})

export const pool = (options: FieldOptions = {}) =>
  register(z.string().regex(/^[A-Za-z0-9._/-]{1,100}$/), { kind: 'pool' }, say('rule.choose'), options)

export const backup = ({ node: of, ...options }: { node: (about: FormContext) => string | null } & FieldOptions) =>
  register(
    z
      .string()
      .max(400)
      .refine((volid) => parseBackupName(volid) !== null),
    { kind: 'backup', node: of },
    say('rule.choose'),
    options,
  )

/** A volume that is uploaded in the form, or that already exists. */
export const file = ({
  to,
  url,
  ...options
}: {
  to: (about: FormContext) => UploadPlace | null
  /** The URL from which the field offers to download its file. */
  url?: string
} & FieldOptions) =>
  register(
    // PVE lists files whatever their names, including names with spaces; a comma would break the drive's line.
    z.string().regex(/^[A-Za-z][\w.-]*:(iso|vztmpl|import)\/[^\p{Cc}/,]+$/u),
    { kind: 'file', to, url },
    say('rule.file'),
    options,
  )

/** An image by its id in the catalogue, or one of `more`. */
export const image = ({ more, ...options }: { more: readonly Choice[] } & FieldOptions) => {
  const known = new Set([...imageCatalog, ...more.map(({ value }) => ({ id: value }))].map(({ id }) => id))
  return register(
    z.string().refine((id) => known.has(id)),
    { kind: 'image', more },
    say('rule.choose'),
    { initial: () => imageCatalog[0]?.id ?? '', ...options },
  )
}

/**
 * Replaces a password, key or token that was typed into the field `name`. The text itself is stored encrypted under
 * `id` while the run or its remainder may need it, and only decrypted when it is sent.
 */
export type Secret = {
  readonly secret: string
  readonly id: string
  /** Of a backup key. It is public, and lets a plan tell whether this is the right key. */
  readonly fingerprint?: string
  /** Of a backup key that is no key file, is damaged, or has a passphrase. */
  readonly isUnusable?: true
}

/**
 * A secret that has just arrived. Its text is not in a property, so that printing or storing this object does not
 * reveal it.
 */
export class TypedSecret implements Secret {
  readonly secret = ''
  readonly id = ''
  readonly #text: string
  declare readonly fingerprint?: string
  declare readonly isUnusable?: true
  constructor(text: string, holds?: 'backup-key') {
    const key = holds && readBackupKey(text)
    if (typeof key === 'object' && key.fingerprint) this.fingerprint = key.fingerprint
    if (typeof key === 'string') this.isUnusable = true
    this.#text = text
  }
  text(): string {
    return this.#text
  }
}

/** Recognizes a secret anywhere in an input. */
export const isSecretValue = (value: unknown): value is Secret =>
  typeof value === 'object' &&
  value !== null &&
  'secret' in value &&
  'id' in value &&
  typeof value.secret === 'string' &&
  typeof value.id === 'string'

const Kept = z.strictObject({
  secret: z.string().min(1).max(200).describe('The name of the field.'),
  id: z
    .string()
    .regex(/^[\w-]{20,60}$/)
    .describe('Identifies the encrypted text.'),
  fingerprint: z.string().max(23).exactOptional().describe('Of an encryption key.'),
  isUnusable: z
    .literal(true)
    .exactOptional()
    .describe('The encryption key is no key file, is damaged, or has a passphrase.'),
})

/**
 * Accepts the typed text, or the reference that the plan made of it. A runbook passes the value on to an act and never
 * sees the text.
 */
export function secret({
  min = 1,
  max = 4096,
  rule = min > 1 ? say('rule.secret', { min }) : say('rule.secret-empty'),
  ...options
}: { min?: number; max?: number; rule?: TranslatableMessage; holds?: 'backup-key' } & FieldOptions = {}) {
  const typed = z
    .string()
    .min(min)
    .max(max)
    .transform((given): Secret => new TypedSecret(given, options.holds))
  return register(z.union([typed, Kept]), { kind: 'secret' }, rule, options)
}
