import type { BoardView, TileView } from '@steward/contracts'
import { formatBoardTime, type BoardT } from './strings.ts'

/** What a board says instead of its usual headline. `tile` replaces the state of tiles that are about to go off, or are off. */
export type PowerText = { headline: string; lead: string; tile: { state: TileView['state']; says: string } | null }

/** Without a connection, a board that last heard of a shutdown keeps saying so: Steward has gone off too. */
export function powerTextOf(
  { power, locale }: Pick<BoardView, 'power' | 'locale'>,
  isStale: boolean,
  t: BoardT,
): PowerText | null {
  if (!power || power.state === 'mains') return null
  const { state, isPowerCut, at } = power
  const time = at === null ? null : formatBoardTime(at, locale)
  if (state === 'off' || (state === 'stopping' && isStale))
    return {
      headline: isPowerCut ? t('offForPowerCut') : t('offOnPurpose'),
      lead: isPowerCut ? t('whenPowerIsBack') : t('comesBackLater'),
      tile: { state: 'off', says: time === null ? t('off') : t('switchedOffAt', { when: time }) },
    }
  if (state === 'battery')
    return {
      headline: t('powerOut'),
      lead: time === null ? t('saveWork') : t('saveWorkBy', { when: time }),
      tile: time === null ? null : { state: 'cared-for', says: t('switchesOffAt', { when: time }) },
    }
  if (isStale) return null
  if (state === 'starting') return { headline: t('startingAgain'), lead: t('takesMinutes'), tile: null }
  return {
    headline: isPowerCut ? t('powerOut') : t('beingSwitchedOff'),
    lead: t('switchingOffNow'),
    tile: { state: 'cared-for', says: t('switchingOff') },
  }
}

/** The charge and the runtime of the UPS, as far as it reports them. */
export function batteryTextOf({ power }: Pick<BoardView, 'power'>, t: BoardT): string | null {
  if (!power || (power.state !== 'mains' && power.state !== 'battery')) return null
  const values = [
    ...(power.chargePercent === null ? [] : [`${power.chargePercent} %`]),
    ...(power.runtimeSec === null ? [] : [t('minutes', { minutes: Math.round(power.runtimeSec / 60) })]),
  ]
  return values.length === 0 ? null : t('battery', { values: values.join(' · ') })
}
