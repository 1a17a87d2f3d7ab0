import type { Availability } from '@steward/contracts'

type Props = { spans: Availability['spans']; label: string }

const height = 14
/** The minimum width of an outage, so that a one-minute stop is visible in a year. */
const minWidthPercent = 0.25

/** Uptime as a bar with gaps, hatched where it is unknown. Without colour, since a stop may be intended. */
export function UptimeStrip({ spans, label }: Props) {
  const from = spans[0]?.from ?? 0
  const length = Math.max(1, (spans.at(-1)?.to ?? 1) - from)
  const place = (span: Availability['spans'][number]) => {
    const width = Math.max(minWidthPercent, ((span.to - span.from) / length) * 100)
    return { x: `${Math.min(100 - width, ((span.from - from) / length) * 100)}%`, width: `${width}%` }
  }
  const of = (is: Availability['spans'][number]['is']) => spans.filter((span) => span.is === is)
  return (
    <svg className="block w-full" height={height} role="img" aria-label={label}>
      {of('up').map((span) => (
        <rect key={span.from} {...place(span)} y="3" height={height - 6} className="fill-ink-3" />
      ))}
      {of('unknown').map((span) => (
        <g key={span.from}>
          <rect {...place(span)} height={height} className="fill-ground" />
          <rect {...place(span)} y="3" height={height - 6} fill="url(#hatch)" />
        </g>
      ))}
      {of('down').map((span) => (
        <rect key={span.from} {...place(span)} height={height} className="fill-ground" />
      ))}
      <rect y={height - 1} width="100%" height="1" className="fill-line-2" />
    </svg>
  )
}
