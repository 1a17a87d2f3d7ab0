import type { StuckReply } from '@steward/contracts'
import { translateStuckString, withFormattedDuration } from '../../../cluster/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { cx, Icon, type IconName } from '../../../ui/index.ts'

type Station = StuckReply['stations'][number]
type Variant = { icon: IconName; dot: string; way: string; word: string }

const fine: Variant = {
  icon: 'check',
  dot: 'rounded-full border-ink-3 text-ink-2',
  way: 'border-ink-3',
  word: 'font-medium',
}
const held = { way: 'border-dashed border-critical', word: 'font-medium text-critical' }
const variants: Record<Station['state'], Variant> = {
  fine,
  'not-needed': fine,
  'not-in-use': { ...fine, icon: 'minus' },
  held: { ...held, icon: 'clock', dot: 'rounded-md border-critical text-critical' },
  cause: { ...held, icon: 'x', dot: 'rounded-md border-critical-fill bg-critical-fill text-on-critical' },
  'not-checked': {
    icon: 'minus',
    dot: 'rounded-full border-dashed border-line-control text-ink-3',
    way: 'border-dotted border-line-2',
    word: 'text-ink-3',
  },
}

/**
 * Draws the checks of a stuck diagnosis as a chain: a circle passed, a square is blocking, the filled square is the
 * cause, and dashed was not checked.
 */
export function StuckChain({ stations }: { stations: readonly Station[] }) {
  const { t, locale } = useLocale()
  return (
    <ol className="grid pt-2 lg:auto-cols-[minmax(0,1fr)] lg:grid-flow-col">
      {stations.map((station, index) => {
        const { icon, dot, way, word } = variants[station.state]
        const said = station.say === 'not-checked' ? 'not-checked' : `${station.name}-${station.say}`
        return (
          <li key={station.name} className="relative max-lg:ps-9 max-lg:pb-4 lg:pe-4 lg:pt-8.5">
            <span className={cx('absolute top-0 left-0 grid size-6.5 place-items-center border-[1.5px]', dot)}>
              <Icon name={icon} size={12} />
            </span>
            {index < stations.length - 1 && (
              <span
                className={cx(
                  'absolute max-lg:top-7.5 max-lg:bottom-1 max-lg:left-3 max-lg:border-s-[1.5px] lg:top-3 lg:right-1.5 lg:left-8 lg:border-t-[1.5px]',
                  way,
                )}
              />
            )}
            <p className="text-xs text-ink-3">
              {translateStuckString(t, `station-${station.name}`)} · {translateStuckString(t, `state-${station.state}`)}
            </p>
            <p className={cx('text-sm leading-[1.4] text-pretty wrap-anywhere', word)}>
              {translateStuckString(t, said, withFormattedDuration(station.params, locale))}
            </p>
          </li>
        )
      })}
    </ol>
  )
}
