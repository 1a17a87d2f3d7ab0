import type { ClusterStatus, SectionStatus } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { Notice, UntrustedText } from '../../ui/index.ts'
import { missingQuorumReadings } from './quorum-analysis.ts'

/** Reasons why the votes may be misleading: missing data, an old cache, or expected votes that were changed by hand. */
export function QuorumNotes({ clusterStatus }: { clusterStatus: ClusterStatus }) {
  const t = useT()
  const { quorum } = clusterStatus
  // The majority according to the configuration. `needed` is already the lowered number.
  const configured = quorum.expected === null ? '?' : Math.floor(quorum.expected / 2) + 1
  const params = { present: quorum.present ?? '?', total: quorum.expected ?? '?', needed: configured }
  const unread = missingQuorumReadings(clusterStatus)
  if (!quorum.expectedLowered && !quorum.statusIsStale && unread.length === 0) return null
  return (
    <div className="grid gap-3 border-t border-line py-4">
      {quorum.expectedLowered && (
        <Notice tone="warn">
          <b>{t('quorum:loweredTitle')}</b> {t('quorum:lowered', params)}
        </Notice>
      )}
      {quorum.statusIsStale && (
        <Notice>
          <b>{t('quorum:staleTitle')}</b> {t('quorum:stale')}
        </Notice>
      )}
      {unread.map(({ name, error }) => (
        <Notice key={name}>
          {t(`quorum:unread-${name}`)} <Why error={error} />
        </Notice>
      ))}
    </div>
  )
}

function Why({ error }: { error: SectionStatus['error'] }) {
  const t = useT()
  // Only users who may see the whole cluster get PVE's error message.
  if (error === null || error.message === '') return null
  return (
    <span className="text-ink-2">
      {t('quorum:unreadWhy')} <UntrustedText text={error.message} max={200} />
    </span>
  )
}
