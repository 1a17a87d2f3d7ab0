import { type FormEvent, useState } from 'react'
import type { BoardT } from './strings.ts'

const digits = ['1', '2', '3', '4', '5', '6', '7', '8', '9']

/** A PIN pad with large keys for a wall tablet, and a field for a physical keyboard. */
export function PinPad({ t, isBusy, onPin }: { t: BoardT; isBusy: boolean; onPin: (pin: string) => void }) {
  const [pin, setPin] = useState('')
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (pin.length < 4 || isBusy) return
    onPin(pin)
    setPin('')
  }
  const add = (digit: string) => setPin((before) => `${before}${digit}`.slice(0, 12))
  return (
    <form className="board-pin-pad" onSubmit={onSubmit}>
      <input
        className="board-button"
        type="password"
        // Browsers must not save the PIN, and no keyboard may cover the keys.
        autoComplete="one-time-code"
        inputMode="none"
        aria-label={t('pin')}
        placeholder={t('pin')}
        value={pin}
        onChange={(event) => setPin(event.target.value.replace(/\D/g, '').slice(0, 12))}
      />

      {digits.map((digit) => (
        <button key={digit} type="button" className="board-button" onClick={() => add(digit)}>
          {digit}
        </button>
      ))}
      <button
        type="button"
        className="board-button"
        aria-label={t('digitBack')}
        onClick={() => setPin(pin.slice(0, -1))}
      >
        ⌫
      </button>
      <button type="button" className="board-button" onClick={() => add('0')}>
        0
      </button>
      <button type="submit" className="board-button" disabled={pin.length < 4}>
        OK
      </button>
    </form>
  )
}
