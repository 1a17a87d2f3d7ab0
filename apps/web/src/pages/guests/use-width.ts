import { useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react'

/** Below the breakpoint `sm`. */
const phoneQuery = '(width < 40.0625rem)'

function onPhoneChange(listener: () => void): () => void {
  const query = matchMedia(phoneQuery)
  query.addEventListener('change', listener)
  return () => query.removeEventListener('change', listener)
}

export const useIsPhone = (): boolean => useSyncExternalStore(onPhoneChange, () => matchMedia(phoneQuery).matches)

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
