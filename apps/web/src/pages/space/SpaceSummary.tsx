import type { SpaceReport } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery, toApiError } from '../../api/index.ts'
import { ErrorNotice, formatNameList, useClusterId } from '../../cluster/index.ts'
import { formatPercent } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Loading, Section, WithRunStrings } from '../../ui/index.ts'
import { leadOf } from './lead.ts'
import { Proposals, type SpacePlace } from './Proposals.tsx'
import { SizeList } from './SizeList.tsx'
import { SpaceBar } from './SpaceBar.tsx'

type Props = {
  place: SpacePlace
  /** Follows the notes below the bar. */
  hint?: ReactNode
  /** The rest of the page, which would jump if it were shown before the report. */
  children?: ReactNode
}

/** What fills a storage or a node's root disk, and how to free up space there. */
export function SpaceSummary({ place, hint, children }: Props) {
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
        {error ? (
          <ErrorNotice error={toApiError(error)} onAgain={() => void refetch()} />
        ) : (
          <Loading rows={6} what={t('storage:reading')} />
        )}
      </Section>
      {error && children}
    </>
  )
  if (!report) return waiting
  const percent = yesterdayOf(report)
  return (
    <WithRunStrings fallback={waiting}>
      <Section label={label} small={percent && t('space:yesterday', { percent })}>
        <Lead report={report} />
        <SpaceBar report={report} />
        <Notes report={report} hint={hint} />
      </Section>
      <div className="grid gap-x-12 lg:grid-cols-[minmax(0,1fr)_minmax(0,20rem)]">
        <Proposals place={place} report={report} />
        <div className="min-w-0">
          <SizeList
            label={t('space:growth')}
            lines={report.growth}
            empty={t(report.usedYesterday === null ? 'space:noHistory' : 'space:noGrowth')}
            isChange
          />
          {report.largest.length > 0 && <SizeList label={t('space:largest')} lines={report.largest} />}
        </div>
      </div>
      {children}
    </WithRunStrings>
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
  return (
    <ul className="grid gap-0.5 pt-3 text-sm wrap-anywhere text-ink-2 empty:hidden">
      {runningGuests.length > 0 && <li>{t('space:affects', { names: formatNameList(t, runningGuests) })}</li>}
      {notes.map((note) => (
        <li key={note.key}>{translateRunMessage(t, note)}</li>
      ))}
      {hint && <li>{hint}</li>}
    </ul>
  )
}
