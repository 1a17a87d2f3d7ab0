import type { Board } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi, Link } from '@tanstack/react-router'
import { apiQuery, toApiError } from '../../../api/index.ts'
import { ClusterFrame } from '../../../cluster/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { ButtonLink, type Column, DataTable, Icon, PageHead, UntrustedText, Section } from '../../../ui/index.ts'
import { NewBoard } from './BoardForm.tsx'
import { Devices, PairForm } from './Devices.tsx'

const route = getRouteApi('/inside/settings/boards')

const boardColumns = (t: T): readonly Column<Board>[] => [
  {
    id: 'name',
    head: t('boards:name'),
    cell: ({ id, name }) => (
      <Link {...paths.board(id)}>
        <UntrustedText text={name} max={60} />
      </Link>
    ),
  },
  {
    id: 'tiles',
    head: t('boards:tiles'),
    onPhone: 'beside',
    cell: ({ tiles }) => t('boards:tilesCount', { count: tiles.length }),
  },
]

export function BoardsPage() {
  const t = useT()
  const query = useQuery(apiQuery('listBoards'))
  const { code } = route.useSearch()
  const boards = query.data ?? []
  const source = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  return (
    <>
      <PageHead
        title={t('boards:title')}
        lead={t('boards:lead')}
        aside={
          boards.length > 0 && (
            <ButtonLink {...paths.board('new')} variant="primary">
              <Icon name="plus" size={14} />
              {t('boards:add')}
            </ButtonLink>
          )
        }
      />
      <ClusterFrame source={source}>
        {boards.length === 0 ? (
          <NewBoard />
        ) : (
          <>
            <Section label={t('boards:boards')} heavy>
              <DataTable label={t('boards:boards')} columns={boardColumns(t)} rows={boards} keyOf={({ id }) => id} />
            </Section>
            <Devices boards={boards} />
            <PairForm boards={boards} code={code} />
          </>
        )}
      </ClusterFrame>
    </>
  )
}
