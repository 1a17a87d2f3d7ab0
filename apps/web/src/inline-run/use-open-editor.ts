import { useState } from 'react'

/**
 * Tracks which editor of a page is open. When it closes, the focus returns to the button whose `data-edit` has the same
 * name.
 */
export function useOpenEditor(first: string | null = null) {
  const [open, setOpen] = useState(first)
  const close = () => {
    setOpen(null)
    const selector = `[data-edit="${CSS.escape(open ?? '')}"]`
    requestAnimationFrame(() => document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true }))
  }
  return { open, setOpen, close }
}
