import type { GuestUpdateResult } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { localeOf, type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, Loading, Section, WithRunStrings } from '../../ui/index.ts'
import type { GuestLine } from './groups.ts'
import { GuestName } from './GuestName.tsx'
import { ResultLabel } from './ResultLabel.tsx'
import type { GuestUpdateList } from './use-guest-updates.ts'

const countColumns = (t: T, cluster: string): Column<GuestLine>[] => [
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
]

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
        columns={countColumns(t, cluster)}
      />
    </Section>
  )
}

const resultColumns = (t: T, cluster: string): Column<{ line: GuestLine; last: GuestUpdateResult }>[] => [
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
    cell: ({ last }) => formatDateTime(last.at, localeOf(t)),
  },
  {
    id: 'result',
    head: t('guestUpdates:result'),
    onPhone: 'below',
    cell: ({ last }) => <ResultLabel result={last} />,
  },
]

export function LastGuestUpdates({ list: { lines } }: { list: GuestUpdateList }) {
  const t = useT()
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
          columns={resultColumns(t, cluster)}
        />
      </WithRunStrings>
    </Section>
  )
}
