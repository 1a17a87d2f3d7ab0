import { sparkShape } from './spark-path.ts'

type Props = { values: readonly (number | null)[]; label: string; width?: number; height?: number; wide?: boolean }

/**
 * A small chart of load over time. The scale is always 0..100 %, so that a low load looks low. `wide` fills the
 * container.
 */
export function Sparkline({ values, label, width = 150, height = 24, wide = false }: Props) {
  const { lines, area, gaps, tip } = sparkShape(values, width, height)
  return (
    <svg
      className="inline-block align-middle"
      width={wide ? '100%' : width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      <path className="stroke-line" fill="none" d={`M0 ${height - 0.5}H${width}`} />
      <path className="fill-chart-fill" d={area} />
      <path
        className="fill-none stroke-ink-2 stroke-[1.25]"
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
        d={lines}
      />
      {gaps.map((gap) => (
        <rect key={gap.x} x={gap.x} y="1" width={gap.width} height={height - 2} fill="url(#hatch)" />
      ))}
      {tip && !wide && <circle className="fill-ink max-sm:hidden" cx={tip.x} cy={tip.y} r="1.9" />}
    </svg>
  )
}
