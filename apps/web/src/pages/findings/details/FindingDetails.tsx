import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../../api/index.ts'
import {
  badgeKindBySeverity,
  guideLines,
  guideTitle,
  subjectNameOf,
  translateRuleString,
  useClusterId,
  useGuests,
} from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { RepairButtons } from '../../../repairs/index.ts'
import { paths } from '../../../routes/index.ts'
import { runLabel, useOfferedRunbooks } from '../../../runs/index.ts'
import { ButtonLink, GuideCard, Notice, StatusListItem, StatusList, UntrustedText } from '../../../ui/index.ts'
import { BackupLinks } from '../restore/BackupLinks.tsx'
import { FindingCauses } from './FindingCauses.tsx'
import { FindingEvidence } from '../evidence/FindingEvidence.tsx'
import { LogLinks } from './LogLinks.tsx'
import { ServiceLinks } from './ServiceLinks.tsx'
import { SubjectLink } from './SubjectLink.tsx'
import { useWithGuestNames } from '../use-guest-names.ts'
import { unreachableNodeOf, useNetworkChange } from '../network-change/use-network-change.ts'

/** The expanded content of a finding: its details, effects, preceding changes, guide and evidence. */
export function FindingDetails({ row, all }: { row: FindingRow; all: readonly FindingRow[] }) {
  const t = useT()
  const named = useWithGuestNames()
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
        <ServiceLinks row={row} />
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
      {row.resolvedAt === null && row.rule === 'guest-not-restored' && <RestoreLink params={row.params} />}
      {row.resolvedAt === null && row.rule === 'guest-lost-in-restore' && <BackupLinks params={row.params} />}
    </GuideCard>
  )
}

/**
 * A link to the restore form. The old storage may be why the restore failed, so the form lets the user choose another.
 */
function RestoreLink({ params: { name, archive, node, vmid, run, here } }: Pick<FindingRow, 'params'>) {
  const t = useT()
  const cluster = useClusterId()
  const isTaken = useGuests().rows.some((row) => row.vmid === vmid)
  if (!useOfferedRunbooks().has('backup-restore')) return null
  if (here !== 1)
    return (
      <ButtonLink {...paths.run(cluster, Number(run))}>
        {t('findings:openRun', { run: runLabel(Number(run)) })}
      </ButtonLink>
    )
  // Another guest may have its number by now; the form then proposes a free one.
  const number = isTaken ? {} : { vmid: String(vmid) }
  const given = { archive: String(archive), from: String(node), target: String(node), ...number }
  return (
    <ButtonLink variant="primary" wrap {...paths.askRun(cluster, { runbook: 'backup-restore', given })}>
      {t('findings:restoreRemoved', { name: String(name) })}
    </ButtonLink>
  )
}
