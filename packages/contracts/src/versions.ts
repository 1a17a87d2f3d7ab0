export const versionKinds = [
  'guest',
  'network',
  'packages',
  'storage',
  'ha',
  'ha-rule',
  'job',
  'user',
  'group',
  'role',
  'acl',
  'options',
  'corosync',
] as const
export type VersionKind = (typeof versionKinds)[number]

/** The kinds that people look for together. */
export const versionGroups = {
  guests: ['guest'],
  nodes: ['network', 'packages'],
  storages: ['storage'],
  cluster: ['ha', 'ha-rule', 'job', 'options', 'corosync'],
  permissions: ['user', 'group', 'role', 'acl'],
} as const satisfies Record<string, readonly VersionKind[]>
export type VersionGroup = keyof typeof versionGroups
export const versionGroupNames = [
  'guests',
  'nodes',
  'storages',
  'cluster',
  'permissions',
] as const satisfies VersionGroup[]

/** Settings by PVE's own names, such as `memory`, or `vmbr0.cidr` for a node's network. An absent key is not set. */
export type VersionSettings = Readonly<Record<string, string>>
/** null: not set. */
export type SettingChange = { key: string; from: string | null; to: string | null }

/** One change of an object's settings. */
export type SettingsVersion = {
  id: number
  /** When the new settings were first read (Unix seconds). */
  at: number
  /** When the former ones were last read: they were changed between the two. */
  after: number
  /** The person who has changed them, if PVE's tasks or Steward's own changes tell; `run`: Steward's change. */
  by: { user: string; at: number; run: number | null } | null
  /** If no single person accounts for all of it: those whom PVE's log names for some of the settings. */
  partlyBy?: { user: string; at: number; keys: string[] }[]
  changes: SettingChange[]
}
export type SettingsVersions = {
  /** When they were first read. */
  since: number
  /** As they were last read. */
  settings: VersionSettings
  /** The newest first. */
  versions: SettingsVersion[]
}

/** The settings right before a version. */
export function settingsBefore({ settings, versions }: SettingsVersions, id: number): VersionSettings {
  const then = new Map(Object.entries(settings))
  for (const version of versions) {
    for (const { key, from } of version.changes)
      if (from === null) then.delete(key)
      else then.set(key, from)
    if (version.id === id) break
  }
  return Object.fromEntries(then)
}

/** A change with its object. `settings`: the present ones. */
export type ObjectVersion = SettingsVersion & { kind: VersionKind; subject: string; settings: VersionSettings }
/** `more`: there are older ones. */
export type VersionList = { versions: ObjectVersion[]; more: boolean }

/** The setting that every object of a kind has: it is only set or removed together with the object. */
export const existsBy = {
  storage: 'type',
  ha: 'type',
  'ha-rule': 'type',
  job: 'schedule',
  user: 'enable',
} as const

/** Whether the change has added or removed its object. */
export function cameOrWent(kind: VersionKind, changes: readonly SettingChange[]): 'added' | 'removed' | null {
  const keys: Partial<Record<VersionKind, string>> = existsBy
  const change = changes.find(({ key }) => key === keys[kind])
  return change?.from === null ? 'added' : change?.to === null ? 'removed' : null
}
