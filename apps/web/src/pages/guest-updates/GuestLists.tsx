import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { DataTable, Loading, Section, WithRunStrings } from '../../ui/index.ts'
import { GuestName } from './guest-columns.tsx'
import { ResultLabel } from './ResultLabel.tsx'
import type { GuestUpdateList } from './use-guest-updates.ts'

/** Below the nodes' packages: the way to those of each guest. */
export function GuestPackageLinks({ list: { waiting } }: { list: GuestUpdateList }) {
  const t = useT()
  const cluster = useClusterId()
  if (waiting.length === 0) return null
  return (
    <Section label={t('guestUpdates:guests')} small={t('guestUpdates:packagesInGuests')}>
      <DataTable
        label={t('guestUpdates:guests')}
        rows={waiting}
        keyOf={({ guest }) => guest.id}
        columns={[
          {
            id: 'name',
            head: t('guestUpdates:guest'),
            width: '13rem',
            cell: (line) => <GuestName line={line} cluster={cluster} />,
          },
          {
            id: 'count',
            head: t('updates:packages'),
            onPhone: 'beside',
            cell: ({ count }) => count && t('updates:count', { count: count.packages }),
          },
        ]}
      />
    </Section>
  )
}

export function LastGuestUpdates({ list: { lines } }: { list: GuestUpdateList }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const rows = lines
    .flatMap((line) => (line.last ? { line, last: line.last } : []))
    .toSorted((a, b) => b.last.at - a.last.at)
  if (rows.length === 0) return null
  return (
    <Section label={t('guestUpdates:lastUpdates')}>
      <WithRunStrings fallback={<Loading rows={3} />}>
        <DataTable
          label={t('guestUpdates:lastUpdates')}
          rows={rows}
          keyOf={({ line }) => line.guest.id}
          columns={[
            {
              id: 'name',
              head: t('guestUpdates:guest'),
              width: '13rem',
              cell: ({ line }) => <GuestName line={line} cluster={cluster} />,
            },
            {
              id: 'at',
              head: t('guestUpdates:time'),
              width: '10rem',
              onPhone: 'beside',
              cell: ({ last }) => formatDateTime(last.at, locale),
            },
            {
              id: 'result',
              head: t('guestUpdates:result'),
              onPhone: 'below',
              cell: ({ last }) => <ResultLabel result={last} />,
            },
          ]}
        />
      </WithRunStrings>
    </Section>
  )
}
