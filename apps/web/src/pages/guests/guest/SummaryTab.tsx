import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Suspense } from 'react'
import { apiQuery, useSeesOnlyOwnGuests } from '../../../api/index.ts'
import { isOnUnreachableNode, useClusterId, useGuestApplications } from '../../../cluster/index.ts'
import { NotesSection } from '../../../notes/index.ts'
import { AfterFirstPaint, Loading, type PageTab, TabRows } from '../../../ui/index.ts'
import { LazyApplicationsSection } from '../../applications/index.ts'
import { TemplateSection } from '../../templates/index.ts'
import { BackupStrip } from './BackupStrip.tsx'
import { FileSystems } from './FileSystems.tsx'
import { GuestProblems } from './GuestProblems.tsx'
import { LatestSection } from './LatestSection.tsx'
import { MainSettings } from './MainSettings.tsx'
import { NodeUnreachableNotice } from './NodeUnreachableNotice.tsx'
import { UsageSection } from './UsageSection.tsx'
import { useGuestConfig } from './use-guest.ts'

type Props = { guest: GuestRow; tabs: readonly PageTab[] }

export function SummaryTab({ guest, tabs }: Props) {
  const hasOwnGuests = useSeesOnlyOwnGuests(useClusterId())
  const applications = useGuestApplications(guest)
  const loading = <Loading rows={6} />
  return (
    <>
      {!hasOwnGuests && <GuestProblems guest={guest} />}
      {/* Applications come first, and would push down what has appeared before them. */}
      <Suspense fallback={loading}>{applications.isLoading ? loading : <Columns guest={guest} tabs={tabs} />}</Suspense>
    </>
  )
}

function Columns({ guest, tabs }: Props) {
  return (
    <div className="grid grid-cols-1 gap-x-12 sm:pt-2.5 lg:grid-cols-[minmax(0,1fr)_20.625rem] lg:grid-rows-[auto_1fr]">
      <div>
        <LazyApplicationsSection guest={guest} />
        {guest.template ? (
          <TemplateSection guest={guest} />
        ) : isOnUnreachableNode(guest) ? (
          <NodeUnreachableNotice guest={guest} />
        ) : (
          <UsageSection guest={guest} />
        )}
        <TabRows tabs={tabs} />
      </div>
      <AfterFirstPaint>
        <SideColumn guest={guest} /> <LatestSection guest={guest} />
      </AfterFirstPaint>
    </div>
  )
}

function SideColumn({ guest }: { guest: GuestRow }) {
  const cluster = useClusterId()
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const config = useGuestConfig(guest)
  const past = useQuery({
    ...apiQuery('readHistory', { params: { cluster, kind: 'guest' }, query: { id: guest.id, days: 30 } }),
    enabled: !hasOwnGuests && !guest.template,
  })
  return (
    <div className="lg:row-span-2">
      {!hasOwnGuests && <MainSettings guest={guest} />}
      {/* They appear together, because the number of file systems decides where the others are. */}
      {!past.isLoading && (
        <>
          <FileSystems guest={guest} past={past.data ?? null} />
          <BackupStrip guest={guest} />
          {config.data && (
            <NotesSection
              of={{ runbook: 'guest-notes', vmid: guest.vmid }}
              notes={config.data.data['description'] ?? ''}
              onChanged={() => void config.refetch()}
              bare
            />
          )}
        </>
      )}
    </div>
  )
}
