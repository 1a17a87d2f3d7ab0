import { formatQuantity, percentQuantity } from '../../format/index.ts'
import { cx } from '../cx.ts'
import { toneTextClasses } from './StatusIcon.tsx'

type Props = {
  /** The fill level 0..1. Null is drawn as unknown, never as zero. */
  fraction: number | null
  tone?: 'warn' | 'critical' | undefined
  /** A tick at a threshold, 0..1. */
  mark?: number | undefined
  label: string
  /** The real value may be higher. */
  isMinimum?: boolean
}

const fills = { warn: 'bg-warn', critical: 'bg-critical' }
const track = 'relative inline-block h-1 w-full rounded-[1px] align-middle forced-color-adjust-none'
const percentOf = (fraction: number) => `${Math.max(0, Math.min(100, fraction * 100))}%`

/** A percentage, with "≥" if the real one may be higher. */
export function meterQuantity(fraction: number, isMinimum: boolean): ReturnType<typeof percentQuantity> {
  const quantity = percentQuantity(fraction)
  return isMinimum && fraction < 1 && !quantity.value.startsWith('<')
    ? { ...quantity, value: `≥${quantity.value}` }
    : quantity
}

export function Meter({ fraction, tone, mark, label, isMinimum = false }: Props) {
  if (fraction === null) return <span className={cx(track, 'bg-unread')} role="img" aria-label={`${label}: ?`} />
  return (
    <span
      className={cx(track, 'bg-line')}
      role="img"
      aria-label={`${label}: ${formatQuantity(meterQuantity(fraction, isMinimum))}`}
    >
      <span
        className={cx('absolute inset-y-0 left-0 rounded-[1px]', tone ? fills[tone] : 'bg-ink-2')}
        style={{ width: percentOf(fraction) }}
      />
      {mark !== undefined && (
        <span className="absolute -inset-y-0.75 w-px bg-ink-3" style={{ left: percentOf(mark) }} />
      )}
    </span>
  )
}

/** A value with its unit in smaller type; "?" if it is unknown. */
export function QuantityText({
  quantity,
  tone,
}: {
  quantity: { value: string; unit: string } | null
  tone?: Props['tone']
}) {
  if (!quantity) return <span className="text-ink-3">?</span>
  return (
    <>
      {tone ? <span className={cx('font-semibold', toneTextClasses[tone])}>{quantity.value}</span> : quantity.value}
      <span className="ms-[0.18em] text-[0.86em] text-ink-3">{quantity.unit}</span>
    </>
  )
}

/** A meter with its percentage beside it. */
export function MeterWithPercent(props: Props) {
  return (
    <span className="flex items-center gap-3">
      <Meter {...props} />
      <span
        className={cx(
          'min-w-11 text-end whitespace-nowrap tabular-nums',
          props.tone && `font-semibold ${toneTextClasses[props.tone]}`,
        )}
      >
        <QuantityText
          quantity={props.fraction === null ? null : meterQuantity(props.fraction, props.isMinimum ?? false)}
        />
      </span>
    </span>
  )
}

/** A progress bar; indeterminate if `fraction` is null. */
export function Progress({ fraction, label }: { fraction: number | null; label: string }) {
  return (
    <span
      className={cx(track, 'overflow-hidden bg-line')}
      role="progressbar"
      aria-label={label}
      aria-valuenow={fraction === null ? undefined : Math.round(fraction * 100)}
      aria-valuemin={0}
      aria-valuemax={100}
    >
      <span
        className={cx(
          'absolute inset-y-0 left-0 rounded-[1px] bg-accent',
          fraction === null ? 'w-1/4 animate-pass motion-reduce:w-full motion-reduce:opacity-40' : 'transition-[width]',
        )}
        style={fraction === null ? undefined : { width: percentOf(fraction) }}
      />
    </span>
  )
}
