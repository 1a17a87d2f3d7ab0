import type { Board, BoardDevice } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, invalidate, apiQuery, useSubmit } from '../../../api/index.ts'
import { FormError, Form } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { type T, useLocale, useT } from '../../../messages/index.ts'
import {
  cleanText,
  type Column,
  DataTable,
  IconButton,
  UntrustedText,
  Section,
  SelectField,
  StatusLabel,
} from '../../../ui/index.ts'
import { PairFields, usePairing } from './PairFields.tsx'

type Given = { t: T; boards: readonly Board[]; when: (at: number) => string; onRemove: (device: string) => void }

const deviceColumns = ({ t, boards, when, onRemove }: Given): readonly Column<BoardDevice>[] => [
  { id: 'name', head: t('boards:device'), cell: ({ name }) => <UntrustedText text={name} max={60} /> },
  {
    id: 'board',
    head: t('boards:board'),
    onPhone: 'below',
    cell: ({ board }) => <UntrustedText text={boards.find(({ id }) => id === board)?.name ?? ''} max={60} />,
  },
  {
    id: 'seen',
    head: t('boards:seen'),
    onPhone: 'below',
    cell: ({ isLocked, lastSeenAt }) =>
      isLocked ? (
        <StatusLabel mark="critical" tone="critical">
          {t('boards:locked')}
        </StatusLabel>
      ) : (
        when(lastSeenAt)
      ),
  },
  {
    id: 'remove',
    head: '',
    onPhone: 'beside',
    align: 'end',
    cell: ({ id, name }) => (
      <IconButton
        icon="x"
        label={t('boards:removeDevice', { name: cleanText(name, 60).plain })}
        onClick={() => onRemove(id)}
      />
    ),
  },
]

/** The paired devices of these boards. */
export function Devices({ boards }: { boards: readonly Board[] }) {
  const { t, locale } = useLocale()
  const { data: all = [] } = useQuery({ ...apiQuery('listBoardDevices'), refetchInterval: 10_000 })
  const data = all.filter(({ board }) => boards.some(({ id }) => id === board))
  const remove = useSubmit(async (device: string) => {
    await api.removeBoardDevice({ params: { device } })
    await invalidate('listBoardDevices')
  })
  return (
    <Section label={t('boards:devices')}>
      {data.length === 0 ? (
        <p className="pt-1.5 text-sm text-ink-2">{t('boards:noDevices')}</p>
      ) : (
        <DataTable
          label={t('boards:devices')}
          columns={deviceColumns({ t, boards, when: (at) => formatDateTime(at, locale), onRemove: remove.run })}
          rows={data}
          keyOf={({ id }) => id}
        />
      )}
      <FormError error={remove.error} />
    </Section>
  )
}

export function PairForm({ boards, code }: { boards: readonly Board[]; code?: string | undefined }) {
  const t = useT()
  const pairing = usePairing(code)
  const [board, setBoard] = useState(boards[0]?.id ?? '')
  const submit = useSubmit(() => pairing.pair(board))
  return (
    <Section label={t('boards:pair')}>
      <Form submit={submit} action={t('boards:approve')} variant="plain" width="wide">
        <PairFields pairing={pairing} required />
        {boards.length > 1 && (
          <SelectField label={t('boards:board')} value={board} onChange={(event) => setBoard(event.target.value)}>
            {boards.map((candidate) => (
              <option key={candidate.id} value={candidate.id}>
                {cleanText(candidate.name, 60).plain}
              </option>
            ))}
          </SelectField>
        )}
      </Form>
    </Section>
  )
}
