import { imageCatalog } from '@steward/images'
import type { Choice, Field } from '../form/field-types.ts'
import { en } from '../messages/en.ts'
import type { RunMessageKey } from '../say.ts'

const texts: Readonly<Record<string, string>> = en.runs
export const englishOf = (key: RunMessageKey): string => texts[key] ?? texts[`${key}_other`] ?? key

export const joinSentences = (parts: readonly (string | false | undefined)[]): string =>
  parts.flatMap((part) => (part ? part.replace(/(?<![.?!…])$/, '.') : [])).join(' ')

/** What to send where a form offers a list to choose from. */
const valueFormats: Partial<Record<Field['kind'], string>> = {
  'acl-path': 'A path, such as `/vms/100`',
  backup: 'The `volid` of a backup, from `listBackups`',
  'boot-order': 'Keys of the configuration, such as `scsi0` and `net0`',
  bridge: 'A name, such as `vmbr0`',
  certificate: 'Its SHA-256 fingerprint, with colons',
  date: 'In Unix seconds',
  device: '`usb:VENDOR:PRODUCT`, `pci:ADDRESS`, `usb-mapping:NAME` or `pci-mapping:NAME`',
  disk: 'Its key in the configuration, such as `scsi0` or `rootfs`',
  entries: 'IDs from `listEntries`',
  entry: 'An `id` from `listEntries`',
  file: 'A volume ID: `STORAGE:iso/FILE`, `STORAGE:vztmpl/FILE` or `STORAGE:import/FILE`',
  guest: 'A VMID',
  guests: 'A list of VMIDs',
  keys: 'One key per item, as in `authorized_keys`',
  'listed-template': 'A file name from `pveam available`',
  'connected-node':
    'The ID of its connection in Steward. Only needed if its root@pam has a second factor. Default: none',
  'more-nodes': 'Each item is `ADDRESS PORT FINGERPRINT`',
  nic: 'Its key in the configuration, such as `net0`',
  node: 'A `name` from `listNodes`',
  'own-address': 'An IP address that the node has',
  secret: 'The text itself, or the reference that replaces it in a plan’s `input`',
  storage: 'A `storage` from `listStorages`',
}

/** A label that only repeats the value adds nothing to the schema's `enum`. */
function describeChoice({ value, label, help }: Choice): string {
  const name = englishOf(label).replace('{{value}}', value)
  const meaning = joinSentences([name.toLowerCase() !== value.toLowerCase() && name, help && englishOf(help)])
  return meaning && `\`${value}\`: ${meaning}`
}

function describeValues(field: Field): string[] {
  if (field.kind === 'choice') return field.choices.map(describeChoice)
  if (field.kind !== 'image') return []
  return [`One of ${imageCatalog.map(({ id }) => `\`${id}\``).join(', ')}`, ...field.more.map(describeChoice)]
}

export const unitOf = (field: Field): string | undefined => (field.kind === 'number' ? field.unit : undefined)

/** A field's label, unit, hint and choices as sentences. */
export function describeField(field: Field): string {
  const unit = unitOf(field)
  return joinSentences([
    `${englishOf(field.label)}${unit ? `, in ${unit === 's' ? 'seconds' : unit}` : ''}`,
    valueFormats[field.kind],
    field.rule.key === 'rule.cidr' && 'With its prefix length, such as `/24`',
    field.help && englishOf(field.help),
    ...describeValues(field),
    field.none && `Default: ${englishOf(field.none)}`,
  ])
}
