import type {
  GuestRow,
  NodeRow,
  RememberedChoices,
  ResourceRow,
  TranslatableMessage,
  StorageRow,
} from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { RunMessageKey } from '../say.ts'

/** The value of a form field, before its schema has parsed it. */
export type FieldValue = string | boolean | readonly string[]

/** The data that a form has while it is filled in. The server applies the same rules to freshly read data. */
export type FormContext = {
  typed: Readonly<Record<string, FieldValue>>
  guests: readonly GuestRow[]
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  /** The guest that is chosen in the form. */
  guest: GuestRow | null
  /** The configuration of that guest, for forms with a field that needs it. */
  config: ConfigValues | null
  /** The disk image that is chosen in the form. */
  inside: DiskImageDetails | null
  /** Private addresses to which Steward may connect. */
  privateHosts?: readonly string[]
  /** What the user has chosen in earlier forms. */
  remembered?: RememberedChoices | undefined
  /** The user is root@pam, for whom PVE opens a node's shell. */
  isRoot?: boolean | undefined
  locale?: string | undefined
  /** The IDs of the storage rows that have files of the kind that the form asks for. */
  withFiles?: readonly string[] | undefined
  /** The replication jobs, for the form that adds one. */
  replicas?: readonly { guest: number; target: string }[] | undefined
}

/** Details of a disk image before it is imported; null if they are not known. */
export type DiskImageDetails = {
  name: string | null
  cores: number | null
  /** The memory in MiB. */
  memory: number | null
  /** PVE's value of `ostype`: l26, win10 … */
  system: string | null
  boots: 'bios' | 'uefi' | 'both' | null
  /** Size of the disk. */
  bytes: number | null
}

/** An existing guest whose settings a new one copies. */
export type SourceGuest = {
  guest: Pick<GuestRow, 'name' | 'node'>
  config: ConfigValues
  guests: readonly Pick<GuestRow, 'name'>[]
}

export type Choice = { value: string; label: RunMessageKey; help?: RunMessageKey }

/** Where an uploaded file goes; null until that is chosen. */
export type UploadPlace = {
  node: string
  storage: string
  content: 'iso' | 'vztmpl' | 'import'
  /** The file must be a disk image, whatever the content type. */
  disk?: boolean
}

export type EntrySource = {
  /** The kinds of the editable lists whose entries are offered. */
  of: readonly string[]
  scope?: (about: FormContext) => string
  /** The value for an entry, by default its ID; null leaves the entry out. */
  toValue?: (row: ResourceRow, kind: string, about: FormContext) => string | null
}

/** The control of a field, with its choices. */
export type FieldKind =
  /** `scan`: PVE can list the values that the server in the form offers. */
  | { kind: 'text'; lines?: number; code?: true; empty?: TranslatableMessage; scan?: 'nfs' | 'cifs' }
  /** `backup-key`: a Backup Server's encryption key, which is generated or read from a file instead of typed. */
  | { kind: 'secret'; holds?: 'backup-key' }
  /** Any number of the options. One without a label shows its value. */
  | { kind: 'checklist'; options: (about: FormContext) => readonly { value: string; label?: RunMessageKey }[] }
  | ({ kind: 'entry' | 'entries' } & EntrySource)
  | { kind: 'name' | 'keys' | 'switch' | 'tags' | 'pool' | 'vmid' | 'date' | 'acl-path' }
  /** The gateway is suggested from another address, if a node has one in the same network. */
  | { kind: 'address'; gatewayOf?: (about: FormContext) => { node: string | null; address: string } }
  /** A network card of the guest that is chosen in the form. */
  | { kind: 'nic' }
  /** A disk of the guest that is chosen in the form, or of another one. */
  | { kind: 'disk'; of?: (about: FormContext) => GuestRow | null }
  /** The devices of the guest that is chosen in the form, in the order in which it tries to boot from them. */
  | { kind: 'boot-order' }
  /** A size may be typed with any unit. */
  | { kind: 'number'; min: number; max: number; unit?: string }
  | { kind: 'choice'; choices: readonly Choice[] }
  | { kind: 'guest' | 'guests'; fits?: (row: GuestRow, about: FormContext) => boolean }
  | { kind: 'node'; fits?: (row: NodeRow, about: FormContext) => boolean }
  | { kind: 'storage'; fits?: (row: StorageRow, about: FormContext) => boolean }
  /** A container template from the list that PVE keeps on a node. */
  | { kind: 'listed-template'; node: (about: FormContext) => string | null }
  | { kind: 'bridge'; node: (about: FormContext) => string | null }
  /** Network cards and bonds of a node: the ports of a bridge or a bond, or the interface below a VLAN. */
  | { kind: 'ports' | 'interface'; node: (about: FormContext) => string | null }
  /** A USB or PCI device of a node, or a mapping of one. */
  | { kind: 'device'; node: (about: FormContext) => string | null }
  /** One of the addresses that a node has. */
  | { kind: 'own-address'; node: (about: FormContext) => string | null }
  /** The fingerprint of a node's certificate; the form also needs the fields `address` and `port`. */
  | { kind: 'certificate' }
  /** The connection of a standalone node. Choosing it fills the fields `address`, `port` and `fingerprint`. */
  | { kind: 'connected-node' }
  /** More nodes, one on each line: address, port, and the fingerprint that was compared. */
  | { kind: 'more-nodes' }
  | { kind: 'file'; to: (about: FormContext) => UploadPlace | null; url?: string | undefined }
  /** One of the backups that a node can read. */
  | { kind: 'backup'; node: (about: FormContext) => string | null }
  /** A cloud image from the catalogue, or one of the choices in `more`. */
  | { kind: 'image'; more: readonly Choice[] }

type CommonOptions = {
  label: RunMessageKey
  /** While this returns false, the field is left out of the form and the input. */
  shown?: (about: FormContext) => boolean
  /** A change that ignored the field would do harm. So a request that has it while it is not `shown` is refused. */
  isLimit?: true
  help?: RunMessageKey
  /** For a list of choices: whether this one is in it. */
  offers?: (value: string, about: FormContext) => boolean
  /** Label for "nothing chosen". */
  none?: RunMessageKey
  /** Initial value, if the schema has no default; `now` is in milliseconds. */
  initial?: (now: number) => FieldValue
  /**
   * Suggests a value from earlier fields, until the user enters something else. Returns null for no suggestion. Like
   * `initial`, it is also the default of a request that omits an optional field, so one that may be emptied `clears`.
   */
  suggest?: (about: FormContext) => string | boolean | null
  /**
   * Why the server does not fill in the preset. `planned`: the plan finds the same value from fresh data.
   * `not-for-tokens`: the preset needs a shell command, which a token cannot run.
   */
  ifOmitted?: 'planned' | 'not-for-tokens'
  /** The page that links to the form has already chosen the value. */
  given?: boolean
  /** Rarely changed: the field is in "all settings". */
  advanced?: boolean | ((about: FormContext) => boolean)
  /** The value from the guest's configuration: shown at first, and only sent if it was changed. */
  current?: (config: ConfigValues) => FieldValue
  /** An empty field is sent as null, which removes the setting. */
  clears?: true
  /** The field's choices or checks need the guest's configuration, which the form then reads first. */
  needsConfig?: true
  /** A check that needs data of the cluster: why this value is refused. */
  refused?: (value: string, about: FormContext) => TranslatableMessage | null
  /** Reads another spelling: the values, also of other fields, that the text stands for. null leaves it as it is. */
  expand?: (text: string, about: FormContext) => Record<string, string> | null
  /** The reason for the current value; shown in place of `help`. */
  why?: (value: string, about: FormContext) => TranslatableMessage | null
  /** A note on the value that does not prevent it. */
  remark?: (value: string, about: FormContext) => TranslatableMessage | null
}

/**
 * Describes a value of a runbook's input beyond its type: forms use it to draw the field, and show `rule` if the value
 * is invalid.
 */
export type Field = FieldKind & CommonOptions & { rule: TranslatableMessage }

export type FieldOptions = Partial<CommonOptions>
