import { useEffect } from 'react'

/** For a page that gets a new headline in place, while a phone is scrolled down to the last form or terminal. */
export function useScrollToTop(when: boolean): void {
  useEffect(() => {
    if (when) window.scrollTo(0, 0)
  }, [when])
}
