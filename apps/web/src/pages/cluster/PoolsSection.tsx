import { useQuery } from '@tanstack/react-query'
import { pve } from '../../api/index.ts'
import { GuestLinks, PveSection, useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Entries, Entry, Quote, Section, sortRows } from '../../ui/index.ts'

export function PoolsSection() {
  const t = useT()
  const pools = useQuery({ ...pve(useClusterId(), 'pools', {}), staleTime: 60_000 })
  const members = Map.groupBy(useGuests().rows, ({ pool }) => pool)
  return (
    <Section label={t('shell:tab-pools')} small={t('cluster:poolsSmall')}>
      <PveSection query={pools} right={{ privilege: 'Pool.Audit', path: '/pool' }}>
        {(rows) =>
          rows.length === 0 ? (
            <p className="text-sm text-ink-2">{t('cluster:poolsNone')}</p>
          ) : (
            <Entries>
              {sortRows(rows, ({ poolid }) => poolid, false).map(({ poolid, comment }) => (
                <Entry key={poolid}>
                  <p className="wrap-anywhere">
                    <b className="me-2 font-medium">
                      <Quote text={poolid} max={80} />
                    </b>{' '}
                    <span className="text-sm text-ink-3">
                      <Quote text={comment ?? ''} max={200} />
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
      </PveSection>
    </Section>
  )
}
