import type { SettingChange, SettingsVersions, VersionSettings } from './replies/index.ts'
import { isResourceKind, resourceCatalog } from './resource-kinds.ts'
import type { VersionKind } from './versions.ts'

/** Reconstructs an object's settings as they were just before the version with this ID. */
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

/**
 * For each kind of object, a setting that is always present, so that it appears and disappears only with the object.
 */
const alwaysPresent: Readonly<Record<string, string>> = {
  storage: 'type',
  ha: 'type',
  'ha-rule': 'type',
  job: 'schedule',
  user: 'enable',
  role: 'privs',
}

export const alwaysPresentSettingOf = (kind: string): string =>
  alwaysPresent[kind] ?? (isResourceKind(kind) ? resourceCatalog[kind].idKey : '')

/** Whether a change of settings created or removed its object. */
export function addedOrRemoved(kind: VersionKind, changes: readonly SettingChange[]): 'added' | 'removed' | null {
  const change = changes.find(({ key }) => key === alwaysPresentSettingOf(kind))
  return change?.from === null ? 'added' : change?.to === null ? 'removed' : null
}

const ownHolder = /^steward-(board|test)@pve(!|$)|!steward-schedule-/
const ownRole = /^(Steward[A-Z]|PVEAuditor|PVESDNUser|PVEMappingUser)/

/**
 * Whether a change is of the kind that Steward makes for the tokens of schedules, boards and restore tests. Editing one
 * of its roles, or giving its tokens another role, is not.
 */
export function isOwnAccessChange({
  kind,
  subject,
  changes,
}: {
  kind: VersionKind
  subject: string
  changes: readonly SettingChange[]
}): boolean {
  const hasOwnRoles = (line: string | null) => line === null || line.split(', ').every((role) => ownRole.test(role))
  if (kind === 'acl')
    return changes.every(({ key, from, to }) => ownHolder.test(key) && hasOwnRoles(from) && hasOwnRoles(to))
  if (kind === 'role') return ownRole.test(subject) && changes.every(({ from }) => from === null)
  if (kind === 'pool') return subject === restoreTestPool && addedOrRemoved(kind, changes) === 'added'
  return kind === 'user' && ownHolder.test(subject) && addedOrRemoved(kind, changes) === 'added'
}

/** The only pool in which the token of restore tests may create guests. */
export const restoreTestPool = 'steward-restore-tests'
