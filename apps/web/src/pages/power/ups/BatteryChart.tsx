import type { UpsStatus } from '@steward/contracts'
import { formatClock } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'

type Props = { outage: NonNullable<UpsStatus['outage']>; reading: UpsStatus['reading']; now: number }

/** The charge since the power failed, and from now on as the UPS estimates it. */
export function BatteryChart({ outage: { since, charges, shutdownAt }, reading, now }: Props) {
  const t = useT()
  const percent = reading?.chargePercent ?? null
  if (percent === null) return null
  const emptyAt = typeof reading?.runtimeSec === 'number' ? now + reading.runtimeSec : null
  const end = Math.max(emptyAt ?? 0, shutdownAt ?? 0, now, since + 60)
  const xOf = (at: number) => (100 * (at - since)) / (end - since)
  const past = [...charges, { at: now, percent }].map((point) => `${xOf(point.at)},${100 - point.percent}`).join(' ')
  const line = { fill: 'none', vectorEffect: 'non-scaling-stroke' } as const
  return (
    <figure className="min-w-0 text-sm">
      <figcaption className="pb-1.5">
        <b className="font-medium">{t('ups:battery')}</b>{' '}
        <span className="text-ink-3">{t('ups:charge', { percent })}</span>
      </figcaption>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        className="h-20 w-full overflow-visible border-y border-line"
        aria-hidden="true"
      >
        <polyline points={past} className="stroke-ink-2" strokeWidth={1.5} {...line} />
        {emptyAt !== null && (
          <line
            x1={xOf(now)}
            y1={100 - percent}
            x2={xOf(emptyAt)}
            y2={100}
            className="stroke-ink-3"
            strokeDasharray="3 3"
            {...line}
          />
        )}
        {shutdownAt !== null && (
          <line x1={xOf(shutdownAt)} x2={xOf(shutdownAt)} y1={0} y2={100} className="stroke-accent" {...line} />
        )}
      </svg>
      <p className="flex justify-between gap-2 pt-1 text-xs text-ink-3 tabular-nums">
        <span>{formatClock(since)}</span>
        {shutdownAt !== null && (
          <span className="text-accent">{t('ups:chartShutdown', { time: formatClock(shutdownAt) })}</span>
        )}
        <span>{formatClock(end)}</span>
      </p>
    </figure>
  )
}
