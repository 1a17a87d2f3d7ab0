import { absoluteUrlOf, isLoopbackOrigin } from '../api/index.ts'
import { QrCode } from './QrCode.tsx'
import { type BoardStrings } from './strings.ts'

/** Shows the pairing code as text and as a QR code. The code alone grants no access. */
export function Pairing({ code, strings, wasPaired }: { code: string; strings: BoardStrings; wasPaired: boolean }) {
  return (
    <div className="board-message">
      <h1 className="board-title">{strings.pairTitle}</h1>
      {wasPaired && <p className="board-muted">{strings.pairAgain}</p>}
      <p>{strings.pairLead}</p>
      <p className="board-code">
        {code.slice(0, 3)} {code.slice(3)}
      </p>
      {!isLoopbackOrigin() && (
        <>
          <QrCode text={absoluteUrlOf(`/settings/boards?code=${code}`)} label={strings.pairScan} />
          <p className="board-muted">{strings.pairScan}</p>
        </>
      )}
    </div>
  )
}
