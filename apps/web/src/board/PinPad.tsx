import { type FormEvent, useState } from 'react'
import type { BoardStrings } from './strings.ts'

const digits = ['1', '2', '3', '4', '5', '6', '7', '8', '9']
const key = 'grid min-h-16 place-content-center rounded-lg border border-line-control text-2xl active:bg-selected'

/** A PIN pad with large keys for a wall tablet, and a field for a physical keyboard. */
export function PinPad({
  strings,
  isBusy,
  onPin,
}: {
  strings: BoardStrings
  isBusy: boolean
  onPin: (pin: string) => void
}) {
  const [pin, setPin] = useState('')
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (pin.length < 4 || isBusy) return
    onPin(pin)
    setPin('')
  }
  const add = (digit: string) => setPin((before) => `${before}${digit}`.slice(0, 12))
  return (
    <form className="grid gap-2" onSubmit={onSubmit}>
      <input
        className="min-h-touch rounded-lg border border-line-control bg-sheet text-center font-mono text-2xl tracking-[0.3em]"
        type="password"
        // Browsers must not save the PIN, and no keyboard may cover the keys.
        autoComplete="one-time-code"
        inputMode="none"
        aria-label={strings.pin}
        placeholder={strings.pin}
        value={pin}
        onChange={(event) => setPin(event.target.value.replaceAll(/\D/g, '').slice(0, 12))}
      />
      <div className="grid grid-cols-3 gap-2">
        {digits.map((digit) => (
          <button key={digit} type="button" className={key} onClick={() => add(digit)}>
            {digit}
          </button>
        ))}
        <button type="button" className={key} aria-label={strings.digitBack} onClick={() => setPin(pin.slice(0, -1))}>
          ⌫
        </button>
        <button type="button" className={key} onClick={() => add('0')}>
          0
        </button>
        <button type="submit" className={`${key} bg-ink text-on-ink disabled:opacity-40`} disabled={pin.length < 4}>
          OK
        </button>
      </div>
    </form>
  )
}
