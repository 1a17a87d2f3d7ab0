import { targetFields, type QuietHours, type TargetSettings, type TargetField } from '@steward/contracts'

/** The default quiet hours, in the user's time zone. */
export const defaultQuietHours = (): QuietHours => ({
  from: '22:00',
  to: '07:00',
  timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
})

/**
 * A new target gets the problems that need an action. At night these are only the ones that cannot wait, and a critical problem that
 * was overlooked comes again the next day.
 */
export const newTargetSettings = (locale: TargetSettings['locale']): TargetSettings => ({
  name: '',
  kind: 'ntfy',
  settings: {},
  isPrivate: false,
  locale,
  severity: 'warning',
  route: { clusters: [], areas: [], tags: [] },
  quiet: defaultQuietHours(),
  repeatHours: 24,
  enabled: true,
})

/** The fields that the chosen service has. */
export const targetFieldsOf = (choices: TargetSettings) =>
  Object.values<TargetField>(targetFields[choices.kind]).filter(
    ({ formats }) => !formats || formats.includes(choices.settings['format'] ?? ''),
  )

export const targetFieldValue = ({ settings }: TargetSettings, { name, first = '' }: TargetField) =>
  settings[name] ?? first

/** The request body for a target, with only the settings that the chosen service has. */
export const targetRequestBody = (
  choices: TargetSettings,
  secrets: Readonly<Record<string, string>>,
  usualName: string,
) => {
  const { name, kind, isPrivate, locale, severity, route, quiet, repeatHours, monthly, enabled } = choices
  return {
    name: name.trim() === '' ? usualName : name,
    kind,
    settings: Object.fromEntries(
      targetFieldsOf(choices)
        .filter(({ secret }) => !secret)
        .map((field) => [field.name, targetFieldValue(choices, field)]),
    ),
    secrets,
    isPrivate,
    locale,
    severity,
    route,
    quiet,
    repeatHours,
    monthly,
    enabled,
  }
}
