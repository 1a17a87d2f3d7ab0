import type uPlot from 'uplot'
import { gapsOf, type ChartTable } from './series.ts'

/**
 * A canvas supports neither CSS variables nor light-dark(), so the current colours are read from hidden elements with
 * these classes.
 */
export const colours = { line: 'text-ink-2', fill: 'text-chart-fill', gap: 'text-line-2' }

/** One line with a faint area, further lines dashed, hatching where nothing was read. */
export function plotOptions(
  element: HTMLElement,
  table: ChartTable,
  top: number,
): Omit<uPlot.Options, 'width' | 'height'> {
  const colour = (name: keyof typeof colours) => {
    const probe = element.querySelector(`[data-colour=${name}]`)
    return probe ? getComputedStyle(probe).color : 'gray'
  }
  return {
    legend: { show: false },
    cursor: { show: false },
    padding: [1, 0, 0, 0],
    scales: { x: { time: false }, y: { range: [0, top] } },
    axes: [{ show: false }, { show: false }],
    series: [
      {},
      ...table.values.map((_, index): uPlot.Series => ({
        stroke: colour('line'),
        points: { show: false },
        spanGaps: false,
        ...(index === 0 ? { width: 1.25, fill: colour('fill') } : { width: 1, dash: [3, 3] }),
      })),
    ],
    hooks: { drawClear: [(plot) => drawGaps(plot, table, colour('gap'))] },
  }
}

function drawGaps(plot: uPlot, table: ChartTable, colour: string): void {
  const { ctx, bbox } = plot
  ctx.save()
  ctx.strokeStyle = colour
  ctx.lineWidth = devicePixelRatio
  for (const gap of gapsOf(table)) {
    const from = plot.valToPos(gap.from, 'x', true)
    const to = plot.valToPos(gap.to, 'x', true)
    ctx.save()
    ctx.beginPath()
    ctx.rect(from, bbox.top, Math.max(2, to - from), bbox.height)
    ctx.clip()
    ctx.beginPath()
    for (let x = from - bbox.height; x < to; x += 6 * devicePixelRatio) {
      ctx.moveTo(x, bbox.top + bbox.height)
      ctx.lineTo(x + bbox.height, bbox.top)
    }
    ctx.stroke()
    ctx.restore()
  }
  ctx.restore()
}
