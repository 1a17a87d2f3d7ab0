/** An object's stored settings, with PVE's names and in the format that its API accepts. An absent key is not set. */
export type StoredSettings = Readonly<Record<string, string>>
type Row = Readonly<Record<string, unknown>>

/** Passwords, keys and tokens are never stored. SSH keys are public, but identify their owners. */
const secretKey = /pass(word|wd|phrase)?$|secret|token|(^|[-_])keys?$|keyring|^sshkeys$|^env/i
const privateKey = /-----BEGIN [A-Z ]*PRIVATE KEY/
/**
 * Settings with free-form content: QEMU arguments, a container's command, mount and interface options, and a proxy URL.
 */
const freeOptions = /(^|\.)(args|entrypoint|options6?|http_proxy)$/
const secretOption =
  /(pass(word|wd|phrase)?|pwd|secret|token|psk|auth|(\b|_|api)key\d?)\s*[=:,\s]|\s(-u|--user)[\s=]*[^\s:]+:|:\/\/[^/\s]*:[^/\s]*@/i

/** Replaces a free-form setting that contains a password, to record that it is set without storing it. */
export const maskedValue = '********'

/** Removes secrets from a setting before it is stored. Returns null if it must not be stored at all. */
export function redactSetting(key: string, line: string): string | null {
  if (isRawLxcKey(key)) return keptRawLines(key, line)
  if (secretKey.test(key) || privateKey.test(line)) return null
  return freeOptions.test(key) && secretOption.test(line) ? maskedValue : line
}

/** Whether this is a container's raw `lxc.*` setting. PVE's API shows those, but cannot set them. */
export const isRawLxcKey = (key: string): boolean => key.startsWith('lxc.')

/** Groups raw `lxc.*` pairs by key. A key may occur several times, so its values are joined with newlines. */
export const groupRawLxcSettings = (pairs: readonly (readonly string[])[]): StoredSettings =>
  Object.fromEntries(
    [...Map.groupBy(pairs, ([key = '']) => key)].map(([key, own]) => [
      key,
      own.map(([, line = '']) => line).join('\n'),
    ]),
  )

/** Any variable of the environment may be a secret, whatever its name. */
const keptRawLines = (key: string, lines: string): string =>
  lines
    .split('\n')
    .map((line) => (key.startsWith('lxc.environment') || secretOption.test(line) ? maskedValue : line))
    .join('\n')

export const withoutSecretSettings = (settings: StoredSettings): StoredSettings =>
  Object.fromEntries(
    Object.entries(settings).flatMap(([key, line]) => {
      const kept = redactSetting(key, line)
      return kept === null ? [] : [[key, kept]]
    }),
  )

/** PVE keeps these lists as hashes, and prints them in another order each time (pve-storage: src/PVE/Storage/Plugin.pm). */
const unordered = new Set([
  'content',
  'content-dirs',
  'nodes',
  'users',
  'groups',
  'privs',
  'prune-backups',
  'resources',
])

/** Users write these, and may well write JSON. */
const freeText = new Set(['comment', 'comments', 'description', 'notes-template'])

/** Normalizes a value, so that equivalent values compare equal. Earlier releases stored structured values as JSON. */
export function inOneSpelling(key: string, value: unknown): string {
  const parts = typeof value === 'string' && !freeText.has(key) ? partsInJson(value) : value
  if (typeof parts === 'object' && parts !== null && !Array.isArray(parts))
    return Object.entries(parts)
      .map(([name, part]) => `${name}=${inOneSpelling(name, part)}`)
      .toSorted()
      .join(',')
  const line = typeof value === 'string' ? value.trim() : JSON.stringify(value)
  return unordered.has(key) ? line.split(',').toSorted().join(',') : line
}

function partsInJson(line: string): unknown {
  try {
    return line.startsWith('{"') ? JSON.parse(line) : null
  } catch {
    return null
  }
}

/** The row's settings without secrets, and without the keys that `left` matches. */
export const storableSettingsOf = (row: Row, left: RegExp): StoredSettings =>
  Object.fromEntries(
    Object.entries(row).flatMap(([key, value]) => {
      if (value === undefined || value === null || left.test(key)) return []
      const line = redactSetting(key, inOneSpelling(key, value))
      return line ? [[key, line]] : []
    }),
  )

/** Indexes the settings of the objects in a PVE list by their ids. */
export const settingsById = (rows: readonly Row[], id: string): Map<string, StoredSettings> => {
  const left = new RegExp(`^(${id}|digest|next-run)$`)
  return new Map(rows.map((row) => [String(row[id]), storableSettingsOf(row, left)]))
}

type AclRow = { path: string; type: string; ugid: string; roleid: string; propagate?: number | undefined }
const onlyHere = ' (propagate=0)'

/** The access list by path: each user, token and `@group` with its roles, such as `PVEAuditor, PVEVMUser`. */
export function aclByPath(rows: readonly AclRow[]): Map<string, StoredSettings> {
  const holderOf = ({ type, ugid }: AclRow) => (type === 'group' ? `@${ugid}` : ugid)
  const printRoles = (own: readonly AclRow[]) =>
    own
      .map(({ roleid, propagate }) => `${roleid}${propagate === 0 ? onlyHere : ''}`)
      .toSorted()
      .join(', ')
  return new Map(
    [...Map.groupBy(rows, ({ path }) => path)].map(([path, own]) => [
      path,
      Object.fromEntries([...Map.groupBy(own, holderOf)].map(([holder, roles]) => [holder, printRoles(roles)])),
    ]),
  )
}

/** The roles in a line of `aclByPath`, each with whether it is inherited. */
export const parseAclRoles = (line: string | null): Map<string, boolean> =>
  new Map((line?.split(', ') ?? []).map((role) => [role.replace(onlyHere, ''), !role.endsWith(onlyHere)]))
