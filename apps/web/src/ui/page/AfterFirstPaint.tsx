import { type ReactNode, useDeferredValue } from 'react'

/**
 * Renders secondary sections in the background. The router renders a page synchronously and runs all its effects before
 * it is painted, so their requests and tables would delay the header. Nothing may follow them in the layout.
 */
export function AfterFirstPaint({ children }: { children: ReactNode }) {
  return useDeferredValue(true, false) ? children : null
}
