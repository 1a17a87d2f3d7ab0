import { useLayoutEffect, useRef, useState } from 'react'
import { useMediaQuery } from '../../ui/index.ts'

/** Below the breakpoint `sm`. */
export const useIsPhone = (): boolean => useMediaQuery('(width < 40.0625rem)')

/** The width of an element in rem; null until it is measured, which happens before the first paint. */
export function useWidth() {
  const ref = useRef<HTMLDivElement>(null)
  const [width, setWidth] = useState<number | null>(null)
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return undefined
    const measure = () =>
      setWidth(element.clientWidth / Number.parseFloat(getComputedStyle(document.documentElement).fontSize))
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return [ref, width] as const
}
