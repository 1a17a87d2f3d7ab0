import { useQuery } from '@tanstack/react-query'
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router'
import { api, invalidate, apiQuery } from '../../../api/index.ts'
import { QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { cleanText, Crumbs, PageHead, Section } from '../../../ui/index.ts'
import { ConfirmDialog } from '../ConfirmDialog.tsx'
import { BoardForm, NewBoard } from './BoardForm.tsx'
import { BoardTokenSection } from './BoardTokenSection.tsx'
import { Devices, PairForm } from './Devices.tsx'
import { Embeds } from './Embeds.tsx'

const route = getRouteApi('/inside/settings/boards/$board')

/** A board or a new one: its form, with a preview. */
export function BoardPage() {
  const t = useT()
  const navigate = useNavigate()
  const { board: id } = route.useParams()
  const query = useQuery(apiQuery('listBoards'))
  const board = query.data?.find((other) => other.id === id)
  const isThere = id === 'new' || board !== undefined
  const name = board && cleanText(board.name, 60).plain
  return (
    <>
      <Crumbs label={t('boards:title')}>
        <Link {...paths.boards()}>{t('boards:title')}</Link>
      </Crumbs>
      <PageHead title={name ?? t(isThere ? 'boards:newTitle' : 'boards:gone')} />
      <QueryBoundary query={query} rows={6} keepsContent>
        {() => id === 'new' && <NewBoard />}
      </QueryBoundary>
      {board && name !== undefined && (
        <>
          <BoardForm key={id} saved={board} />
          <Devices boards={[board]} />
          <PairForm key={`pair ${id}`} boards={[board]} />
          {board.tiles.some(({ actions }) => actions.length > 0) && <BoardTokenSection board={board} />}
          <Embeds board={board} />
          <Section label={t('boards:remove')}>
            <ConfirmDialog
              label={t('boards:remove')}
              title={t('boards:removeAsk', { name })}
              lead={t('boards:removeLead')}
              act={async () => {
                await api.removeBoard({ params: { board: id } })
                await navigate(paths.boards())
                await invalidate('listBoards', 'listBoardDevices')
              }}
            />
          </Section>
        </>
      )}
    </>
  )
}
