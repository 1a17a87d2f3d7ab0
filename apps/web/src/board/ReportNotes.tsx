import type { BoardView, TileView } from '@steward/contracts'
import { type BoardT, formatBoardTime } from './strings.ts'

type Props = { report: NonNullable<TileView['report']>; t: BoardT; locale: BoardView['locale'] }

/** What has become of an open report. */
export const ReportNotes = ({ report: { complaint, at, isSent, isServerBusy }, t, locale }: Props) => (
  <div>
    <p className="board-reported">{t(`reported-${complaint}`, { when: formatBoardTime(at, locale) })}</p>
    <p>{isSent ? t('sent') : t('notSent')}</p>
    {isServerBusy && <p>{t('serverBusy')}</p>}
  </div>
)
