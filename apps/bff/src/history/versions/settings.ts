import { isFirewallKind, type SettingChange, type VersionKind, type VersionSettings } from '@steward/contracts'
import { inOneSpelling, isRawLxcKey, redactSetting, withoutSecretSettings } from '@steward/pve-format'

/** Lines of a guest's configuration that PVE itself changes. */
const moving = /^(digest|lock|parent|vmgenid|snaptime|snapstate|running.*)$/

export const guestSettings = (values: Readonly<Record<string, string>>): VersionSettings =>
  withoutSecretSettings(Object.fromEntries(Object.entries(values).filter(([key]) => !moving.test(key))))

/**
 * Adds a container's raw `lxc.*` lines to settings stored without them, so that reading them for the first time does
 * not count as a change.
 */
export const withRawLines = (before: VersionSettings, now: VersionSettings): VersionSettings => ({
  ...before,
  ...Object.fromEntries(Object.entries(now).filter(([key]) => isRawLxcKey(key))),
})

/** Nobody can edit `meta`. Since PVE 9.3, any write adds a uid to that of an older guest. */
const isEditable = (key: string): boolean => key !== 'meta'

export function changesBetween(before: VersionSettings, now: VersionSettings): SettingChange[] {
  const keys = [...new Set([...Object.keys(before), ...Object.keys(now)])].filter(isEditable).toSorted()
  return keys.flatMap((key) => {
    const [from, to] = [before[key] ?? null, now[key] ?? null]
    return from === to ? [] : [{ key, from, to }]
  })
}

/**
 * Drops spurious changes: the first release with versions treated a different order in PVE's lists as a change, and
 * failed to redact passwords in some options.
 */
export function withoutSpuriousChanges(kind: VersionKind, changes: readonly SettingChange[]): SettingChange[] {
  // Its keys contain names that users choose, and none of its values is a secret.
  if (isFirewallKind(kind)) return [...changes]
  return changes.flatMap(({ key, ...given }) => {
    if (!isEditable(key)) return []
    const [from = null, to = null] = [given.from, given.to].map((line) =>
      line === null ? null : redactSetting(key, kind === 'guest' ? line : inOneSpelling(key, line)),
    )
    return from === to ? [] : [{ key, from, to }]
  })
}
