import type { Board } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useDeferredValue, useState } from 'react'
import { api } from '../../../api/index.ts'
import { BoardFace } from '../../../board/index.ts'
import { useT } from '../../../messages/index.ts'
import { cx, Segmented } from '../../../ui/index.ts'

const screens = { tablet: 'aspect-16/10 max-w-180', upright: 'aspect-10/16 max-w-100', phone: 'aspect-9/19 max-w-72' }
type Screen = keyof typeof screens
const all: readonly Screen[] = ['tablet', 'upright', 'phone']

/** A live preview of the board with its unsaved changes. */
export function Preview({ board, isWhole }: { board: Board; isWhole: boolean }) {
  const t = useT()
  const [screen, setScreen] = useState<Screen>('tablet')
  const { name, locale, notices, tiles } = useDeferredValue(board)
  const typed = {
    name,
    locale,
    notices: notices.filter(({ text }) => text.trim() !== ''),
    // Photos are not sent: they do not affect the tiles' states.
    tiles: tiles.map((tile) => ({ ...tile, photo: null })),
  }
  const photos = Object.fromEntries(tiles.flatMap(({ id, photo }) => (photo === null ? [] : [[id, photo]])))
  const { data } = useQuery({
    queryKey: ['previewBoard', typed],
    queryFn: ({ signal }) => api.previewBoard({ body: typed }, signal),
    enabled: isWhole,
    placeholderData: keepPreviousData,
    refetchInterval: 5_000,
  })
  return (
    <div className="grid gap-3">
      <Segmented
        label={t('boards:preview')}
        value={screen}
        options={all.map((value) => ({ value, label: t(`boards:screen-${value}`) }))}
        onChange={setScreen}
      />
      <div className={cx('@container-[size] w-full rounded-lg border border-line p-4', screens[screen])}>
        {data && <BoardFace board={{ ...data, photos }} staleSince={null} isPreview />}
      </div>
    </div>
  )
}
