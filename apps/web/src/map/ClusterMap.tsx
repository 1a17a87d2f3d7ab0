import { Link, useNavigate } from '@tanstack/react-router'
import { type KeyboardEvent, memo, type MouseEvent, type PointerEvent, useMemo, useRef, useState } from 'react'
import { type ClusterData, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { cx } from '../ui/index.ts'
import { describeMapCell, describeNodeFrame } from './descriptions.ts'
import { layOutMap } from './layout.ts'
import { NodeFrameDrawing } from './NodeFrameDrawing.tsx'
import { drawCells } from './paths.ts'
import { cellOrigin, type MapLayout, type MapPosition, mapPositionAt } from './shape.ts'
import { StorageGauge } from './StorageGauge.tsx'

type Props = { clusterData: ClusterData; busy: ReadonlySet<string>; width: number }

export function ClusterMap({ clusterData, busy, width }: Props) {
  const t = useT()
  const { nodes, guests, storages, cluster } = clusterData
  const { quorum } = cluster
  const shape = useMemo(
    () => layOutMap({ nodes, guests, storages, quorum, busy, width }),
    [nodes, guests, storages, quorum, busy, width],
  )
  const { spot, handlers, onFrameKey, onFrameFocus } = useSpots(shape)
  return (
    <>
      <svg
        className="block max-w-full touch-manipulation overflow-visible fill-ink text-[12px] tabular-nums forced-color-adjust-none"
        width={shape.width}
        height={shape.height}
        viewBox={`0 0 ${shape.width} ${shape.height}`}
        role="group"
        aria-label={t('overview:mapLabel')}
        {...handlers}
      >
        {shape.frames.map((frame, index) => (
          <NodeFrameDrawing
            key={frame.node.id}
            frame={frame}
            detail={shape.detail}
            onKey={(event) => onFrameKey(event, index)}
            onFocus={() => onFrameFocus(index)}
          />
        ))}
        {shape.grounds.map(({ from, to, y, gone }) => (
          <path
            key={`${from} ${y}`}
            className={cx(
              'pointer-events-none',
              gone ? 'stroke-critical stroke-[1.5] [stroke-dasharray:3_4]' : 'stroke-ink stroke-2',
            )}
            d={`M${from} ${y}H${to}`}
          />
        ))}
        <CellLayer shape={shape} />
        {shape.shared.map((storage, index) => (
          <StorageGauge key={storage.id} storage={storage} {...sharedPlace(shape, index)} />
        ))}
        <Highlight shape={shape} spot={spot} />
      </svg>
      <MapReadout shape={shape} spot={spot} />
    </>
  )
}

function sharedPlace(shape: MapLayout, index: number) {
  const perLine = shape.width > 700 ? 2 : 1
  const gap = 28
  const width = (shape.width - gap * (perLine - 1)) / perLine
  return { x: (index % perLine) * (width + gap), y: shape.sharedTop + Math.floor(index / perLine) * 30, width }
}

function Highlight({ shape, spot }: { shape: MapLayout; spot: MapPosition | null }) {
  const frame = spot && shape.frames[spot.frame]
  if (!frame || spot.cell === null) return null
  const { x, y } = cellOrigin(frame.grid, spot.cell)
  const { size } = frame.grid
  return (
    <rect
      className="pointer-events-none fill-none stroke-accent stroke-2"
      x={x - 2.5}
      y={y - 2.5}
      width={size + 5}
      height={size + 5}
      rx="1.5"
    />
  )
}

/** Tracks the highlighted cell, for mouse, touch and keyboard. */
function useSpots(shape: MapLayout) {
  const cluster = useClusterId()
  const navigate = useNavigate()
  const [held, setSpot] = useState<MapPosition | null>(null)
  const byFinger = useRef(false)
  // Guests come and go between readings, so drop a highlight whose cell no longer exists.
  const frame = held && shape.frames[held.frame]
  const spot = frame && (held.cell === null || held.cell < frame.cells.length) ? held : null
  const at = (event: MouseEvent<SVGSVGElement>): MapPosition | null => {
    const box = event.currentTarget.getBoundingClientRect()
    return mapPositionAt(shape, event.clientX - box.left, event.clientY - box.top)
  }
  const guestAt = (of: MapPosition | null) => {
    const cell = of && of.cell !== null ? shape.frames[of.frame]?.cells[of.cell] : undefined
    return cell?.guests.length === 1 ? cell.guests[0] : undefined
  }
  const handlers = {
    onPointerMove: (event: PointerEvent<SVGSVGElement>) => {
      if (event.pointerType === 'touch') return
      const next = at(event)
      if (next?.frame !== spot?.frame || next?.cell !== spot?.cell) setSpot(next)
    },
    onPointerLeave: (event: PointerEvent<SVGSVGElement>) => event.pointerType !== 'touch' && setSpot(null),
    onPointerDown: (event: PointerEvent<SVGSVGElement>) => {
      byFinger.current = event.pointerType === 'touch'
    },
    onClickCapture: (event: MouseEvent<SVGSVGElement>) => {
      const hit = at(event)
      // Enter on the keyboard arrives as a click without coordinates.
      if (hit === null || hit.cell === null || event.detail === 0 || event.metaKey || event.ctrlKey) return
      event.preventDefault()
      event.stopPropagation()
      const guest = guestAt(hit)
      // A finger covers the guest that it touches: the first tap only shows its name, with a link below the map.
      if (byFinger.current || !guest) setSpot(hit)
      else void navigate(paths.guest(cluster, guest.id))
    },
  }
  const onFrameKey = (event: KeyboardEvent, index: number) => {
    const grid = shape.frames[index]?.grid
    const count = shape.frames[index]?.cells.length ?? 0
    if (!grid || count === 0) return
    const cell = spot?.frame === index ? spot.cell : null
    const guest = guestAt(cell === null ? null : { frame: index, cell })
    if (event.key === 'Enter' && guest) {
      event.preventDefault()
      void navigate(paths.guest(cluster, guest.id))
      return
    }
    const steps = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: grid.cols, ArrowUp: -grid.cols }
    const step = Object.entries(steps).find(([key]) => key === event.key)?.[1]
    if (step === undefined) return
    event.preventDefault()
    const next = cell === null ? 0 : Math.max(0, Math.min(count - 1, cell + step))
    setSpot({ frame: index, cell: next })
  }
  const onFrameFocus = (index: number) => setSpot({ frame: index, cell: null })
  return { spot, handlers, onFrameKey, onFrameFocus }
}

/** The cell styles, in drawing order. */
const variants = [
  ['low', 'fill-ink/40'],
  ['mid', 'fill-ink/68'],
  ['high', 'fill-ink'],
  ['busy', 'stroke-accent stroke-[1.2] [stroke-dasharray:3_2]'],
  ['stopped', 'stroke-ink-3 stroke-[1.2]'],
  ['off', 'stroke-ink-3 stroke-[1.5]'],
  ['paused', 'stroke-ink-3 stroke-[1.2]'],
  ['half', 'fill-ink-2'],
  [
    'unknown',
    'fill-[url(#hatch)] stroke-unknown [stroke-dasharray:2_2] group-data-tiny/cells:fill-line group-data-tiny/cells:[stroke-dasharray:1.5_1.5]',
  ],
  ['task', 'stroke-accent stroke-[1.25] [stroke-dasharray:4_2]'],
  ['lock', 'stroke-notice stroke-2 group-data-tiny/cells:stroke-[1.4]'],
  ['warn', 'fill-warn-fill stroke-warn'],
  ['critical', 'fill-critical-fill stroke-ground stroke-[0.75]'],
  ['slit', 'stroke-on-critical stroke-2'],
] as const

/** Draws all guests as about a dozen SVG paths. Pointer events pass through to the frames. */
const CellLayer = memo(function CellLayer({ shape }: { shape: MapLayout }) {
  const drawn = useMemo(() => drawCells(shape), [shape])
  const tiny = (shape.frames[0]?.grid.size ?? 0) < 9
  return (
    <g className="group/cells pointer-events-none fill-none" data-tiny={tiny || undefined} aria-hidden="true">
      {variants.map(
        ([variant, paint]) => drawn[variant] !== '' && <path key={variant} className={paint} d={drawn[variant]} />,
      )}
    </g>
  )
})

/** The caption that names the highlighted cell. Its space is always reserved, so that the layout does not shift. */
function MapReadout({ shape, spot }: { shape: MapLayout; spot: MapPosition | null }) {
  const t = useT()
  const cluster = useClusterId()
  const frame = spot ? shape.frames[spot.frame] : undefined
  const cell = frame && spot && spot.cell !== null ? frame.cells[spot.cell] : undefined
  const guest = cell?.guests.length === 1 ? cell.guests[0] : undefined
  return (
    <div
      className={cx(
        'flex min-h-12 flex-wrap items-baseline gap-x-4 gap-y-0.5 pt-2.5 text-sm text-ink-2 max-md:min-h-18 max-md:content-start max-md:pb-2',
        spot && 'sticky bottom-0 bg-ground max-lg:bottom-14',
      )}
    >
      <p className="max-w-[110ch]" aria-live="polite">
        {cell && frame
          ? describeMapCell(cell, frame.node.name, t)
          : frame
            ? describeNodeFrame(frame, t)
            : t('overview:mapHint')}
      </p>
      {guest && (
        <Link
          {...paths.guest(cluster, guest.id)}
          className="link max-md:inline-flex max-md:min-h-touch max-md:min-w-touch max-md:items-center"
        >
          {t('overview:cellOpen')}
        </Link>
      )}
      {!guest && shape.perCell > 1 && <p className="text-ink-3">{t('overview:mapPacked', { count: shape.perCell })}</p>}
    </div>
  )
}
