import { pveNotificationsPath, type PveSource } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { absoluteUrlOf, apiQuery, usePublicUrl } from '../../../api/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { ButtonLink, type Column, DataTable, UntrustedText, Section } from '../../../ui/index.ts'

type Props = { nameOf: (cluster: string) => string; when: (at: number) => string }

/** PVE's own notifications, which a run sets up for each cluster. */
export function PveSection({ nameOf, when }: Props) {
  const t = useT()
  const address = usePublicUrl() ?? absoluteUrlOf('')
  const sources = useQuery({ ...apiQuery('listPveSources'), refetchInterval: 10_000 })
  if (!sources.data || sources.data.length === 0) return null
  return (
    <Section label={t('notifications:pve')}>
      <p className="pb-2.5 text-sm text-ink-2">{t('notifications:pveWhy')}</p>
      <DataTable
        label={t('notifications:pve')}
        columns={columns(t, { nameOf, when, address })}
        rows={sources.data}
        keyOf={({ cluster }) => cluster}
      />
    </Section>
  )
}

const columns = (t: T, { nameOf, when, address }: Props & { address: string }): readonly Column<PveSource>[] => [
  {
    id: 'cluster',
    head: t('notifications:cluster'),
    cell: ({ cluster }) => <UntrustedText text={nameOf(cluster)} max={60} />,
  },
  {
    id: 'last',
    head: t('notifications:lastPve'),
    onPhone: 'below',
    cell: ({ messages: [last] }) =>
      last ? (
        <>
          <UntrustedText text={last.title} max={200} />
          <p className="text-sm font-normal text-ink-2">{when(last.at)}</p>
        </>
      ) : (
        t('notifications:nonePve')
      ),
  },
  {
    id: 'set-up',
    head: t('notifications:setUpPve'),
    onPhone: 'below',
    cell: ({ cluster }) => (
      <ButtonLink
        size="small"
        {...paths.askRun(cluster, {
          runbook: 'pve-notifications',
          given: { url: `${address}${pveNotificationsPath(cluster)}` },
        })}
      >
        {t('notifications:setUpPve')}
      </ButtonLink>
    ),
  },
]
