type Life = {
  /** Called when the user leaves the page, which may stay in memory with its open connections. */
  left: () => void
  /** Called when the page is restored from the back/forward cache. */
  back: () => void
}

/**
 * Browsers keep closed pages in memory for the Back button (back/forward cache). An open stream there still takes one of
 * the six connections that all pages of Steward share, so streams are closed in the meantime.
 */
export function onBackForwardCache({ left, back }: Life): () => void {
  const shown = ({ persisted }: PageTransitionEvent) => persisted && back()
  window.addEventListener('pagehide', left)
  window.addEventListener('pageshow', shown)
  return () => {
    window.removeEventListener('pagehide', left)
    window.removeEventListener('pageshow', shown)
  }
}
