import { useEffect, useRef, useState } from 'react'
import uPlot from 'uplot'
import { colours, plotOptions } from './plot-options.ts'
import type { ChartTable } from './series.ts'

/** The lines of a chart. They fill the element around them. */
export function Plot({ table, top }: { table: ChartTable; top: number }) {
  const box = useRef<HTMLDivElement>(null)
  const theme = useThemeChange()
  useEffect(() => {
    const element = box.current
    if (!element) return undefined
    const size = () => ({ width: element.clientWidth, height: element.clientHeight })
    const drawn = new uPlot({ ...plotOptions(element, table, top), ...size() }, [table.times, ...table.values], element)
    const observer = new ResizeObserver(() => drawn.setSize(size()))
    observer.observe(element)
    return () => {
      observer.disconnect()
      drawn.destroy()
    }
  }, [table, top, theme])
  return (
    <div
      className="absolute inset-0 overflow-hidden [&_canvas]:absolute [&_canvas]:inset-0 [&_canvas]:size-full"
      ref={box}
    >
      {Object.entries(colours).map(([name, style]) => (
        <i key={name} hidden data-colour={name} className={style} />
      ))}
    </div>
  )
}

/** A counter that increases when the theme changes, because a canvas does not repaint by itself. */
function useThemeChange(): number {
  const [count, setCount] = useState(0)
  useEffect(() => {
    const changed = () => setCount((before) => before + 1)
    const dark = matchMedia('(prefers-color-scheme: dark)')
    dark.addEventListener('change', changed)
    const observer = new MutationObserver(changed)
    observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
    return () => {
      dark.removeEventListener('change', changed)
      observer.disconnect()
    }
  }, [])
  return count
}
