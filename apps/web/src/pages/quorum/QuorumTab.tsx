import type { ClusterStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { sectionOf, clusterAuditPermission, useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Forbidden, Loading, WithRunStrings } from '../../ui/index.ts'
import { QuorumRepair } from '../quorum-repair/index.ts'
import { LinksSection } from './LinksSection.tsx'
import { MembersSection } from './MembersSection.tsx'
import { MixedVersions } from './MixedVersions.tsx'
import { QdeviceSection } from './QdeviceSection.tsx'
import { offlineNodesOf } from './quorum-analysis.ts'
import { QuorumLossEffects } from './QuorumLossEffects.tsx'
import { QuorumNotes } from './QuorumNotes.tsx'
import { StepsSection } from './StepsSection.tsx'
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
  const offline = offlineNodesOf(quorum)
  return (
    <>
      {offline.length > 0 ? (
        <WithRunStrings fallback={<Loading rows={8} />}>
          <QuorumRepair quorum={quorum} offline={offline} />
        </WithRunStrings>
      ) : (
        <StepsSection quorum={quorum} />
      )}
      {isCut && !guests.isLoading && (
        <QuorumLossEffects split={quorum.state === 'split'} isBlind={guests.rows.length === 0} />
      )}
      <QuorumNotes clusterStatus={clusterStatus} />
      {(offline.length === 0 || !isCut) && <VotersSection quorum={quorum} />}
      <MembersSection quorum={quorum} />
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
      <VotersSection quorum={quorum} />
      <LinksSection />
    </>
  )
}
