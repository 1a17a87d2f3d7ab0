import type { Board, BoardPreview } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useDeferredValue, useState } from 'react'
import { api } from '../../../api/index.ts'
import { BoardFace } from '../../../board/index.ts'
import { useT } from '../../../messages/index.ts'
import { Segmented } from '../../../ui/index.ts'
import { toTileInput } from './tile-input.ts'

const screens = {
  tablet: { width: 1024, height: 640 },
  upright: { width: 640, height: 1024 },
  phone: { width: 390, height: 780 },
}
type Screen = keyof typeof screens
const all: readonly Screen[] = ['tablet', 'upright', 'phone']
const maxScale = 0.62

/** The live state of a board with its unsaved changes. Incomplete tiles are left out. */
export function useBoardPreview(board: Board): BoardPreview | undefined {
  const { locale, notices, tiles } = useDeferredValue(board)
  const body = {
    // A board does not show its name, and photos do not affect the tiles' states.
    name: 'preview',
    locale,
    notices: notices.filter(({ text }) => text.trim() !== ''),
    tiles: tiles
      .filter(({ name, watches }) => name.trim() && watches.length > 0)
      .map((tile) => ({ ...toTileInput(tile), photo: null })),
  }
  const photos = Object.fromEntries(tiles.flatMap(({ id, photo }) => (photo === null ? [] : [[id, photo]])))
  const { data, isError } = useQuery({
    queryKey: ['previewBoard', body],
    queryFn: ({ signal }) => api.previewBoard({ body }, signal),
    placeholderData: keepPreviousData,
    refetchInterval: 5_000,
  })
  if (!data || !isError) return data && { ...data, photos }
  return { ...data, photos, causes: {}, tiles: data.tiles.map((tile) => ({ ...tile, state: 'unknown' })) }
}

/** Shrinks the screen inside a frame to the frame's width. */
function scaleToFit(frame: HTMLDivElement) {
  const observer = new ResizeObserver(() => frame.style.setProperty('--frame-width', String(frame.clientWidth)))
  observer.observe(frame)
  return () => observer.disconnect()
}

/** The board as a device would lay it out, scaled down. */
export function Preview({ preview }: { preview: BoardPreview | undefined }) {
  const t = useT()
  const [screen, setScreen] = useState<Screen>('tablet')
  const { width, height } = screens[screen]
  return (
    <div className="grid gap-3 pt-1.5">
      <div
        ref={scaleToFit}
        className="relative w-full overflow-clip rounded-lg border border-line-2"
        style={{ maxWidth: width * maxScale, aspectRatio: width / height }}
      >
        <div
          className="absolute origin-top-left p-5"
          style={{ width, height, scale: `calc(var(--frame-width) / ${width})` }}
        >
          {preview && <BoardFace board={preview} staleSince={null} isPreview />}
        </div>
      </div>
      <Segmented
        label={t('boards:preview')}
        value={screen}
        options={all.map((value) => ({ value, label: t(`boards:screen-${value}`) }))}
        onChange={setScreen}
      />
    </div>
  )
}
