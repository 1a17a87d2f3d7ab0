import { serverNow } from '../api/index.ts'
import { useLocale } from '../messages/index.ts'
import { cx } from '../ui/index.ts'
import { labelledTimes } from './scale.ts'

/** A vertical line. A change of settings has the accent colour, because it may be the cause of what follows. */
export type ChartEvent = { time: number; label: string; isChange?: boolean }

type Props = {
  from: number
  to: number
  top: number | null
  secondTop: number
  secondScale?: { format: (value: number) => string }
  cursor: number | undefined
  /** The first line's value at the cursor. */
  value: number | null
  format: (value: number) => string
  formatTime: (time: number) => string
  events?: readonly ChartEvent[]
  namesEvents?: boolean
}

/** An event's label needs this share of the width. */
const labelRoom = 0.25
const timeClasses = [
  '',
  '-translate-x-1/2 @max-[15rem]:hidden',
  '-translate-x-1/2 @max-[10rem]:hidden',
  '-translate-x-full',
]

const withoutZeros = (text: string) => text.replace(/\.0+(?!\d)|(\.\d)0(?!\d)/, '$1')

/** The scale, times, events and cursor of a chart. They are text, so they follow the theme and need no library. */
export function ChartMarks({
  from,
  to,
  top,
  secondTop,
  secondScale,
  cursor,
  value,
  format,
  formatTime,
  events = [],
  namesEvents = true,
}: Props) {
  const { t, locale } = useLocale()
  const share = (time: number) => (time - from) / (to - from)
  const at = (time: number) => ({ left: `${share(time) * 100}%` })
  const shown =
    to > from ? events.filter(({ time }) => time >= from && time <= to).toSorted((a, b) => a.time - b.time) : []
  const distance = ({ time }: ChartEvent) => Math.abs(time - (cursor ?? 0))
  const [pointed] =
    cursor === undefined
      ? []
      : shown.filter((event) => distance(event) < (to - from) / 30).toSorted((a, b) => distance(a) - distance(b))
  const isNamed = (event: ChartEvent, index: number) => {
    if (pointed) return namesEvents && event === pointed
    const next = shown[index + 1]
    return namesEvents && (!next || share(next.time) - share(event.time) > 2 * labelRoom)
  }
  // In a 24-hour span, both ends would have the same time label.
  const isDay = Math.round((to - from) / 86_400) === 1 && /^\d\d:\d\d$/.test(formatTime(from))
  const endsNow = serverNow() - to < (to - from) / 12
  return (
    <div className="@container pointer-events-none absolute inset-0 text-2xs whitespace-nowrap text-ink-3">
      {[1, 0.5, 0].map((fraction) => (
        <div
          key={fraction}
          aria-hidden="true"
          className={cx('absolute inset-x-0 border-dotted border-line-2', fraction > 0 && 'border-t')}
          style={{ top: `${(1 - fraction) * 100}%` }}
        >
          <span className="absolute -top-2.25 right-full pe-1.75">
            {fraction === 0 ? '0' : top !== null && withoutZeros(format(top * fraction))}
          </span>
          {secondScale && (
            <span className="absolute -top-2.25 left-full ps-1.75">
              {fraction === 0 ? '0' : withoutZeros(secondScale.format(secondTop * fraction))}
            </span>
          )}
        </div>
      ))}
      {to > from &&
        labelledTimes(from, to).map((time, index) => (
          <span
            key={time}
            aria-hidden="true"
            className={cx(
              'absolute top-full mt-1',
              timeClasses[index],
              cursor !== undefined && Math.abs(share(time) - share(cursor)) < 0.17 && 'invisible',
            )}
            style={at(time)}
          >
            {time === from && isDay && `${new Date(from * 1000).toLocaleDateString(locale, { weekday: 'short' })} `}
            {time === to && endsNow ? t('now') : formatTime(time)}
          </span>
        ))}
      {shown.map((event, index) => (
        <div
          key={`${event.time} ${event.label}`}
          className={cx('absolute inset-y-0 border-s', event.isChange ? 'border-accent text-accent' : 'border-line-2')}
          style={at(event.time)}
        >
          {isNamed(event, index) && (
            <span
              className={cx(
                'absolute top-0.5 max-w-[50cqw] truncate',
                share(event.time) < labelRoom * 1.5 ? 'left-1.5' : 'right-1.5',
                !pointed && '@max-[10rem]:hidden',
              )}
            >
              {event.label}
            </span>
          )}
        </div>
      ))}
      {cursor !== undefined && to > from && (
        <div aria-hidden="true" className="absolute inset-y-0 border-s border-accent" style={at(cursor)}>
          {value !== null && top !== null && (
            <i
              className="absolute -left-1 size-1.75 translate-y-1/2 rounded-[50%] bg-accent"
              style={{ bottom: `${Math.min(1, value / top) * 100}%` }}
            />
          )}
          <span
            className={cx(
              'absolute top-full mt-0.75 rounded-sm bg-accent px-1.5 py-px font-medium text-on-ink',
              share(cursor) > 1 - formatTime(cursor).length / 100 ? '-translate-x-full' : '-translate-x-1/2',
            )}
          >
            {formatTime(cursor)}
          </span>
        </div>
      )}
    </div>
  )
}
