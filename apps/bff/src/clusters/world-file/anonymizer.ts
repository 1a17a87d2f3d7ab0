import { createAddressAnonymizer, type AddressAnonymizer } from './addresses.ts'

/** The kind of object that has the name: objects of one kind with the same name get the same new one. */
export type AnonymizedNameKind =
  | 'cluster'
  | 'node'
  | 'guest'
  | 'storage'
  | 'interface'
  | 'pool'
  | 'tag'
  | 'user'
  | 'login'
  | 'snapshot'
  | 'volume-group'
  | 'zfs-pool'
  | 'mapping'
  | 'domain'
  | 'file'
  | 'folder'
  | 'job'
  | 'note'
  | 'timezone'
  | 'cpu'
  | 'disk'

/** Names that PVE and Linux choose themselves: they reveal nothing about the owner, and rules and users know them. */
const usual: Partial<Record<AnonymizedNameKind, RegExp>> = {
  storage: /^local(-lvm|-zfs|-btrfs)?$/,
  // Without enx…, which contains the network card's address.
  interface: /^(lo|(vmbr|bond|nic|eth|eno|ens|wlan)\d{1,4}|(en|wl)(o\d+|(p\d+)?s\d+)(f\d+)?(np\d+|d\d+)?)$/,
  'volume-group': /^(pve|data)$/,
  'zfs-pool': /^rpool$/,
  user: /^root@pam$/,
  snapshot: /^(current|vzdump)$/,
  timezone: /^(Etc\/)?UTC$/,
  folder: /^(\/|\/var\/lib\/vz)$/,
}

export type Anonymizer = AddressAnonymizer & {
  name(kind: AnonymizedNameKind, old: string): string
  /** All replaced names: `kind old` and the new name. */
  table(): ReadonlyMap<string, string>
}

/**
 * New names for the cluster's own objects, the same throughout one file.
 *
 * @param raw Everything that was read: a new name must not occur in it.
 */
export function createAnonymizer(raw: string): Anonymizer {
  // Each new name consists of a word and a number.
  const taken = new Set(raw.toLowerCase().match(/[a-z]+-?\d+/g))
  const names = new Map<string, string>()
  const counts = new Map<AnonymizedNameKind, number>()

  function fresh(kind: AnonymizedNameKind, old: string): string {
    for (;;) {
      const count = (counts.get(kind) ?? 0) + 1
      counts.set(kind, count)
      const name = shape(kind, old, count)
      if (!taken.has(/[a-z]+-?\d+/.exec(name)?.[0] ?? '')) return name
    }
  }
  return {
    ...createAddressAnonymizer(raw),
    name(kind, old) {
      if (usual[kind]?.test(old)) return old
      const key = `${kind} ${old}`
      return names.getOrInsertComputed(key, () => fresh(kind, old))
    },
    table: () => names,
  }
}

/** Features that rules recognise are kept: a dot in a guest's name, "wl" of a wireless card, the vendor of a processor. */
function shape(kind: AnonymizedNameKind, old: string, count: number): string {
  switch (kind) {
    case 'guest':
      return `guest-${count}${old.includes('.') ? '.example' : ''}`
    case 'interface':
      return `${old.startsWith('wl') ? 'wlan' : 'net'}${count + 900}`
    case 'user':
      return `user-${count}@${old.endsWith('@pam') ? 'pam' : 'pve'}`
    case 'domain':
      return `domain-${count}.example`
    case 'timezone':
      return `Etc/GMT-${count}`
    case 'folder':
      return `/folder-${count}`
    case 'cpu':
      return `${/\bAMD\b/.test(old) ? 'AMD' : 'Intel'} CPU ${count}`
    case 'note':
      return `Note ${count}`
    default:
      return `${kind}-${count}`
  }
}
