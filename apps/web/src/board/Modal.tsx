import { type ReactNode, useEffect, useRef } from 'react'

type Props = { label: string; onClose: () => void; children: ReactNode }

/** A modal dialog that keeps the focus and closes on Escape. Safari has `<dialog>` only from 15.4. */
export function Modal({ label, onClose, children }: Props) {
  const dialog = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const opener = document.activeElement
    dialog.current?.focus()
    return () => {
      if (opener instanceof HTMLElement) opener.focus()
    }
  }, [])
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key === 'Escape') onClose()
      if (event.key !== 'Tab' || !dialog.current) return
      event.preventDefault()
      const controls = Array.from(dialog.current.querySelectorAll<HTMLElement>(':enabled'))
      if (event.shiftKey) controls.reverse()
      const current = controls.findIndex((control) => control === document.activeElement)
      controls[(current + 1) % controls.length]?.focus()
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [onClose])
  return (
    <div className="board-scrim">
      <div ref={dialog} className="board-dialog" role="dialog" aria-modal aria-label={label} tabIndex={-1}>
        {children}
      </div>
    </div>
  )
}
