import type { GuestUpdateResult } from '@steward/contracts'
import type { ReactNode } from 'react'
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

type ResultRow = { key: string; name: ReactNode; last: GuestUpdateResult }

const resultColumns = (t: T, head: string): Column<ResultRow>[] => [
  { id: 'name', head, width: '13rem', cell: ({ name }) => name },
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
  const rows = lines.flatMap((line) =>
    line.last ? [{ key: line.guest.id, name: <GuestName line={line} cluster={cluster} />, last: line.last }] : [],
  )
  return <LastUpdates label={t('guestUpdates:lastUpdates')} head={t('guestUpdates:guest')} rows={rows} />
}

/** The newest first. `head` is that of the names' column. */
export function LastUpdates({ label, head, rows }: { label: string; head: string; rows: readonly ResultRow[] }) {
  const t = useT()
  if (rows.length === 0) return null
  return (
    <Section label={label}>
      <WithRunStrings fallback={<Loading rows={3} />}>
        <DataTable
          label={label}
          rows={rows.toSorted((a, b) => b.last.at - a.last.at)}
          keyOf={({ key }) => key}
          columns={resultColumns(t, head)}
        />
      </WithRunStrings>
    </Section>
  )
}
