import type { BoardView, PressReply, TileAction, TileComplaint, TileReportReply, TileView } from '@steward/contracts'
import { useState } from 'react'
import { Modal } from './Modal.tsx'
import { PinPad } from './PinPad.tsx'
import { ReportNotes } from './ReportNotes.tsx'
import { formatBoardTime, type BoardT } from './strings.ts'

/** Sends a tile action. If `pin` is null, the remembered PIN is used; resolves to null if there is none. */
export type TileActionSender = (tile: string, action: TileAction, pin: string | null) => Promise<PressReply | null>
export type TileReportSender = (tile: string, complaint: TileComplaint) => Promise<TileReportReply>
type Props = {
  tile: TileView
  t: BoardT
  locale: BoardView['locale']
  press: TileActionSender
  sendReport: TileReportSender
  onClose: () => void
}

/** The actions of a tile: one press, and the PIN unless it was typed recently. A report needs no PIN. */
export function TileDialog({ tile, t, locale, press, sendReport, onClose }: Props) {
  const [chosen, setChosen] = useState<TileAction | null>(null)
  const [isBusy, setBusy] = useState(false)
  const [outcome, setOutcome] = useState('')

  const ask = async (action: TileAction, pin: string | null) => {
    setBusy(true)
    setOutcome('')
    const reply = await press(tile.id, action, pin).catch(() => ({ result: 'no-answer' }) as const)
    setBusy(false)
    if (reply?.result === 'started') return onClose()
    const needsPin = reply === null || reply.result === 'wrong-pin'
    setChosen(needsPin ? action : null)
    if (reply) setOutcome(sayReply(reply, { t, locale }))
  }
  const report = async (complaint: TileComplaint) => {
    setBusy(true)
    const reply = await sendReport(tile.id, complaint).catch(() => ({ result: 'no-answer' }) as const)
    setBusy(false)
    if (reply.result === 'reported') onClose()
    else setOutcome(sayReply(reply, { t, locale }))
  }
  // Starting or restarting helps at once, and a report only when somebody reads it.
  const isDown = tile.state === 'broken' || tile.state === 'off'
  const actions = tile.actions.map((action) => (
    <button
      key={action}
      type="button"
      disabled={isBusy}
      className={isDown ? 'board-button' : 'board-button board-minor'}
      onClick={() => void ask(action, null)}
    >
      {t(`actions-${action}`)}
    </button>
  ))

  const reporting =
    tile.report?.fixedAt === null ? (
      <ReportNotes report={tile.report} t={t} locale={locale} />
    ) : (
      <>
        <p className="board-muted">{t('whatIsWrong')}</p>
        {(['slow', 'broken'] as const).map((complaint) => (
          <button
            key={complaint}
            type="button"
            disabled={isBusy}
            className="board-button"
            onClick={() => void report(complaint)}
          >
            {t(`complaints-${complaint}`)}
          </button>
        ))}
      </>
    )
  return (
    <Modal label={t('openTile', { name: tile.name })} onClose={onClose}>
      <h2 className="board-title">{tile.name}</h2>
      {tile.help !== '' && (
        <p className="board-muted">{tile.state === 'works' ? t('ifBroken', { help: tile.help }) : tile.help}</p>
      )}
      <p className={isBusy ? 'board-muted' : 'board-error'} role="status">
        {isBusy ? t('sending') : outcome}
      </p>
      {chosen === null ? (
        <>
          {isDown && actions}
          {reporting}
          {!isDown && actions}
        </>
      ) : (
        <PinPad t={t} isBusy={isBusy} onPin={(pin) => void ask(chosen, pin)} />
      )}
      <button type="button" className="board-close" onClick={onClose}>
        {t('close')}
      </button>
    </Modal>
  )
}

type PressResult = PressReply | TileReportReply | { result: 'no-answer' }

function sayReply(reply: PressResult, { t, locale }: Pick<Props, 't' | 'locale'>): string {
  switch (reply.result) {
    case 'wrong-pin':
      return t('wrongPin', { count: reply.triesLeft })
    case 'pin-locked':
      return t('pinLocked', { when: formatBoardTime(reply.until, locale) })
    case 'too-many':
      return t('tooMany')
    case 'paused':
      return t('paused')
    case 'no-answer':
      return t('noAnswer')
    default:
      return t('notNow')
  }
}
