import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { JournalOffer } from '../../repairs/index.ts'
import { Button, PageHead, Section, Segmented } from '../../ui/index.ts'
import { PermissionReport } from '../setup/index.ts'

export function PermissionsPage() {
  const t = useT()
  const cluster = useClusterId()
  // Only administrators see the reading account's permissions; every user may see their own.
  const admin = useIsClusterAdmin(cluster)
  const [of, setOf] = useState<'reader' | 'me'>(admin ? 'reader' : 'me')
  const whose = admin ? (['reader', 'me'] as const) : (['me'] as const)
  const check = useQuery(apiQuery('checkPermissions', { params: { cluster }, query: { of } }))
  return (
    <>
      <PageHead title={t('permissions:title')} lead={t('permissions:lead')} />
      <Section label={t('permissions:whose')} heavy>
        <div className="flex flex-wrap items-center gap-2">
          <Segmented
            label={t('permissions:whose')}
            value={of}
            onChange={setOf}
            options={whose.map((value) => ({ value, label: t(`permissions:${value}`) }))}
          />
          <Button icon="restart" busy={check.isFetching} onClick={() => void check.refetch()}>
            {t('permissions:again')}
          </Button>
          {check.data && (
            <span className="text-sm text-ink-3">
              {t('permissions:checked', {
                time: formatClock(check.data.checkedAt, true),
                identity: check.data.identity,
              })}
            </span>
          )}
        </div>
        {of === 'reader' && <JournalOffer />}
      </Section>
      <Section label={t('setup:checkTitle')}>
        <QueryBoundary query={check} rows={6}>
          {(data) => <PermissionReport check={data} />}
        </QueryBoundary>
      </Section>
    </>
  )
}
