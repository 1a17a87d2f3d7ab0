import { absoluteUrlOf, isLoopbackOrigin } from '../api/index.ts'
import { QrCode } from './QrCode.tsx'
import { type BoardT } from './strings.ts'

/** Shows the pairing code as text and as a QR code. The code alone grants no access. */
export function Pairing({ code, t, wasPaired }: { code: string; t: BoardT; wasPaired: boolean }) {
  return (
    <div className="board-message">
      <h1 className="board-title">{t('pairTitle')}</h1>
      {wasPaired && <p className="board-muted">{t('pairAgain')}</p>}
      <p>{t('pairLead')}</p>
      <p className="board-code">
        {code.slice(0, 3)} {code.slice(3)}
      </p>
      {!isLoopbackOrigin() && (
        <>
          <QrCode text={absoluteUrlOf(`/settings/boards?code=${code}`)} label={t('pairScan')} />
          <p className="board-muted">{t('pairScan')}</p>
        </>
      )}
    </div>
  )
}
