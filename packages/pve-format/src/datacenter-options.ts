import { parseProperty, withOption } from './property.ts'
import { storableSettingsOf, type StoredSettings } from './stored-settings.ts'

/** The option of datacenter.cfg that holds each setting, and its part if the option is a property string. */
const places = {
  keyboard: ['keyboard'],
  language: ['language'],
  console: ['console'],
  emailFrom: ['email_from'],
  httpProxy: ['http_proxy'],
  maxWorkers: ['max_workers'],
  macPrefix: ['mac_prefix'],
  lowerVmid: ['next-id', 'lower'],
  upperVmid: ['next-id', 'upper'],
  migrationType: ['migration', 'type'],
  migrationNetwork: ['migration', 'network'],
  shutdownPolicy: ['ha', 'shutdown_policy'],
  scheduler: ['crs', 'ha'],
  defaultLimit: ['bwlimit', 'default'],
  migrationLimit: ['bwlimit', 'migration'],
  restoreLimit: ['bwlimit', 'restore'],
  cloneLimit: ['bwlimit', 'clone'],
  moveLimit: ['bwlimit', 'move'],
} as const
export type DatacenterSetting = keyof typeof places
const entries = Object.entries<readonly [option: string, part?: string]>(places)

/** PVE's reply as the lines that its API accepts, without the password of a proxy. */
export const datacenterLinesOf = (reply: Readonly<Record<string, unknown>>): StoredSettings =>
  storableSettingsOf(reply, /^(digest|allowed-tags)$/)

/** The editable settings that are set. */
export const datacenterSettingsOf = (lines: StoredSettings): StoredSettings =>
  Object.fromEntries(
    entries.flatMap(([name, [option, part]]) => {
      const value = part ? parseProperty(lines[option] ?? '').options[part] : lines[option]
      return value ? [[name, value]] : []
    }),
  )

/** Applies settings to the lines, and keeps the other parts of each. null clears a setting. */
export function withDatacenterSettings(
  lines: StoredSettings,
  edits: Readonly<Record<string, string | null | undefined>>,
): StoredSettings {
  const result = new Map(Object.entries(lines))
  for (const [name, [option, part]] of entries) {
    const value = edits[name]
    if (value === undefined) continue
    const line = part
      ? withOption(result.get(option) ?? '', part, value)
          .split(',')
          .toSorted()
          .join()
      : value
    if (line) result.set(option, line)
    else result.delete(option)
  }
  return Object.fromEntries(result)
}

/** The options, and parts of options, that are not among the editable settings. */
export const otherDatacenterLines = (lines: StoredSettings): StoredSettings =>
  withDatacenterSettings(lines, Object.fromEntries(entries.map(([name]) => [name, null])))
