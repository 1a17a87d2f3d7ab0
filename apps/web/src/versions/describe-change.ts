import type { SettingChange, SettingsVersion, VersionKind } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatClock, formatDay, formatDateTime } from '../format/index.ts'
import type { T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import { shownChanges } from './shown-changes.ts'

type Speech = { t: T; locale: Locale; now: number }

/** "at 21:13", or between which two readings. */
export function describeChangeTime({ by, after, at }: SettingsVersion, { t, locale, now }: Speech): string {
  const [from, to] = by ? [by.at, by.at] : [after, at]
  const [first, last] = [formatDateTime(from, locale, now), formatDateTime(to, locale, now)]
  if (first === last) return t(first === formatClock(from) ? 'versions:at' : 'versions:on', { time: first })
  const sameDay = formatDay(from, locale, now) === formatDay(to, locale, now)
  return t('versions:between', { from: first, to: sameDay ? formatClock(to) : last })
}

const maxNamed = 3

/** The names of the changed settings, or how many packages. */
export function describeChangedSettings(
  { changes }: Pick<SettingsVersion, 'changes'>,
  kind: VersionKind,
  t: T,
): string {
  if (kind === 'packages' && changes.length > 1) return t('versions:packagesOf', { count: changes.length })
  const keys = shownChanges(changes).map(({ what }) => what.split(' ')[0] ?? what)
  // The lines below name the settings of an interface.
  const names = [...new Set(kind === 'network' ? keys.map(interfaceOf) : keys)]
  const shown = names.slice(0, maxNamed).map((name) => sanitizeInlineName(name, 60))
  const all = `${shown.join(t('comma'))}${names.length > maxNamed ? ' …' : ''}`
  return kind === 'acl' ? t('versions:rolesOf', { names: all }) : all
}

/** Whether a change of a network has only added interfaces, or only removed some. */
export function interfacesAddedOrRemoved(changes: readonly SettingChange[]): 'added' | 'removed' | null {
  const typed = changes.filter(({ key }) => key.endsWith('.type'))
  const names = new Set(typed.map(({ key }) => interfaceOf(key)))
  if (typed.length === 0 || changes.some(({ key }) => !names.has(interfaceOf(key)))) return null
  return typed.every(({ from }) => from === null) ? 'added' : typed.every(({ to }) => to === null) ? 'removed' : null
}

const interfaceOf = (key: string) => key.replace(/\.[^.]+$/, '')
