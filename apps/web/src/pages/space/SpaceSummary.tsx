import { forecastUsage, type SpaceReport } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { apiQuery, useSession } from '../../api/index.ts'
import { formatNameList, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatPercent, formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { FoldedSection, Section, WithRunStrings } from '../../ui/index.ts'
import { leadOf } from './lead.ts'
import { Proposals, type SpacePlace } from './Proposals.tsx'
import { SizeList } from './SizeList.tsx'
import { SpaceBar } from './SpaceBar.tsx'

type Props = {
  place: SpacePlace
  /** Nothing calls for more space, so the ways to get it are folded. */
  isHealthy?: boolean
  /** Follows the notes below the bar. */
  hint?: ReactNode
  /** The rest of the page, which would jump if it were shown before the report. */
  children?: ReactNode
}

/** What fills a storage or a node's root disk, and how to free up space there. */
export function SpaceSummary({ place, isHealthy = false, hint, children }: Props) {
  const t = useT()
  const { node, ...query } = place
  // Listing a storage keeps its node busy, so it is read once for each visit.
  const {
    data: report,
    error,
    refetch,
  } = useQuery({
    ...apiQuery('readSpace', { params: { cluster: useClusterId(), node }, query }),
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  })
  const label = t(place.storage === undefined ? 'space:rootTitle' : 'space:title')
  const waiting = (
    <>
      <Section label={label}>
        <QueryBoundary query={{ data: undefined, error, refetch }} rows={6} what={t('storage:reading')} />
      </Section>
      {error && children}
    </>
  )
  if (!report) return waiting
  const percent = yesterdayOf(report)
  const isFolded = isHealthy && (report.nextBackup?.bytes ?? 0) <= report.free
  return (
    <WithRunStrings fallback={waiting}>
      <Section label={label} small={percent && t('space:yesterday', { percent })}>
        <Lead report={report} />
        <SpaceBar report={report} />
        <Notes report={isFolded ? { ...report, runningGuests: [] } : report} hint={hint} />
      </Section>
      {isFolded ? <FoldedDetails place={place} report={report} /> : <Details place={place} report={report} />}
      {children}
    </WithRunStrings>
  )
}

type DetailProps = { place: SpacePlace; report: SpaceReport }

function Details({ place, report }: DetailProps) {
  const t = useT()
  return (
    <div className="grid gap-x-12 lg:grid-cols-[minmax(0,1fr)_minmax(0,20rem)]">
      <Section label={t('space:proposals')} bare>
        <Proposals place={place} report={report} />
      </Section>
      <div className="min-w-0">
        <Section label={t('space:growth')} bare>
          <SizeList
            lines={report.growth}
            empty={t(report.usedYesterday === null ? 'space:noHistory' : 'space:noGrowth')}
            isChange
          />
        </Section>
        {report.largest.length > 0 && (
          <Section label={t('space:largest')} bare>
            <SizeList lines={report.largest} />
          </Section>
        )}
      </div>
    </div>
  )
}

function FoldedDetails({ place, report }: DetailProps) {
  const t = useT()
  const { growth, largest, proposals, used, usedYesterday } = report
  const grown = used - (usedYesterday ?? used)
  const { gain } = forecastUsage(report, proposals)
  return (
    <div className="pb-4">
      {growth.length > 0 && (
        <FoldedSection label={t('space:growth')} small={grown > 0 && formatSize(grown)}>
          <SizeList lines={growth} isChange />
        </FoldedSection>
      )}
      {largest.length > 0 && (
        <FoldedSection label={t('space:largest')}>
          <SizeList lines={largest} />
        </FoldedSection>
      )}
      {proposals.length > 0 && (
        <FoldedSection label={t('space:proposals')} small={gain > 0 && t('space:upTo', { size: formatSize(gain) })}>
          <Proposals place={place} report={report} />
        </FoldedSection>
      )}
    </div>
  )
}

const yesterdayOf = ({ used, free, usedYesterday }: SpaceReport): string | null =>
  usedYesterday === null ? null : formatPercent(Math.min(1, usedYesterday / (used + free)))

/** A component of its own, so that it is translated after the strings of runs have loaded. */
function Lead({ report }: { report: SpaceReport }) {
  const t = useT()
  return <p className="pb-3 text-lg wrap-anywhere">{leadOf(t, report)}</p>
}

function Notes({ report: { notes, runningGuests }, hint }: { report: SpaceReport; hint: ReactNode }) {
  const t = useT()
  const cluster = useClusterId()
  const isRoot = useSession()?.session?.user === 'root@pam'
  return (
    <ul className="grid gap-0.5 pt-3 text-sm wrap-anywhere text-ink-2 empty:hidden">
      {runningGuests.length > 0 && <li>{t('space:affects', { names: formatNameList(t, runningGuests) })}</li>}
      {notes.map((note) => (
        <li key={note.key}>
          {translateRunMessage(t, note)}{' '}
          {note.key === 'space.note-unmeasured' && isRoot && (
            <Link {...paths.nodeShell(cluster)} className="link">
              {t('guestUpdates:sshLink')}
            </Link>
          )}
        </li>
      ))}
      {hint && <li>{hint}</li>}
    </ul>
  )
}
