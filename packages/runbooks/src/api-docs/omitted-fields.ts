import type { RunbookId } from '@steward/contracts'

const sentences = {
  none: 'Default: none',
  off: 'Default: false',
  unchanged: 'Default: the current value',
  /** Follows the sentence that says when to use the field. */
  required: 'It is required then',
}
type Omissions = { readonly [Meaning in keyof typeof sentences]?: readonly string[] }

const cloudInit = ['packages', 'commands', 'timezone', 'yaml']
const newInterface = { none: ['cidr', 'gateway', 'cidr6', 'gateway6', 'comments'] }

/** The optional fields of which neither the schema nor the form says what leaving them out means. */
const omittedFields: Partial<Record<RunbookId, Omissions>> = {
  'api-token-create': { none: ['expire', 'comment'] },
  'group-create': { none: ['comment'] },
  'guest-share': { required: ['userid', 'password'], none: ['expire'] },
  'user-create': { none: ['password', 'groups', 'expire', 'firstname', 'lastname', 'email', 'comment'] },
  'user-password': { none: ['ownPassword'] },
  'backup-job-create': { required: ['vmids'] },
  'backup-tmpdir': { none: ['vmid'] },
  'container-create': { required: ['listed', 'file', 'address'], none: ['password', 'gateway'] },
  'disk-import': {
    required: ['vmid', 'node', 'url', 'of', 'disk', 'bridge'],
    none: ['checksum'],
  },
  'guest-cd': { required: ['file'] },
  'guest-clone': { none: ['moveDrive'], off: ['recheck'] },
  'guest-clones': { none: ['gateway', 'ip6', 'gateway6'], off: ['keepHostKeys'] },
  'container-clone-keys': { off: ['keepHostKeys'] },
  'guest-cloudinit-custom': { none: cloudInit, off: ['keepHosts', 'everyNode'] },
  'guest-attach': { required: ['protocol', 'server', 'share', 'source', 'device'], none: ['password', 'key'] },
  'guest-attachment-test': { required: ['key'], none: ['path'] },
  'guest-container-device': { none: ['type'] },
  'guest-delete': { off: ['halfMade', 'stop', 'replacedBy'] },
  'save-point-return': { off: ['deleteNewer'] },
  'storage-retire': { none: ['target', 'backupStorage'] },
  'zfs-pool-import': { off: ['force'] },
  'guest-own-address': { none: ['address'] },
  'guest-repair-start': { none: ['prepare'] },
  'ha-group-create': { none: ['first'] },
  'ha-rule-create': { required: ['nodes'], none: ['first'] },
  'network-bond': newInterface,
  'network-bridge': newInterface,
  'network-vlan': newInterface,
  'node-address': { unchanged: ['gateway'] },
  'node-hosts': { none: ['digest'] },
  'node-power': { off: ['empty'] },
  'node-rebuild': { none: ['passwords', 'keys', 'join'] },
  'save-point': { none: ['keepHours'] },
  'save-point-remove': { off: ['evenIfKept'] },
  'storage-add': {
    required: ['server', 'export', 'share', 'datastore', 'path', 'key'],
    none: ['fingerprint', 'subdir', 'domain', 'namespace'],
  },
  'storage-download': { none: ['checksum'] },
  'template-create': {
    none: [...cloudInit, 'checksum', 'vlan', 'github', 'gitlab', 'password', 'cicustom', 'domain'],
    off: ['keepHosts', 'everyNode'],
  },
  'template-from-guest': { none: ['packages'] },
  'template-test': { none: ['address'] },
  'vm-create': { required: ['url', 'iso'], none: ['checksum', 'drivers'] },
}

/** The sentences for a runbook's fields, by their names. */
export const omissionNotesOf = (id: RunbookId): Record<string, string> =>
  Object.fromEntries(
    (['none', 'off', 'unchanged', 'required'] as const).flatMap(
      (meaning) => omittedFields[id]?.[meaning]?.map((name) => [name, sentences[meaning]]) ?? [],
    ),
  )
