import { type FoldedStorage, useOwnFindings } from '../cluster/index.ts'
import { percentFigure } from '../format/index.ts'
import { cx, inSentence } from '../ui/index.ts'
import { fitText } from './fit-text.ts'

type Props = { storage: FoldedStorage; x: number; y: number; width: number }

const paints = { critical: 'fill-critical', warn: 'fill-warn' }

/** A storage under the frames: name, fill, a tick at the threshold. */
export function Tank({ storage, x, y, width }: Props) {
  const { fraction } = storage
  const { tone } = useOwnFindings().meter('storage', fraction)
  const said = fraction === null ? '?' : `${percentFigure(fraction).value} %`
  return (
    <g aria-hidden="true">
      <text className="font-medium normal-nums" x={x} y={y + 12}>
        {fitText(inSentence(storage.storage), width - 48, 12)}
      </text>
      <text
        className={tone ? cx('font-semibold', paints[tone]) : 'fill-ink-3'}
        x={x + width}
        y={y + 12}
        textAnchor="end"
      >
        {said}
      </text>
      <TankBar {...{ storage, x, y: y + 18, width, height: 4 }} />
    </g>
  )
}

export function TankBar({ storage, x, y, width, height }: Props & { height: number }) {
  const { fraction } = storage
  const { tone, mark } = useOwnFindings().meter('storage', fraction)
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
