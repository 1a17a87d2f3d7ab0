import { problemRankOf, type FindingRow } from '@steward/contracts'
import { type Locale, localizeListSeparators, localizeParams, withCause, withJobName } from '@steward/messages'
import { formatCount, formatDuration } from '../format/index.ts'
import { localeOf, type T } from '../messages/index.ts'
import { truncateAtWord } from '../ui/index.ts'

type RuleStringKind = 'title' | 'says' | 'detail' | 'cost'

/**
 * One of a rule's strings with the finding's values. Names and PVE messages in them are untrusted, and are sanitised.
 */
export function translateRuleString(
  t: T,
  rule: string,
  part: RuleStringKind,
  params: FindingRow['params'] = {},
): string {
  const locale = localeOf(t)
  const text = t.byId(`rules:${rule}.${part}`, {
    ...clean(withJobName(params), locale),
    ...localizeParams(params, locale),
  })
  return part === 'says' ? withCause(text, params, locale) : text
}

/** A line about an incident's guests. The values have been sanitised. */
export const translateIncidentLine = (t: T, key: string, params: Record<string, string>): string =>
  t.byId(`rules:incident.${key}`, params)

/** A guide as lines; those that start with "$ " are commands. */
export function guideLines(t: T, finding: Pick<FindingRow, 'fix' | 'params'>): string[] {
  return t.byId(`guides:${finding.fix}.steps`, clean(finding.params)).split('\n')
}
export const guideTitle = (t: T, finding: Pick<FindingRow, 'fix' | 'params'>) =>
  t.byId(`guides:${finding.fix}.title`, clean(finding.params))

/**
 * The length limit for errors is generous: PVE's messages often end with what to do, and lists of names with how many
 * more there are.
 */
const longestError = 300

/** Amounts that can reach thousands. Other numbers may be ids. */
const amounts = new Set([
  'guests',
  'wanted',
  'cores',
  'memory',
  'balloon',
  'total',
  'free',
  'used',
  'minutes',
  'seconds',
])
const grouped = (name: string, value: number) => (value >= 1000 && amounts.has(name) ? formatCount(value) : value)

const clean = (params: FindingRow['params'], locale: Locale = 'en') =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string'
        ? localizeListSeparators(
            truncateAtWord(value, name === 'error' || name === 'names' ? longestError : 80),
            locale,
          )
        : grouped(name, value),
    ]),
  )

/** The display name of a rule input. */
export const ruleInputLabel = (t: T, part: string): string => t.byId(`findings:part-${part}`)
export const thresholdLabel = (t: T, name: string): string => t.byId(`rules:threshold.${name}`)

export type FindingDisplayState = FindingRow['state'] | 'snoozed' | 'on-purpose'

/** The state as users see it: for the rules, a snoozed finding is still open. */
export function findingDisplayState(row: FindingRow, now: number): FindingDisplayState {
  if (row.state === 'resolved') return 'resolved'
  if (row.onPurpose) return 'on-purpose'
  if (row.snooze && row.snooze.until > now) return 'snoozed'
  return row.state
}

/** Worst first, then the oldest. */
export const compareFindingsByRank = (a: FindingRow, b: FindingRow) =>
  problemRankOf(a) - problemRankOf(b) || a.firstSeenAt - b.firstSeenAt || (a.id < b.id ? -1 : 1)
export const badgeKindBySeverity = { critical: 'critical', warning: 'warn', notice: 'notice' } as const

/** Translates a string of the "Why is it stuck?" diagnosis. */
export const translateStuckString = (t: T, key: string, params: FindingRow['params'] = {}): string =>
  t.byId(`stuck:${key}`, clean(params, localeOf(t)))

/** Replaces the server's duration in seconds with a formatted one. */
export const withFormattedDuration = (
  { seconds, ...params }: FindingRow['params'],
  locale: Locale,
): FindingRow['params'] =>
  seconds === undefined ? params : { ...params, age: formatDuration(Number(seconds), locale) }
export const stuckGuideTitle = (t: T, fix: string) => t.byId(`guides:${fix}.title`)

/** The steps with the guest's number and node in the commands; both have forms that PVE itself restricts. */
export function stuckGuide(t: T, fix: string, names: Readonly<Record<string, string>>): string[] {
  // A guide that is shared with a rule uses the rule's parameters.
  return t
    .byId(`guides:${fix}.steps`, { guest: 'VMID', node: 'NODE' })
    .split('\n')
    .map((line) => Object.entries(names).reduce((text, [name, value]) => text.replaceAll(name, value), line))
}
