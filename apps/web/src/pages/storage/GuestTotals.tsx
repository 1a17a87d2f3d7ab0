import type { StorageVolume } from '@steward/pve-format'
import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { type GuestNames, useClusterId } from '../../cluster/index.ts'
import { sizeQuantity } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, type Column, DataTable, QuantityText, UntrustedText, Section } from '../../ui/index.ts'
import { useGuestNames } from '../activity/index.ts'
import { type GuestTotal, usageByGuest } from './content.ts'

const maxShown = 10

/** The space that each guest uses on this storage. */
export function GuestTotals({ volumes }: { volumes: readonly StorageVolume[] }) {
  const t = useT()
  const cluster = useClusterId()
  const names = useGuestNames()
  const [opened, setOpened] = useState(false)
  const totals = useMemo(() => usageByGuest(volumes), [volumes])
  const columns = useMemo(() => toColumns(t, cluster, names), [t, cluster, names])
  if (totals.length === 0) return null
  return (
    <Section label={t('storage:totals')} small={t('storage:totalsSmall')}>
      <DataTable
        label={t('storage:totals')}
        dense
        columns={columns}
        rows={opened ? totals : totals.slice(0, maxShown)}
        keyOf={({ id }) => id}
      />
      {!opened && totals.length > maxShown && (
        <p className="pt-2.5">
          <Button size="small" onClick={() => setOpened(true)}>
            {t('storage:totalsMore', { count: totals.length })}
          </Button>
        </p>
      )}
    </Section>
  )
}

const size = (bytes: number) =>
  bytes === 0 ? <span className="text-ink-3">–</span> : <QuantityText quantity={sizeQuantity(bytes)} />

const toColumns = (t: T, cluster: string, names: GuestNames): Column<GuestTotal>[] => [
  {
    id: 'guest',
    head: t('storage:guest'),
    width: '20rem',
    cell: ({ id }) => {
      const name = names.now.get(id)
      // A VMID without a guest has no page to link to.
      if (name === undefined) return <span className="text-ink-2">{id}</span>
      return (
        <Link {...paths.guest(cluster, id)} preload={false}>
          <UntrustedText text={name ?? id} max={48} />{' '}
          <span className="text-ink-3 text-xs font-normal">{name !== null && id}</span>
        </Link>
      )
    },
  },
  {
    id: 'disks',
    head: t('storage:totalDisks'),
    onPhone: 'never',
    align: 'end',
    sortBy: ({ disks }) => disks,
    cell: ({ disks }) => size(disks),
  },
  {
    id: 'backups',
    head: t('storage:totalBackups'),
    onPhone: 'never',
    align: 'end',
    sortBy: ({ backups }) => backups,
    cell: ({ backups }) => size(backups),
  },
  {
    id: 'all',
    head: t('total'),
    onPhone: 'beside',
    align: 'end',
    sortBy: ({ disks, backups }) => disks + backups,
    cell: ({ disks, backups }) => size(disks + backups),
  },
]
