import type { BoardView, PressReply, TileAction, TileView } from '@steward/contracts'
import { useEffect, useRef, useState } from 'react'
import { PinPad } from './PinPad.tsx'
import { formatBoardTime, type BoardStrings } from './strings.ts'

/** Sends a tile action. If `pin` is null, the remembered PIN is used; resolves to null if there is none. */
export type TileActionSender = (tile: string, action: TileAction, pin: string | null) => Promise<PressReply | null>
type Props = {
  tile: TileView
  strings: BoardStrings
  locale: BoardView['locale']
  press: TileActionSender
  onClose: () => void
}

/** The actions of a tile: one press, and the PIN unless it was typed recently. */
export function TileDialog({ tile, strings, locale, press, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [chosen, setChosen] = useState<TileAction | null>(null)
  const [isBusy, setBusy] = useState(false)
  const [told, setTold] = useState('')
  useEffect(() => dialog.current?.showModal(), [])

  const ask = async (action: TileAction, pin: string | null) => {
    setBusy(true)
    setTold('')
    const reply = await press(tile.id, action, pin).catch(() => ({ result: 'no-answer' }) as const)
    setBusy(false)
    if (reply?.result === 'started') return onClose()
    const needsPin = reply === null || reply.result === 'wrong-pin'
    setChosen(needsPin ? action : null)
    if (reply) setTold(sayReply(reply, { strings, locale }))
  }
  return (
    <dialog
      ref={dialog}
      className="m-auto w-[min(24rem,92vw)] rounded-lg bg-sheet p-5 text-ink shadow-pop backdrop:bg-scrim"
      aria-label={strings.openTile(tile.name)}
      onClose={onClose}
    >
      <div className="grid gap-4">
        <h2 className="text-2xl leading-tight font-semibold wrap-anywhere">{tile.name}</h2>
        {tile.help !== '' && tile.state !== 'works' && <p className="text-lg text-ink-2">{tile.help}</p>}
        <p className="text-lg text-critical empty:hidden" role="status">
          {told}
        </p>
        {chosen === null ? (
          tile.actions.map((action) => (
            <button
              key={action}
              type="button"
              disabled={isBusy}
              className="min-h-16 rounded-lg border border-line-control text-xl font-medium active:bg-selected"
              onClick={() => void ask(action, null)}
            >
              {strings.actions[action]}
            </button>
          ))
        ) : (
          <PinPad strings={strings} isBusy={isBusy} onPin={(pin) => void ask(chosen, pin)} />
        )}
        <button type="button" className="min-h-touch text-lg text-ink-2" onClick={onClose}>
          {strings.close}
        </button>
      </div>
    </dialog>
  )
}

type Told = PressReply | { result: 'no-answer' }

function sayReply(reply: Told, { strings, locale }: Pick<Props, 'strings' | 'locale'>): string {
  switch (reply.result) {
    case 'wrong-pin':
      return strings.wrongPin(reply.triesLeft)
    case 'pin-locked':
      return strings.pinLocked(formatBoardTime(reply.until, locale))
    case 'paused':
      return strings.paused
    case 'no-answer':
      return strings.noAnswer
    default:
      return strings.notNow
  }
}
