import type { ClusterStatus } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { ruleInputLabel } from '../../cluster/index.ts'
import { formatClock, formatDuration } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { withDefaultParams, type Headline } from './headline.ts'

const isOld: ReadonlySet<Headline['key']> = new Set([
  'away',
  'slow',
  'service',
  'certificate',
  'reinstalled',
  'token',
  'waiting',
  'joined',
  'stale',
])

/** The text of every headline except that of a problem, whose strings come with the rules. */
export function formatHeadline(t: T, { key, params }: Headline, readAt: number | null): string {
  if (key === 'one') return ''
  return t(
    `overview:head-${key}`,
    withDefaultParams({
      ...params,
      endpoint: sanitizeInlineName(params.endpoint ?? ''),
      cluster: sanitizeInlineName(params.cluster ?? ''),
      time: readAt === null ? '?' : formatClock(readAt, true),
    }),
  )
}

/** The data that are still read for the first time, and about how long that takes; null when everything was read. */
export function describeInitialScan(t: T, { judgement, firstLook }: ClusterStatus, locale: Locale): string | null {
  if (judgement.complete) return null
  return firstLook
    ? t('overview:leadReading', {
        part: ruleInputLabel(t, firstLook.part),
        time: formatDuration(firstLook.seconds, locale),
      })
    : t('overview:leadChecking')
}

/** The line below the headline: the age of the data if disconnected, or else how much is running. */
export function headlineSubtitleOf(
  t: T,
  key: Headline['key'],
  params: ReturnType<typeof withDefaultParams>,
  { unknown, reading }: { unknown: number; reading: string | null },
): string {
  if (isOld.has(key)) return t('overview:leadOld', params)
  return [
    [
      t(params.online === params.nodes ? 'overview:leadAllNodes' : 'overview:leadNodes', params),
      t('overview:leadGuests', params),
    ].join(t('comma')),
    // Mention guests in an unknown state, which may be running too.
    ...(unknown > 0 && params.running !== '?' ? [t('overview:n-unknown', { count: unknown })] : []),
    ...(reading === null ? [] : [reading]),
  ].join(' · ')
}
