import './face.css'
import type { BoardView, TileState, TileView } from '@steward/contracts'
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { fitBoard } from './fit-board.ts'
import { boardHeadline } from './headline.ts'
import { Notices } from './Notices.tsx'
import { batteryTextOf, powerTextOf, type PowerText } from './power-text.ts'
import { ReportNotes } from './ReportNotes.tsx'
import { type BoardT, daysAgo, formatBoardTime, boardTranslator } from './strings.ts'
import { type TileActionSender, TileDialog, type TileReportSender } from './TileDialog.tsx'
import { TilePicture } from './TilePicture.tsx'

type Props = {
  board: BoardView
  /** When the board's state was last read (Unix seconds); null: just now. */
  staleSince: number | null
  /** Absent for a read-only board. */
  press?: TileActionSender
  sendReport?: TileReportSender
  /** The time to display, because a wall screen doubles as a clock (Unix milliseconds). */
  clock?: number
  /** In a preview, the board's headline is not the page's heading. */
  isPreview?: boolean
}

/** A board's headline and tiles, scaled to fill the available space. */
export function BoardFace({ board, staleSince, press, sendReport, clock, isPreview = false }: Props) {
  const { locale, notices, isMaintained, photos, tiles } = board
  const Sentence = isPreview ? 'h2' : 'h1'
  const t = boardTranslator(locale)
  const shown = staleSince === null ? tiles : tiles.map(forgotten)
  const power = powerTextOf(board, staleSince !== null, t)
  const battery = staleSince === null ? batteryTextOf(board, t) : null
  const [face, list] = useFit()
  const [opened, setOpened] = useState<string | null>(null)
  const isPressable = press !== undefined && sendReport !== undefined && staleSince === null
  const openTile = shown.find(({ id }) => id === opened)
  return (
    <div ref={face} className="board-face" lang={locale}>
      <header className="board-header">
        <Sentence className="board-headline">
          {power?.headline ?? (staleSince === null ? boardHeadline(shown, t) : t('offline'))}
        </Sentence>
        <p className="board-muted">
          {staleSince !== null && t('asOf', { when: formatBoardTime(staleSince, locale) })}
          {battery}
          {clock !== undefined && <time className="board-clock">{formatBoardTime(clock / 1000, locale)}</time>}
        </p>
      </header>
      {power && <p className="board-invite">{power.lead}</p>}
      {!power && isPressable && tiles.length > 0 && <p className="board-invite board-muted">{t('invite')}</p>}
      <Notices notices={notices} isMaintained={isMaintained && !power} locale={locale} t={t} />
      <ul ref={list} className="board-tiles">
        {shown.map((tile) => (
          <Tile
            key={tile.id}
            tile={tile}
            // A tile that is off or broken already has nothing to announce.
            override={power?.tile && (board.power?.state !== 'battery' || tile.state === 'works') ? power.tile : null}
            photo={photos?.[tile.id]}
            t={t}
            locale={locale}
            onOpen={isPressable ? () => setOpened(tile.id) : undefined}
          />
        ))}
      </ul>
      {tiles.length === 0 && <p className="board-muted">{t('nothing')}</p>}
      {isPressable && openTile && (
        <TileDialog
          tile={openTile}
          t={t}
          locale={locale}
          press={press}
          sendReport={sendReport}
          onClose={() => setOpened(null)}
        />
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
  report: undefined,
})

/** Colour is never the only signal: each state also has a label and a distinct sign. */
const signs: Readonly<Record<TileState, string>> = { works: '✓', 'cared-for': '…', off: '○', broken: '✕', unknown: '?' }

type TileProps = {
  tile: TileView
  override: PowerText['tile']
  photo: string | undefined
  t: BoardT
  locale: BoardView['locale']
  onOpen: (() => void) | undefined
}

function Tile({ tile, override, photo, t, locale, onOpen }: TileProps) {
  const { name, picture, since, help, backupAt, pressed, report } = tile
  const isReported = report?.fixedAt === null
  const state = override?.state ?? (pressed?.state === 'running' ? 'cared-for' : tile.state)
  const hasTrouble = state !== 'works' && state !== 'unknown'
  const says = override?.says ?? (pressed?.state === 'running' ? t(`doing-${pressed.action}`) : t(state))
  const isSince = hasTrouble && !override && !pressed && !isReported && since !== null
  const isHelped = state !== 'works' && !override && help !== ''
  const backupDays = backupAt === null ? null : daysAgo(new Date(backupAt * 1000))
  // Nobody fears for the data of the internet or the heating, so only a late copy is news there.
  const showsBackup = backupDays !== null && (backupDays > 1 || (picture !== 'internet' && picture !== 'heating'))
  return (
    <li className="board-tile" data-state={state} data-reported={isReported || undefined}>
      <div className="board-tile-text">
        <p className="board-tile-name">
          <TilePicture name={picture} photo={photo} />
          <span className="board-two-lines">{name}</span>
        </p>
        <p className="board-tile-state">
          <span className="board-tile-sign" aria-hidden>
            {signs[state]}
          </span>
          <span>{says}</span>
        </p>
        <div className="board-tile-notes">
          {pressed?.state === 'failed' && <p>{t(`failed-${pressed.action}`)}</p>}
          {isReported && <ReportNotes report={report} t={t} locale={locale} />}
          {report && report.fixedAt !== null && state === 'works' && (
            <p className="board-reported">{t('fixed', { when: formatBoardTime(report.fixedAt, locale) })}</p>
          )}
          {isSince && <p>{t('since', { when: formatBoardTime(since, locale) })}</p>}
          {tile.isOutOfReach && <p>{t('outOfReach')}</p>}
          {isHelped && <p className="board-two-lines">{help}</p>}
          {!isHelped && !report && showsBackup && (
            <p>{backupDays === 1 ? t('backupYesterday') : t('backup', { count: Math.max(0, backupDays) })}</p>
          )}
        </div>
      </div>
      {onOpen && (
        <button type="button" className="board-tile-button" aria-label={t('openTile', { name })} onClick={onOpen}>
          <span>⋯</span>
        </button>
      )}
    </li>
  )
}

/** Fits the board after each render, because the headline may wrap, and when the tablet is rotated. */
function useFit() {
  const face = useRef<HTMLDivElement>(null)
  const list = useRef<HTMLUListElement>(null)
  const fit = useCallback(() => {
    if (face.current && list.current) fitBoard(face.current, list.current)
  }, [])
  useLayoutEffect(() => fit())
  useEffect(() => {
    addEventListener('resize', fit)
    return () => removeEventListener('resize', fit)
  }, [fit])
  return [face, list] as const
}
