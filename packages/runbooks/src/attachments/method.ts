import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import type { ConfigValues, GuestAttachments } from '@steward/pve-format'
import { normalizePath, type Attachment } from '@steward/verdicts/attachments'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { AttachInput } from './input.ts'

/** `label` is the name, or the ID in words. */
export type AttachUser = { uid: number; gid: number; label: string }

/** What every kind of attachment is planned from. `config` is that of the next start. */
export type Request = {
  input: AttachInput
  guest: GuestNow
  config: ConfigValues
  user: AttachUser | null
  /** What a running guest reports, if it was asked. */
  inside: GuestAttachments | null
  replaces: Attachment | undefined
  /** The key for a new line: that of the replaced one, or a free one. */
  slotFor(prefix: 'mp' | 'dev' | 'usb' | 'hostpci' | 'virtiofs'): string | null
  /** The names of the other nodes. */
  others: readonly string[]
  pve: PveReader
}

export type MethodCheck = Omit<RunCheck, 'instead' | 'waysOut'>

/** How an attachment is made. Plain JSON: it is saved with the run. */
export type Method = {
  /** What is attached, for titles. */
  name: string
  /** Where the guest sees it. */
  path: string | null
  setting: { key: string; line: string } | null
  how: TranslatableMessage | null
  checks: MethodCheck[]
  /** A running guest cannot take the setting. */
  needsRestart: boolean
  needsRoot: boolean
  /** The node may need what it loses, so the user types the guest's name. */
  needsConfirmation: boolean
  /** The storage that mounts a share; `settings` is null if it exists. */
  storage: { id: string; settings: Record<string, string> | null } | null
  /** The resource mapping that is used; with a `path`, it is created. */
  mapping: { kind: 'dir' | 'usb' | 'pci'; id: string; path: string | null } | null
  /** Commands that the user runs on the node first, and in a VM afterwards. */
  nodeLines: string[]
  guestLines: string[]
  /** The values of the `lxc.mount.entry` lines that have to go. */
  mountEntries: string[]
  /** The container lacks the line that refuses its start without the share. */
  needsGuard?: true
}

export const defineMethod = (name: string, parts: Partial<Method>): Method => ({
  name,
  path: null,
  setting: null,
  how: null,
  checks: [],
  needsRestart: false,
  needsRoot: false,
  needsConfirmation: false,
  storage: null,
  mapping: null,
  nodeLines: [],
  guestLines: [],
  mountEntries: [],
  ...parts,
})

export const lastNameOf = (path: string): string => path.split('/').findLast(Boolean) ?? 'data'

export const pathInside = ({ input, replaces }: Request, source: string): string =>
  normalizePath(input.path ?? replaces?.path ?? `/mnt/${lastNameOf(source).replaceAll(/[\s,;=$]+/g, '-')}`)

/** An ID for a storage or mapping that is not taken. */
export function freeId(stem: string, isTaken: (id: string) => boolean): string {
  const base = stem
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '-')
    .slice(0, 32)
    .replace(/-$/, '')
  let id = base
  for (let count = 2; isTaken(id); count += 1) id = `${base}-${count}`
  return id
}
