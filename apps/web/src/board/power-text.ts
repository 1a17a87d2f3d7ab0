import type { BoardView, TileView } from '@steward/contracts'
import { formatBoardTime, type BoardStrings } from './strings.ts'

/** What a board says instead of its usual headline. `tile` replaces the state of tiles that are about to go off, or are off. */
export type PowerText = { headline: string; lead: string; tile: { state: TileView['state']; says: string } | null }

/** Without a connection, a board that last heard of a shutdown keeps saying so: Steward has gone off too. */
export function powerTextOf(
  { power, locale }: Pick<BoardView, 'power' | 'locale'>,
  isStale: boolean,
  strings: BoardStrings,
): PowerText | null {
  if (!power || power.state === 'mains') return null
  const { state, isPowerCut, at } = power
  const time = at === null ? null : formatBoardTime(at, locale)
  if (state === 'off' || (state === 'stopping' && isStale))
    return {
      headline: isPowerCut ? strings.offForPowerCut : strings.offOnPurpose,
      lead: isPowerCut ? strings.whenPowerIsBack : strings.comesBackLater,
      tile: { state: 'off', says: time === null ? strings.off : strings.switchedOffAt(time) },
    }
  if (state === 'battery')
    return {
      headline: strings.powerOut,
      lead: time === null ? strings.saveWork : strings.saveWorkBy(time),
      tile: time === null ? null : { state: 'cared-for', says: strings.switchesOffAt(time) },
    }
  if (isStale) return null
  if (state === 'starting') return { headline: strings.startingAgain, lead: strings.takesMinutes, tile: null }
  return {
    headline: isPowerCut ? strings.powerOut : strings.beingSwitchedOff,
    lead: strings.switchingOffNow,
    tile: { state: 'cared-for', says: strings.switchingOff },
  }
}

/** The charge and the runtime of the UPS, as far as it reports them. */
export function batteryTextOf({ power }: Pick<BoardView, 'power'>, strings: BoardStrings): string | null {
  if (!power || (power.state !== 'mains' && power.state !== 'battery')) return null
  const values = [
    ...(power.chargePercent === null ? [] : [`${power.chargePercent} %`]),
    ...(power.runtimeSec === null ? [] : [strings.minutes(Math.round(power.runtimeSec / 60))]),
  ]
  return values.length === 0 ? null : strings.battery(values.join(' · '))
}
