import { type DistinctStorage, useFindingsBySubject } from '../cluster/index.ts'
import { percentQuantity } from '../format/index.ts'
import { cx, sanitizeInlineName } from '../ui/index.ts'
import { fitText } from './fit-text.ts'

type Props = { storage: DistinctStorage; x: number; y: number; width: number }

const paints = { critical: 'fill-critical', warn: 'fill-warn' }

/** A storage under the frames: name, fill, a tick at the threshold. */
export function StorageGauge({ storage, x, y, width }: Props) {
  const { fraction } = storage
  const { tone } = useFindingsBySubject().meter('storage', fraction)
  const said = fraction === null ? '?' : `${percentQuantity(fraction).value} %`
  return (
    <g aria-hidden="true">
      <text className="font-medium normal-nums" x={x} y={y + 12}>
        {fitText(sanitizeInlineName(storage.storage), width - 48, 12)}
      </text>
      <text
        className={tone ? cx('font-semibold', paints[tone]) : 'fill-ink-3'}
        x={x + width}
        y={y + 12}
        textAnchor="end"
      >
        {said}
      </text>
      <StorageGaugeBar {...{ storage, x, y: y + 18, width, height: 4 }} />
    </g>
  )
}

export function StorageGaugeBar({ storage, x, y, width, height }: Props & { height: number }) {
  const { fraction } = storage
  const { tone, mark } = useFindingsBySubject().meter('storage', fraction)
  if (fraction === null) return <rect className="fill-[url(#hatch)]" x={x} y={y} width={width} height={height} />
  return (
    <>
      <rect className="fill-line" x={x} y={y} width={width} height={height} />
      <rect
        className={tone ? paints[tone] : 'fill-ink-2'}
        x={x}
        y={y}
        width={width * Math.min(1, fraction)}
        height={height}
      />
      {height > 3 && mark !== undefined && (
        <path className="stroke-ink-3" d={`M${x + width * mark} ${y - 2}v${height + 4}`} />
      )}
    </>
  )
}
