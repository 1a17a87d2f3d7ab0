import type { Availability, HistoryKind } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatDuration, formatDateTime } from '../format/index.ts'
import type { T } from '../messages/index.ts'

/** The shortest period for which an uptime percentage is meaningful. */
const minObservedSec = 3600

/** Formats a percentage with two decimals, never rounded up to 100 %. */
const exactly = (fraction: number) => `${Math.floor(fraction * 10_000) / 100}\u00a0%`

type Speech = { kind: HistoryKind; t: T; locale: Locale; now: number }

/** Describes an object's uptime, as the phrases of one sentence. */
export function describeUptime(
  { spans, upSec, downSec, unknownSec, stops, pauses }: Availability,
  { kind, t, locale, now }: Speech,
): string[] {
  const known = upSec + downSec
  const [first] = spans
  return [
    known === 0 || !first
      ? t('history:noState')
      : known < minObservedSec
        ? t('history:recordedSince', { time: formatDateTime(first.from, locale, now) })
        : t(`history:up-${kind}`, { percent: exactly(upSec / known) }),
    stops > 0 && t('history:stops', { count: stops }),
    pauses > 0 && t('history:pauses', { count: pauses }),
    downSec > 0 && t('history:downFor', { age: formatDuration(downSec, locale) }),
    unknownSec > 0 && known > 0 && t('history:unknownFor', { age: formatDuration(unknownSec, locale) }),
  ].filter((phrase) => phrase !== false)
}
