import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { GuestLinks, PveQueryBoundary, useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Entries, Entry, UntrustedText, Section, sortRows } from '../../ui/index.ts'

export function PoolsSection() {
  const t = useT()
  const pools = useQuery({ ...pveQuery(useClusterId(), 'pools', {}), staleTime: 60_000 })
  const members = Map.groupBy(useGuests().rows, ({ pool }) => pool)
  return (
    <Section label={t('shell:tab-pools')} small={t('cluster:poolsSmall')}>
      <PveQueryBoundary query={pools} right={{ privilege: 'Pool.Audit', path: '/pool' }}>
        {(rows) =>
          rows.length === 0 ? (
            <p className="text-sm text-ink-2">{t('cluster:poolsNone')}</p>
          ) : (
            <Entries>
              {sortRows(rows, ({ poolid }) => poolid, false).map(({ poolid, comment }) => (
                <Entry key={poolid}>
                  <p className="wrap-anywhere">
                    <b className="me-2 font-medium">
                      <UntrustedText text={poolid} max={80} />
                    </b>{' '}
                    <span className="text-sm text-ink-3">
                      <UntrustedText text={comment ?? ''} max={200} />
                    </span>
                  </p>
                  {members.has(poolid) ? (
                    <GuestLinks guests={members.get(poolid) ?? []} />
                  ) : (
                    <p className="text-sm text-ink-3">{t('cluster:noGuests')}</p>
                  )}
                </Entry>
              ))}
            </Entries>
          )
        }
      </PveQueryBoundary>
    </Section>
  )
}
