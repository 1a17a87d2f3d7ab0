import { type RunReply, textPropertiesOf } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useTimeDerivedValue } from '../../../api/index.ts'
import { useClusterId, useGuests } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { FoldedSection, Loading, sanitizeInlineName } from '../../../ui/index.ts'
import { applicationQuery, resultHeadlineOf, UpdateEvidence, verdictOf } from '../../applications/index.ts'
import { InstallLog } from '../../guest-updates/index.ts'
import { ApplicationActions, useWaysBack } from './ApplicationActions.tsx'
import { RunCrumbs } from '../RunCrumbs.tsx'
import { RunDetails } from '../RunDetails.tsx'
import { RunHead } from '../RunHead.tsx'

const badges = {
  working: { kind: 'ok', key: 'run:state-succeeded' },
  unchecked: { kind: 'unknown', key: 'applications:update-not-checked' },
  open: { kind: 'warn', key: 'run:state-needs-attention' },
  kept: { kind: 'unknown', key: 'applications:kept' },
  undone: { kind: 'warn', key: 'run:state-undone' },
} as const

/**
 * The result of an application's update, and of the changes that follow it: all show where that update stands now.
 * `fallback` is for one that is no longer recorded, or that never ran its new images.
 */
export function ApplicationRun({ run, fallback }: { run: RunReply; fallback: ReactNode }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { name = '', label } = textPropertiesOf(run.input)
  const guest = useGuests().rows.find(({ id }) => id === run.subject.id)
  // A cached record may be from before this run has ended.
  const query = useQuery({ ...applicationQuery(cluster, run.subject.id, name), refetchOnMount: 'always' })
  const application = query.data
  const record = application?.history.find((update) => update.run === run.id || update.label === label)
  const waysBack = useWaysBack(run, application, record)
  const savedAt = record?.savedAt ?? 0
  // Whole minutes since the snapshot, as the plan of the rollback counts them.
  const minute = useTimeDerivedValue((now) => savedAt + Math.ceil((now - savedAt) / 60) * 60)
  if (!query.isFetchedAfterMount) return <Loading rows={6} />
  const verdict = record && verdictOf(record)
  if (!application || !record || !verdict) return fallback
  const story = {
    record,
    name: sanitizeInlineName(name, 63),
    guest: sanitizeInlineName(guest?.name ?? run.subject.id, 63),
    t,
  }
  const headline = resultHeadlineOf(story, verdict, minute)
  // Going back has not helped if the old version does not work either.
  const needsDecision = verdict === 'open' || (verdict === 'undone' && record.restoredAt === null && !record.isResolved)
  const { kind, key } = badges[needsDecision ? 'open' : verdict]
  return (
    <>
      <RunCrumbs
        subject={run.subject}
        isGuestReplaced={run.isGuestReplaced}
        application={story.name}
        id={run.id}
        parent={run.parent}
      />
      <RunHead
        run={run}
        guests={[]}
        headline={headline}
        badge={{ kind, text: t(key) }}
        actions={<ApplicationActions {...{ application, story, verdict, needsDecision, headline, waysBack }} />}
      />
      <div className="border-t-2 border-ink pt-2">
        {verdict !== 'working' && verdict !== 'unchecked' && <UpdateEvidence story={story} />}
        {!needsDecision && waysBack.whole && record.savedAt !== null && (
          <p className="flex min-h-10.5 items-center justify-between gap-4 pb-2 text-sm text-ink-2">
            {t(`applications:since-${record.coverage?.method ?? 'snapshot'}`, {
              time: formatDateTime(record.savedAt, locale),
            })}
            <Link {...waysBack.whole.link} className="tap link-action">
              {waysBack.whole.label}
            </Link>
          </p>
        )}
      </div>
      {record.log && (
        <FoldedSection label={t('applications:dockerLog')}>
          <InstallLog log={record.log} label={t('applications:dockerLog')} />
        </FoldedSection>
      )}
      <RunDetails run={run} isFolded />
    </>
  )
}
