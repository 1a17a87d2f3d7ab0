import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../../api/index.ts'
import {
  badgeKindBySeverity,
  guideLines,
  guideTitle,
  subjectNameOf,
  translateRuleString,
} from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { RepairButtons } from '../../../repairs/index.ts'
import { GuideCard, Notice, StatusListItem, StatusList, UntrustedText } from '../../../ui/index.ts'
import { FindingCauses } from './FindingCauses.tsx'
import { FindingEvidence } from '../evidence/FindingEvidence.tsx'
import { LogLinks } from './LogLinks.tsx'
import { SubjectLink } from './SubjectLink.tsx'
import { useWithGuestNames } from '../use-guest-names.ts'
import { unreachableNodeOf, useNetworkChange } from '../network-change/use-network-change.ts'
import { problemParts } from './problem-parts.ts'

/** The expanded content of a finding: its details, effects, preceding changes, guide and evidence. */
export function FindingDetails({ row, all }: { row: FindingRow; all: readonly FindingRow[] }) {
  const t = useT()
  const named = useWithGuestNames()
  const { Links } = problemParts[row.rule] ?? {}
  const effects = all.filter(
    ({ under, resolvedAt }) => under === row.id && (resolvedAt === null || row.resolvedAt !== null),
  )
  return (
    <div className="mt-3 mb-2 grid grid-cols-1 content-start gap-4">
      <div className="grid justify-items-start gap-1">
        <p className="max-w-[74ch] text-sm wrap-anywhere">
          {translateRuleString(t, row.rule, 'detail', named(row).params)}
        </p>
        <SubjectLink row={named(row)} />
        <LogLinks row={row} />
        {Links && <Links row={row} />}
      </div>
      <FindingNotes row={row} />
      {effects.length > 0 && (
        <div>
          <p className="pb-2 text-sm font-medium">{t('findings:effects')}</p>
          <StatusList>
            {effects.map(named).map((effect) => (
              <StatusListItem
                key={effect.id}
                mark={badgeKindBySeverity[effect.severity]}
                small={<SubjectLink row={effect} />}
              >
                {translateRuleString(t, effect.rule, 'says', effect.params)}
              </StatusListItem>
            ))}
          </StatusList>
        </div>
      )}
      <FindingCauses row={row} />
      <FindingGuide row={row} />
      <FindingEvidence row={row} />
    </div>
  )
}

export function FindingNotes({ row }: { row: FindingRow }) {
  const { t, locale } = useLocale()
  const { snooze, onPurpose } = row
  return (
    <>
      {row.seen && <Notice>{t('findings:markedSeen', { by: row.seen.by })}</Notice>}
      {row.unseenSince !== null && !row.seen && (
        <Notice>{t(row.resolvedAt === null ? 'findings:unseen' : 'findings:closedUnseen')}</Notice>
      )}
      {row.flaps > 0 && <Recurred row={row} />}
      {snooze && (
        <Notice>
          {t('findings:snoozedBy', { time: formatDateTime(snooze.until, locale), by: snooze.by })}{' '}
          <UntrustedText text={snooze.reason} max={300} />
        </Notice>
      )}
      {onPurpose && (
        <Notice>
          {t('findings:purposeBy', { by: onPurpose.by })} <UntrustedText text={onPurpose.reason} max={300} />
        </Notice>
      )}
    </>
  )
}

/** A finding that comes and goes is described in the past tense, with its times. */
function Recurred({ row }: { row: FindingRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const params = {
    count: row.flaps + 1,
    since: formatDateTime(row.firstSeenAt, locale, now),
    until: row.resolvedAt === null ? '' : formatDateTime(row.resolvedAt, locale, now),
  }
  return <Notice>{t(row.resolvedAt === null ? 'findings:recurring' : 'findings:recurred', params)}</Notice>
}

export function FindingGuide({ row }: { row: FindingRow }) {
  const t = useT()
  const { Actions } = problemParts[row.rule] ?? {}
  const isReturning = useNetworkChange(unreachableNodeOf(row))?.isReturning
  return (
    <GuideCard
      heading={t(isReturning ? 'findings:nextIfAway' : 'findings:next')}
      title={guideTitle(t, row)}
      lines={guideLines(t, row)}
    >
      {row.resolvedAt === null && !row.explanation && (
        <RepairButtons repairs={row.repairs?.slice(1) ?? []} name={subjectNameOf(row)} variant="plain" />
      )}
      {row.resolvedAt === null && Actions && <Actions params={row.params} />}
    </GuideCard>
  )
}
