import { absoluteUrlOf, isLoopbackOrigin } from '../api/index.ts'
import { QrCode } from './QrCode.tsx'
import { type BoardStrings } from './strings.ts'

/** Shows the pairing code as text and as a QR code. The code alone grants no access. */
export function Pairing({ code, strings, wasPaired }: { code: string; strings: BoardStrings; wasPaired: boolean }) {
  return (
    <div className="grid h-full place-content-center justify-items-center gap-6 text-center">
      <h1 className="text-3xl leading-tight font-semibold">{strings.pairTitle}</h1>
      {wasPaired && <p className="text-lg text-ink-2">{strings.pairAgain}</p>}
      <p className="text-lg">{strings.pairLead}</p>
      <p className="font-mono text-4xl tracking-[0.15em]">
        {code.slice(0, 3)} {code.slice(3)}
      </p>
      {!isLoopbackOrigin() && (
        <>
          <QrCode text={absoluteUrlOf(`/settings/boards?code=${code}`)} label={strings.pairScan} />
          <p className="text-sm text-ink-2">{strings.pairScan}</p>
        </>
      )}
    </div>
  )
}
