let hasInput = false
let isOutdated = false

/**
 * Records that the user has typed something. Not tied to a field: a multi-step form also holds input whose fields are
 * no longer shown.
 */
export function markUnsavedInput(): void {
  hasInput = true
}

/** Loads the new release. If the user has typed something on this page, that waits until they leave it. */
export function reloadAfterUpdate(): void {
  if (hasInput) isOutdated = true
  else location.reload()
}

/** Called by the router when another page has opened. */
export function handlePageChange(): void {
  if (isOutdated) location.reload()
  hasInput = false
  isOutdated = false
}
