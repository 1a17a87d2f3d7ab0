import { useQuery } from '@tanstack/react-query'
import { apiQuery, useIsClusterAdmin } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useAfterChanges } from '../inline-run/index.ts'
import { useT } from '../messages/index.ts'
import { confirmRun, useOfferedRunbooks } from '../runs/index.ts'

/** Offers administrators the permission for journals. It is optional, so its absence is not a problem. */
export function JournalOffer() {
  const t = useT()
  const cluster = useClusterId()
  const isAdmin = useIsClusterAdmin(cluster)
  const enabled = useOfferedRunbooks().has('journal-access') && isAdmin
  const { data, refetch } = useQuery({
    ...apiQuery('checkPermissions', { params: { cluster }, query: { of: 'reader' } }),
    enabled,
  })
  useAfterChanges(['permissions'], () => {
    if (enabled) void refetch()
  })
  if (!enabled || !data?.features.some(({ feature, state }) => feature === 'journal' && state !== 'on')) return null
  const label = t('permissions:journalAllow')
  return (
    <p className="my-4 text-sm text-ink-2">
      {t('permissions:journalOffer')}{' '}
      <button
        type="button"
        className="tap link-action"
        onClick={() => confirmRun(cluster, { runbook: 'journal-access', input: {} }, label)}
      >
        {label}
      </button>
    </p>
  )
}
