import type { GuestRow } from '@steward/contracts'
import type { PendingRow } from '@steward/pve-format'
import { useMemo } from 'react'
import { type T, useT } from '../../../messages/index.ts'
import { type Column, DataTable, UntrustedText } from '../../../ui/index.ts'
import { GroupFrame } from './SettingGroup.tsx'
import { usePendingChanges } from './use-guest.ts'

/**
 * The changes that wait for the next stop and start. Renders nothing if there are none, or the user may not see them.
 */
export function PendingSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const waiting = usePendingChanges(guest)
  const columns = useMemo(() => toColumns(t), [t])
  if (waiting.length === 0) return null
  return (
    <GroupFrame label={t('guest:pending')}>
      <p className="text-sm text-ink-2 py-2.5">{t('guest:pendingWhy')}</p>
      <DataTable label={t('guest:pending')} columns={columns} rows={waiting} keyOf={({ key }) => key} />
    </GroupFrame>
  )
}

function toColumns(t: T): Column<PendingRow>[] {
  return [
    {
      id: 'key',
      head: t('guest:pendingKey'),
      width: '9rem',
      cell: ({ key }) => <UntrustedText text={key} max={40} mono />,
    },
    {
      id: 'now',
      head: t('guest:pendingNow'),
      onPhone: 'never',
      cell: ({ value }) => (value === undefined ? '–' : <UntrustedText text={String(value)} max={200} mono />),
    },
    {
      id: 'then',
      head: t('guest:pendingThen'),
      onPhone: 'below',
      cell: ({ value, pending }) => (
        <>
          <span className="sm:hidden text-ink-3">{String(value ?? '–')} → </span>
          {pending === undefined ? t('guest:pendingRemoved') : <UntrustedText text={String(pending)} max={200} mono />}
        </>
      ),
    },
  ]
}
