import type { ClusterStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { sectionOf, clusterAuditPermission, useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Forbidden } from '../../ui/index.ts'
import { LinksSection } from './LinksSection.tsx'
import { MembersSection } from './MembersSection.tsx'
import { MixedVersions } from './MixedVersions.tsx'
import { QdeviceSection } from './QdeviceSection.tsx'
import { QuorumLossEffects } from './QuorumLossEffects.tsx'
import { QuorumNotes } from './QuorumNotes.tsx'
import { StepsSection } from './StepsSection.tsx'
import { ViewsSection } from './ViewsSection.tsx'
import { VotersSection } from './VotersSection.tsx'

export function QuorumTab({ clusterStatus }: { clusterStatus: ClusterStatus }) {
  const { quorum } = clusterStatus
  const guests = useGuests()
  if (quorum.state === 'single-node')
    return (
      <>
        <MembersSection quorum={quorum} />
        <MixedVersions />
      </>
    )
  if (quorum.state === 'unknown' || quorum.unknown === 'no-right') return <NotKnown clusterStatus={clusterStatus} />
  const isCut = quorum.state === 'lost' || quorum.state === 'split'
  return (
    <>
      {isCut && !guests.isLoading && (
        <QuorumLossEffects split={quorum.state === 'split'} isBlind={guests.rows.length === 0} />
      )}
      <StepsSection quorum={quorum} />
      <QuorumNotes clusterStatus={clusterStatus} />
      <VotersSection quorum={quorum} />
      <MembersSection quorum={quorum} />
      <ViewsSection quorum={quorum} />
      <QdeviceSection quorum={quorum} isRead={(sectionOf(clusterStatus, 'qdevice')?.readAt ?? null) !== null} />
      <LinksSection />
      <MixedVersions />
    </>
  )
}

function NotKnown({ clusterStatus: { quorum } }: { clusterStatus: ClusterStatus }) {
  const t = useT()
  const cluster = useClusterId()
  // Either the API token or the user lacks the permission. The page of the permission check shows which.
  if (quorum.unknown === 'no-right')
    return (
      <Forbidden>
        {t('guest:right', clusterAuditPermission)}{' '}
        <Link className="link" {...paths.permissions(cluster)}>
          {t('overview:to-permissions')}
        </Link>
      </Forbidden>
    )
  return (
    <>
      <ViewsSection quorum={quorum} />
      <LinksSection />
    </>
  )
}
