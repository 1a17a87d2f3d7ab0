import type { BoardView, TileState, TileView } from '@steward/contracts'
import { type CSSProperties, useLayoutEffect, useRef, useState } from 'react'
import { boardHeadline } from './headline.ts'
import { Notices } from './Notices.tsx'
import { type BoardStrings, formatRelativeDay, formatBoardTime, boardStringsFor } from './strings.ts'
import { bestTileColumnCount } from './tile-columns.ts'
import { type TileActionSender, TileDialog } from './TileDialog.tsx'
import { TilePicture } from './TilePicture.tsx'

type Props = {
  board: BoardView
  /** When the board's state was last read (Unix seconds); null: just now. */
  staleSince: number | null
  /** Absent for a read-only board. */
  press?: TileActionSender
  /** The time to display, because a wall screen doubles as a clock (Unix milliseconds). */
  clock?: number
  /** In a preview, the board's headline is not the page's heading. */
  isPreview?: boolean
}

/** A board's headline and tiles, scaled to fill the available space. */
export function BoardFace({
  board: { locale, notices, isMaintained, photos, tiles },
  staleSince,
  press,
  clock,
  isPreview = false,
}: Props) {
  const Sentence = isPreview ? 'h2' : 'h1'
  const strings = boardStringsFor(locale)
  const shown = staleSince === null ? tiles : tiles.map(forgotten)
  const [place, columns] = useColumns(tiles.length)
  const [opened, setOpened] = useState<string | null>(null)
  const openTile = press && shown.find(({ id, actions }) => id === opened && actions.length > 0)
  return (
    <div className="flex h-full min-h-0 flex-col gap-[2vmin]" lang={locale}>
      <header className="flex flex-wrap items-baseline justify-between gap-x-6">
        <Sentence className="text-[clamp(1.5rem,6cqmin,4.5rem)] leading-tight font-semibold tracking-tight">
          {staleSince === null ? boardHeadline(shown, strings) : strings.offline}
        </Sentence>
        <p className="ms-auto flex items-baseline gap-x-6 text-ink-2">
          {staleSince !== null && strings.asOf(formatBoardTime(staleSince, locale))}
          {clock !== undefined && (
            <time className="text-[clamp(1.25rem,5cqmin,3.5rem)] leading-tight tabular-nums">
              {formatBoardTime(clock / 1000, locale)}
            </time>
          )}
        </p>
      </header>
      <Notices notices={notices} isMaintained={isMaintained} locale={locale} strings={strings} />
      <ul
        ref={place}
        className="grid min-h-0 flex-1 auto-rows-fr grid-cols-[repeat(var(--columns),minmax(0,1fr))] gap-[1.5vmin]"
        style={{ '--columns': columns } satisfies CSSProperties}
      >
        {shown.map((tile) => (
          <Tile
            key={tile.id}
            tile={tile}
            photo={photos?.[tile.id]}
            strings={strings}
            locale={locale}
            onOpen={press && (() => setOpened(tile.id))}
          />
        ))}
      </ul>
      {tiles.length === 0 && <p className="text-lg text-ink-2">{strings.nothing}</p>}
      {press && openTile && (
        <TileDialog tile={openTile} strings={strings} locale={locale} press={press} onClose={() => setOpened(null)} />
      )}
    </div>
  )
}

/** Without a connection the states are unknown, and no action is possible. */
const forgotten = (tile: TileView): TileView => ({
  ...tile,
  state: 'unknown',
  help: '',
  since: null,
  actions: [],
  pressed: null,
})

/** Tile styles by state. Colour is never the only signal: each state also has a label and a distinct icon. */
const variants: Readonly<Record<TileState, string>> = {
  works: 'border-line',
  'cared-for': 'border-warn bg-warn-wash',
  off: 'border-line bg-sunk',
  broken: 'border-critical bg-critical-wash',
  unknown: 'border-dashed border-line-control bg-hatch',
}
const marks: Readonly<Record<TileState, { sign: string; tone: string }>> = {
  works: { sign: '✓', tone: 'text-ink-2' },
  'cared-for': { sign: '…', tone: 'text-warn' },
  off: { sign: '○', tone: 'text-ink-2' },
  broken: { sign: '✕', tone: 'text-critical' },
  unknown: { sign: '?', tone: 'text-unknown' },
}

type TileProps = {
  tile: TileView
  photo: string | undefined
  strings: BoardStrings
  locale: BoardView['locale']
  onOpen: (() => void) | undefined
}

function Tile({ tile, photo, strings, locale, onOpen }: TileProps) {
  const { name, picture, since, help, backupAt, actions, pressed } = tile
  const state = pressed?.state === 'running' ? 'cared-for' : tile.state
  const { sign, tone } = marks[state]
  const isTold = state !== 'works' && state !== 'unknown'
  const says = pressed?.state === 'running' ? strings.doing[pressed.action] : strings[state]
  const isSince = isTold && !pressed && since !== null
  const isHelped = state !== 'works' && help !== ''
  // The name is largest and "works" is plain, so that the one failure stands out.
  return (
    <li className={`@container-[size] relative min-h-20 overflow-hidden rounded-lg border-2 ${variants[state]}`}>
      <div className="flex h-full flex-col justify-center-safe gap-[3cqh] px-[6cqw] text-[clamp(0.9375rem,min(18cqh,10cqw),5rem)] leading-tight">
        <p className="flex min-w-0 items-center gap-[0.4em] font-semibold">
          <TilePicture name={picture} photo={photo} />
          <span className="line-clamp-2 wrap-anywhere">{name}</span>
        </p>
        <p
          className={`flex items-baseline gap-[0.4em] ${state === 'works' ? 'text-[max(0.62em,0.875rem)]' : 'text-[max(0.85em,0.875rem)] font-semibold'} ${tone}`}
        >
          <span aria-hidden>{sign}</span>
          <span>{says}</span>
        </p>
        <div className="text-[max(0.5em,0.875rem)] text-ink-2 empty:hidden">
          {pressed?.state === 'failed' && <p>{strings.failed[pressed.action]}</p>}
          {isSince && <p>{strings.since(formatBoardTime(since, locale))}</p>}
          {isHelped && <p className="line-clamp-2">{help}</p>}
          {!isHelped && backupAt !== null && <p>{strings.backup(formatRelativeDay(backupAt, locale))}</p>}
        </div>
      </div>
      {onOpen && actions.length > 0 && (
        <button
          type="button"
          className="absolute inset-0 grid place-content-start justify-end p-[0.4em] text-[clamp(1rem,12cqh,2.5rem)] leading-none text-ink-3 active:bg-selected/50"
          aria-label={strings.openTile(name)}
          onClick={onOpen}
        >
          ⋯
        </button>
      )}
    </li>
  )
}

/** The number of columns, which follows the container's size: a tablet may be rotated, and a preview is small. */
function useColumns(tiles: number) {
  const place = useRef<HTMLUListElement>(null)
  const [columns, setColumns] = useState(3)
  useLayoutEffect(() => {
    const element = place.current
    if (!element) return
    const watcher = new ResizeObserver(([entry]) => {
      if (entry) setColumns(bestTileColumnCount(tiles, entry.contentRect.width, entry.contentRect.height))
    })
    watcher.observe(element)
    return () => watcher.disconnect()
  }, [tiles])
  return [place, columns] as const
}
