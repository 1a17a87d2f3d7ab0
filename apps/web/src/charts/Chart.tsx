import {
  createContext,
  type KeyboardEvent,
  lazy,
  type PointerEvent,
  type ReactNode,
  Suspense,
  use,
  useMemo,
  useState,
} from 'react'
import { cx } from '../ui/index.ts'
import { type ChartEvent, ChartMarks } from './ChartMarks.tsx'
import { fitToScales } from './scale.ts'
import { lastRowWithData, nearestRow, peakNear, maxPoints, type ChartTable, downsampleTable } from './series.ts'

const Plot = lazy(() => import('./Plot.tsx').then((module) => ({ default: module.Plot })))

type Props = {
  name: string
  /** Keyboard instructions for screen readers. */
  help: string
  /** An empty table draws the frame alone, so that nothing moves when the readings arrive. */
  table: ChartTable
  /** A label for each line, when there is more than one. */
  lines?: readonly string[]
  format: (value: number) => string
  formatTime: (time: number) => string
  /** The label for a moment without a reading. */
  notRead: string
  /** The top of the scale. Defaults to a round value above the largest reading. */
  max?: number | null
  /** The values are bytes. */
  isBinary?: boolean
  /** Gives the second line a scale of its own, on the right. */
  secondScale?: { format: (value: number) => string; max?: number; isBinary?: boolean }
  /** Text shown after the value: "of 6 GiB". */
  limit?: string
  events?: readonly ChartEvent[]
  /** Only one chart of a grid needs to name its events. */
  namesEvents?: boolean
  low?: boolean
}

/** The time that the charts show; null for the newest. With `pin`, a press or an arrow key makes it stay. */
export type ChartCursor = {
  time: number | null
  move: (time: number | null) => void
  pin?: (time: number | null) => void
}
export const ChartCursorContext = createContext<ChartCursor | null>(null)

function useCursor(): ChartCursor {
  const [time, move] = useState<number | null>(null)
  return useMemo(() => ({ time, move }), [time])
}

/** How far a finger may miss a peak. */
const touchRadiusPx = 12

/** Lays out several charts of one object in two columns, with a shared cursor. */
export function ChartGrid({ children }: { children: ReactNode }) {
  const cursor = useCursor()
  return (
    <ChartCursorContext value={cursor}>
      <div className="grid grid-cols-2 items-end gap-x-9 gap-y-4.5 max-sm:gap-x-5">{children}</div>
    </ChartCursorContext>
  )
}

/** A chart of one metric over time. The plotting library is loaded on first use. */
export function Chart(props: Props) {
  const { name, help, lines = [], format, formatTime, notRead, max, isBinary = false, limit, secondScale } = props
  const table = useMemo(() => downsampleTable(props.table, maxPoints), [props.table])
  const ownCursor = useCursor()
  const { time: cursor, move, pin } = use(ChartCursorContext) ?? ownCursor
  const { plotted, top, secondTop } = useMemo(
    () => fitToScales(table, { max, isBinary }, secondScale),
    [max, table, isBinary, secondScale],
  )
  const { times, values } = table
  const [from = 0] = times
  const to = times.at(-1) ?? 0
  const row = cursor === null ? lastRowWithData(table) : nearestRow(table, cursor)
  const time = cursor === null || row === null ? undefined : times[row]
  const value = (line: number) => {
    if (row === null) return '\u00a0'
    const found = values[line]?.[row] ?? null
    return found === null ? notRead : (line === 1 && secondScale ? secondScale.format : format)(found)
  }
  const timeUnder = ({ currentTarget, clientX, pointerType }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect()
    const nearest = nearestRow(table, from + ((clientX - left) / width) * (to - from)) ?? 0
    const radius = pointerType === 'touch' ? Math.round((touchRadiusPx / width) * times.length) : 0
    return times[peakNear(values[0] ?? [], nearest, radius)] ?? null
  }
  const point = (event: PointerEvent) => move(timeUnder(event))
  // Browsers limit how often the address may change, so a key that is held down pins only at its release.
  const pinByKey = ({ key }: KeyboardEvent) => {
    if (key === 'Escape') {
      move(null)
      pin?.(null)
    } else if (stepped(key, row, times.length) !== null) pin?.(cursor)
  }
  const walk = (event: KeyboardEvent) => {
    const next = times[stepped(event.key, row, times.length) ?? -1]
    if (next === undefined) return
    event.preventDefault()
    move(next)
  }
  return (
    <figure className="min-w-0 text-sm tabular-nums">
      <figcaption className={secondScale ? 'grid' : 'flex items-baseline justify-between gap-x-3 whitespace-nowrap'}>
        <span className="truncate text-ink-2">{name}</span>
        <span
          className={cx('flex items-baseline gap-x-3 text-ink-3', secondScale && 'flex-wrap max-sm:flex-col')}
          aria-live={cursor === null ? 'off' : 'polite'}
        >
          {time !== undefined && <time className="sr-only">{formatTime(time)}</time>}
          {(lines.length === 0 ? [null] : lines).map((word, line) => (
            <span key={word}>
              {word !== null && (
                <span>
                  <i
                    className={cx(
                      'me-1.25 inline-block w-3.5 border-t border-ink-2 align-[0.25em]',
                      !secondScale && 'max-sm:hidden',
                      line > 0 && 'border-dashed',
                    )}
                  />
                  {word}{' '}
                </span>
              )}
              <span
                className={cx(
                  'leading-6 text-ink',
                  word === null ? 'text-xl tracking-snug max-sm:text-lg' : 'max-sm:text-2xs lg:text-lg',
                )}
              >
                <Value text={value(line)} />
              </span>
              {limit !== undefined && <span className={cx(!pin && 'max-sm:hidden')}> {limit}</span>}
            </span>
          ))}
        </span>
      </figcaption>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex, jsx-a11y/no-static-element-interactions -- the readings can be walked through by keyboard */}
      <div
        className={cx(
          'relative ms-13.5 mt-3.5 mb-5.5 touch-pan-y border-b border-line-2',
          props.low ? 'h-19' : pin ? 'h-31 max-sm:h-24' : 'h-27 max-sm:h-18',
          pin && 'cursor-crosshair',
          secondScale && 'me-16',
        )}
        tabIndex={0}
        role="application"
        aria-label={help}
        onKeyDown={walk}
        onKeyUp={pinByKey}
        onPointerUp={(event) => event.button === 0 && pin?.(timeUnder(event))}
        onBlur={() => move(null)}
        onPointerDown={point}
        onPointerMove={point}
        onPointerLeave={() => move(null)}
      >
        {times.length > 0 && (
          <Suspense>
            <Plot table={plotted} top={top} />
          </Suspense>
        )}
        <ChartMarks
          {...props}
          from={from}
          to={to}
          top={times.length === 0 && !max ? null : top}
          secondTop={secondTop}
          cursor={time}
          value={values[0]?.[row ?? -1] ?? null}
        />
      </div>
    </figure>
  )
}

/** A formatted value, with its unit in smaller type. */
function Value({ text }: { text: string }) {
  const [number, unit] = text.split('\u00a0')
  return unit ? (
    <>
      {number}
      <span className="text-[min(1em,var(--text-sm))] text-ink-3">&nbsp;{unit}</span>
    </>
  ) : (
    text
  )
}

function stepped(key: string, from: number | null, count: number): number | null {
  const step = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10 }[key]
  if (key === 'Home') return 0
  if (key === 'End') return count - 1
  if (step === undefined || count === 0) return null
  return Math.max(0, Math.min(count - 1, (from ?? count - 1) + step))
}
