import type { GuestRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import type { KeyboardEvent } from 'react'
import { guestName, guestStateDisplay, nodeStateDisplay, useClusterId, useFindingsBySubject } from '../cluster/index.ts'
import { formatCount, formatPercent } from '../format/index.ts'
import { type T, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { cx, sanitizeInlineName, StatusIcon } from '../ui/index.ts'
import { memoryShare, percentOrUnknown, describeNodeFrame, describeNodeState } from './descriptions.ts'
import { fitText, textWidth } from './fit-text.ts'
import { isNodeUnreachable } from './membership-line.ts'
import { cellOrigin, type MapDetailLevel, type NodeFrame } from './shape.ts'
import { StorageGauge, StorageGaugeBar } from './StorageGauge.tsx'

type Props = { frame: NodeFrame; detail: MapDetailLevel; onKey: (event: KeyboardEvent) => void; onFocus: () => void }

const walls = {
  well: 'stroke-line-control',
  gone: 'stroke-critical [stroke-dasharray:4_3]',
  away: 'stroke-unknown [stroke-dasharray:2_3]',
  maintained: 'stroke-frozen stroke-[1.5] [stroke-dasharray:1_3]',
}

export function NodeFrameDrawing({ frame, detail, onKey, onFocus }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { node, x, y, width, height } = frame
  const gone = isNodeUnreachable(frame)
  const variant = gone ? 'gone' : !reachOf(node).isMember ? 'away' : node.maintenance ? 'maintained' : 'well'
  return (
    <>
      <g aria-hidden="true">
        <path className={cx('fill-none', walls[variant])} d={`M${x} ${y + height}V${y}H${x + width}V${y + height}`} />
        {gone && <rect className="fill-[url(#hatch)] opacity-60" x={x} y={y} width={width} height={height} />}
        {!gone && (
          <>
            <Wall x={x} frame={frame} kind="cpu" fraction={node.cpu} />
            <Wall x={x + width - frame.wall} frame={frame} kind="memory" fraction={memoryShare(node)} />
          </>
        )}
        <Votes frame={frame} />
        {detail === 'named' ? <NamedHead frame={frame} /> : <FootLabel frame={frame} />}
        {detail === 'named' && <NamedCells frame={frame} />}
        {detail === 'named' &&
          frame.tanks.map((storage, index) => (
            <StorageGauge key={storage.id} storage={storage} x={x} y={y + height + 10 + index * 30} width={width} />
          ))}
      </g>
      {/* The link lies over the drawing and says all of it in a sentence; the drawing's own words would be read twice. */}
      <Link
        {...paths.node(cluster, node.name)}
        className="group outline-0 focus-visible:shadow-none"
        aria-label={describeNodeFrame(frame, t)}
        aria-description={frame.cells.length > 0 ? t('overview:frameArrows') : undefined}
        onKeyDown={onKey}
        onFocus={onFocus}
        preload={false}
      >
        <rect
          className="fill-transparent group-hover:stroke-line-2 group-focus-visible:stroke-accent group-focus-visible:stroke-2"
          x={x - 3}
          y={y - 9}
          width={width + 6}
          height={height + (detail === 'named' ? 14 : 44)}
          rx="3"
        />
      </Link>
    </>
  )
}

/** A frame's side wall, drawn as a gauge that fills from the bottom. */
function Wall({
  x,
  frame,
  kind,
  fraction,
}: {
  x: number
  frame: NodeFrame
  kind: 'cpu' | 'memory'
  fraction: number | null
}) {
  const { tone } = useFindingsBySubject().meter(kind, fraction)
  const { y, height, wall } = frame
  if (fraction === null || frame.node.stalledSince !== null)
    return <rect className="fill-[url(#hatch)]" x={x} y={y} width={wall} height={height} />
  const filled = height * Math.max(0, Math.min(1, fraction))
  const paint = tone === 'critical' ? 'fill-critical' : tone === 'warn' ? 'fill-warn' : 'fill-ink-2'
  return (
    <>
      <rect className="fill-line" x={x} y={y} width={wall} height={height} />
      <rect className={paint} x={x} y={y + height - filled} width={wall} height={filled} />
    </>
  )
}

function Votes({ frame }: { frame: NodeFrame }) {
  if (frame.votes === 0) return null
  const count = Math.min(3, frame.votes)
  const radius = frame.width > 200 ? 4.5 : 3.25
  const variant = frame.present
    ? 'stroke-ground'
    : cx('fill-ground [stroke-dasharray:2_1.6]', frame.present === null ? 'stroke-unknown' : 'stroke-critical')
  const first = frame.x + frame.width / 2 - ((count - 1) * radius * 2.6) / 2
  return Array.from({ length: count }, (_, index) => (
    <circle
      key={index}
      className={cx('stroke-[1.5]', variant)}
      cx={first + index * radius * 2.6}
      cy={frame.y}
      r={radius}
    />
  ))
}

function useHeadMark(frame: NodeFrame) {
  const t = useT()
  const display = nodeStateDisplay(frame.node, t)
  const variants = new Set(frame.cells.map((cell) => cell.variant))
  if (display.mark !== 'ok') return display.mark
  const mark = variants.has('critical') ? ('critical' as const) : variants.has('warn') ? ('warn' as const) : null
  return mark
}

function NamedHead({ frame }: { frame: NodeFrame }) {
  const t = useT()
  const { node, x, y, width, wall } = frame
  const mark = useHeadMark(frame)
  const left = x + wall + 12
  const caption = reachOf(node).isMember
    ? t('overview:frameLoad', {
        cpu: percentOrUnknown(node.cpu, t),
        memory: percentOrUnknown(memoryShare(node), t),
      })
    : describeNodeState(frame, t)
  const room = width - wall * 2 - 24
  const name = fitText(sanitizeInlineName(node.name, 40), room * 0.45, 15)
  const roomForCaption = room - (mark ? 18 : 0) - textWidth(name, 15) - 8
  return (
    <>
      {mark && (
        <g transform={`translate(${left} ${y + 15.5})`}>
          <StatusIcon name={mark} />
        </g>
      )}
      <text className="text-[15px] font-semibold normal-nums" x={left + (mark ? 18 : 0)} y={y + 26}>
        {name}
      </text>
      <text className="fill-ink-3" x={x + width - wall - 12} y={y + 26} textAnchor="end">
        {fitText(caption, roomForCaption, 12)}
      </text>
    </>
  )
}

function FootLabel({ frame }: { frame: NodeFrame }) {
  const { node, x, y, width, height } = frame
  const mark = useHeadMark(frame)
  const fullest = frame.tanks[0]
  const line = y + height + 24
  const gone = !reachOf(node).isMember
  const count = gone ? '' : frame.hidden ? '?' : formatCount(frame.guests.length)
  return (
    <>
      {fullest && <StorageGaugeBar storage={fullest} x={x} y={y + height + 4} width={width} height={3} />}
      {mark && (
        <g transform={`translate(${x} ${line - 10})`}>
          <StatusIcon name={mark} size={11} />
        </g>
      )}
      <text className="font-medium normal-nums" x={x + (mark ? 15 : 0)} y={line}>
        {fitText(sanitizeInlineName(node.name, 40), width - (mark ? 15 : 0) - count.length * 7 - 4, 12)}
      </text>
      {count !== '' && (
        <text className="fill-ink-3" x={x + width} y={line} textAnchor="end">
          {count}
        </text>
      )}
    </>
  )
}

const captionClasses = { critical: 'fill-critical', warn: 'fill-warn', other: 'fill-ink-3' }

/** Draws a name and one value beside each cell, where there is room. */
function NamedCells({ frame }: { frame: NodeFrame }) {
  const t = useT()
  const { grid } = frame
  const room = grid.stepX - grid.size - 16
  return frame.cells.map((cell, index) => {
    const [guest] = cell.guests
    if (!guest) return null
    const { x, y } = cellOrigin(grid, index)
    const left = x + grid.size + 9
    const quiet = cell.variant === 'off' || cell.variant === 'stopped' || cell.variant === 'unknown'
    return (
      <g key={guest.id} aria-hidden="true">
        <text className={cx('text-[13px] normal-nums', quiet ? 'fill-ink-2' : 'font-medium')} x={left} y={y + 7}>
          {fitText(guestName(guest), room, 13)}
        </text>
        <text
          className={cx(
            'text-[11.5px]',
            captionClasses[cell.variant === 'critical' || cell.variant === 'warn' ? cell.variant : 'other'],
          )}
          x={left}
          y={y + 21}
        >
          {fitText(factOf(guest, t), room, 11.5)}
        </text>
      </g>
    )
  })
}

function factOf(guest: GuestRow, t: T): string {
  const display = guestStateDisplay(guest, t)
  const runs = guest.state === 'running' && guest.unknown === null && guest.cpu !== null
  return `${guest.id} · ${runs && guest.cpu !== null ? formatPercent(guest.cpu) : display.word}`
}
