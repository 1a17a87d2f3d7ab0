import type { BoardView, TileView } from '@steward/contracts'
import { type BoardStrings, formatBoardTime } from './strings.ts'

type Props = { report: NonNullable<TileView['report']>; strings: BoardStrings; locale: BoardView['locale'] }

/** What has become of an open report. */
export const ReportNotes = ({ report: { complaint, at, isSent, isServerBusy }, strings, locale }: Props) => (
  <div>
    <p className="board-reported">{strings.reported[complaint](formatBoardTime(at, locale))}</p>
    <p>{isSent ? strings.sent : strings.notSent}</p>
    {isServerBusy && <p>{strings.serverBusy}</p>}
  </div>
)
