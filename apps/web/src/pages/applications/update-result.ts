import type { ApplicationUpdateRecord } from '@steward/contracts'
import { linkHostOf } from '../../addresses/index.ts'
import { formatClock, formatDuration } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { joinSentences, translateRunMessage } from '../../runs/index.ts'
import { cleanText, type ResultLine, type StatusIconName } from '../../ui/index.ts'
import { placeOf } from './coverage-lines.ts'
import { inline, listNames } from './names.ts'

/** `open`: the check has not passed, and nothing was decided yet. `unchecked`: there was nothing to compare with. */
export type Verdict = 'working' | 'unchecked' | 'open' | 'kept' | 'undone'

/** null if the new images never ran. */
export function verdictOf({
  outcome,
  rollback,
  isKept,
  isResolved,
  startedAt,
}: ApplicationUpdateRecord): Verdict | null {
  if (outcome === null) return null
  if (rollback !== null) return 'undone'
  if (isKept) return 'kept'
  if (outcome === 'updated') return 'working'
  if (outcome === 'updated-unchecked') return 'unchecked'
  const hasFailed =
    outcome === 'broken' || outcome === 'check-failed' || (outcome === 'install-failed' && startedAt !== null)
  if (!hasFailed) return null
  return isResolved ? 'working' : 'open'
}

/** The names are sanitised already. */
export type UpdateStory = { record: ApplicationUpdateRecord; name: string; guest: string; t: T }

/** The versions of the main image, unless its labels are missing or the same. */
export function versionsOf({ images: [main] }: ApplicationUpdateRecord): { from: string | null; to: string | null } {
  if (!main || main.from === main.to) return { from: null, to: null }
  return { from: main.from && inline(main.from), to: main.to && inline(main.to) }
}

function newVersionOf({ record, name, t }: UpdateStory): string {
  const { to } = versionsOf(record)
  return to ? `${name} ${to}` : t('applications:newImage', { name })
}

/** Lost data is never rounded down. */
const minutesOf = (seconds: number, t: T): string =>
  formatDuration(Math.max(1, Math.ceil(seconds / 60)) * 60, localeOf(t), true)

const hasBroken = ({ broken, error }: ApplicationUpdateRecord): boolean => broken.length > 0 || error !== null

function undoneHeadlineOf(story: UpdateStory) {
  const { record, name, t } = story
  const { restoredAt, startedAt, says } = record
  if (restoredAt === null)
    return {
      head: t(record.rollback === 'images' ? 'applications:headImagesNotBack' : 'applications:headNotBack', { name }),
      leads: says ? [translateRunMessage(t, says)] : [],
    }
  const old = versionsOf(record).from ?? t('applications:oldImage')
  const wasDown = hasBroken(record) && startedAt !== null
  return {
    head: hasBroken(record)
      ? t('applications:headUndone', { version: newVersionOf(story), old })
      : t('applications:headReverted', { name, old }),
    leads: [
      joinSentences([
        ...(wasDown ? [t('applications:leadDown', { time: minutesOf(restoredAt - startedAt, t) })] : []),
        ...(record.isKept ? [] : [t('applications:leadSkipped')]),
      ]),
    ],
  }
}

export function resultHeadlineOf(story: UpdateStory, verdict: Verdict, now: number): { head: string; leads: string[] } {
  const { record, guest, t } = story
  const { outcome, checkedPage, savedAt, hasWayBack, coverage, says } = record
  const version = newVersionOf(story)
  if (verdict === 'undone') return undoneHeadlineOf(story)
  const said = says ? [translateRunMessage(t, says)] : []
  if (verdict === 'unchecked') return { head: said[0] ?? t('applications:headUnknown', { version }), leads: [] }
  if (verdict === 'kept') return { head: t('applications:headKept', { version }), leads: [] }
  if (verdict === 'working') {
    const host = checkedPage && inline(linkHostOf(checkedPage))
    return {
      head: t('applications:headWorking', { version }),
      leads: [host ? t('applications:leadPage', { host }) : t('applications:leadWorking')],
    }
  }
  const key = outcome === 'broken' ? 'headBroken' : outcome === 'check-failed' ? 'headUnknown' : 'headNotStarted'
  const cost =
    hasWayBack && savedAt !== null
      ? t(coverage?.method === 'backup' ? 'applications:leadRestore' : 'applications:leadRollback', {
          guest,
          time: minutesOf(now - savedAt, t),
        })
      : t('applications:leadNoWayBack')
  // That message only repeats the headline; the others say why, or that a rollback has failed.
  const why = says?.key === 'application.result-broken' ? [] : said
  return { head: t(`applications:${key}`, { version }), leads: [...why, cost] }
}

export type EvidenceEvent = { at: number; mark: StatusIconName; text: string; logLine?: string | null }

/** What has happened, as far as its time was recorded. */
export function evidenceOf(story: UpdateStory): EvidenceEvent[] {
  const { record, name, guest, t } = story
  const { broken, checkedPage, outcome } = record
  const event = (at: number | null, mark: StatusIconName, text: string, logLine: string | null = null) =>
    at === null ? [] : [{ at, mark, text, logLine }]
  const fault =
    broken.length > 0 ? t('applications:notWorking', { names: listNames(broken, t) }) : t('applications:checkNotPassed')
  const hasFailed = hasBroken(record) || (outcome !== 'updated' && outcome !== 'rolled-back')
  const back = checkedPage
    ? t('applications:pageAgain', { host: inline(linkHostOf(checkedPage)) })
    : t('applications:worksAgain', { name })
  return [
    ...(record.coverage ? event(record.savedAt, 'stop', t(`applications:saved-${record.coverage.method}`)) : []),
    ...event(record.startedAt, 'stop', t('applications:started', { version: newVersionOf(story) })),
    ...(hasFailed ? event(record.checkedAt, 'warn', fault, record.error) : []),
    ...(record.rollback === 'guest'
      ? event(record.rolledBackAt, 'stop', t('applications:guestRolledBack', { guest }))
      : []),
    ...event(record.restoredAt, 'run', back),
  ]
}

/** What a rollback has cost, what it has left as it was, and what was checked after it. */
export function aftermathOf({
  record,
  name,
  guest,
  t,
}: UpdateStory): Record<'lost' | 'left' | 'checked', ResultLine[]> {
  const { rollback, savedAt, rolledBackAt, coverage, restoredAt, areTagsBack } = record
  const others = (coverage?.others ?? []).flatMap((other) => (other.kind === 'unknown' ? [] : other.name))
  const left = (text: string): ResultLine => ({ mark: 'unknown', text, small: t('applications:mayHaveChanged') })
  return {
    lost:
      rollback === 'guest' && savedAt !== null && rolledBackAt !== null
        ? [
            {
              mark: 'stop',
              text: t('applications:lostSpan', {
                guest,
                from: formatClock(savedAt, true),
                to: formatClock(rolledBackAt, true),
                time: minutesOf(rolledBackAt - savedAt, t),
              }),
              small: others.length > 0 ? t('applications:lostAlso', { names: listNames(others, t) }) : undefined,
            },
          ]
        : [],
    left: [
      ...(rollback === 'images' ? [left(t('applications:allData', { name }))] : []),
      ...(coverage?.outside ?? []).map((place) => left(placeOf(place, t))),
    ],
    checked: [
      restoredAt === null
        ? { mark: 'warn', text: t('applications:notSeenWorking') }
        : { mark: 'ok', text: t('applications:allWorksAgain') },
      areTagsBack
        ? { mark: 'ok', text: t('applications:tagsBack') }
        : { mark: 'warn', text: t('applications:tagsNotBack'), small: t('applications:tagsNotBackWhy') },
    ],
  }
}

/** The result as plain text, for a bug report to the application's makers. */
export function reportOf(story: UpdateStory, { head, leads }: { head: string; leads: readonly string[] }): string {
  const images = story.record.images.map(({ image, from, to }) => inline(`${image}: ${from ?? '?'} → ${to ?? '?'}`))
  const events = evidenceOf(story).flatMap(({ at, text, logLine }) => [
    `${formatClock(at)} ${text}`,
    ...(logLine ? [`      ${cleanText(logLine, 400).plain}`] : []),
  ])
  return [head, ...leads, '', ...images, '', ...events].join('\n')
}
