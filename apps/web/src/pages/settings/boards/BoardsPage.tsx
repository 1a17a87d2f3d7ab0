import type { Board } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi } from '@tanstack/react-router'
import { apiQuery, toApiError } from '../../../api/index.ts'
import { ClusterFrame } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { ButtonLink, cleanText, Icon, PageHead, UntrustedText, Section } from '../../../ui/index.ts'
import { NewBoard } from './BoardForm.tsx'
import { Devices, PairForm } from './Devices.tsx'
import { Preview, useBoardPreview } from './Preview.tsx'
import { TileStatus } from './TileStatus.tsx'
import { useTileSubjects } from './use-subjects.ts'

const route = getRouteApi('/inside/settings/boards')

function SavedBoard({ board }: { board: Board }) {
  const t = useT()
  const { choices } = useTileSubjects()
  const preview = useBoardPreview(board)
  return (
    <Section
      label={<UntrustedText text={board.name} max={60} />}
      small={t('boards:tilesCount', { count: board.tiles.length })}
      heavy
    >
      <div className="grid gap-3">
        <Preview preview={preview} />
        <ul className="empty:hidden">
          {board.tiles
            .filter(({ id }) => preview?.causes[id])
            .map((tile) => (
              <li
                key={tile.id}
                className="grid grid-cols-[8rem_minmax(0,1fr)] gap-x-3 border-t border-line py-2 text-sm"
              >
                <span className="font-medium">
                  <UntrustedText text={tile.name} max={40} />
                </span>
                <TileStatus tile={tile} choices={choices} preview={preview} />
              </li>
            ))}
        </ul>
        <div>
          <ButtonLink {...paths.board(board.id)} icon="pencil">
            {t('boards:detailsOf', { name: cleanText(board.name, 60).plain })}
          </ButtonLink>
        </div>
      </div>
    </Section>
  )
}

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
            {/* Pairing comes first if the page was opened from a tablet's QR code. */}
            {code !== undefined && <PairForm boards={boards} code={code} />}
            {boards.map((board) => (
              <SavedBoard key={board.id} board={board} />
            ))}
            <Devices boards={boards} />
            {code === undefined && <PairForm boards={boards} />}
          </>
        )}
      </ClusterFrame>
    </>
  )
}
