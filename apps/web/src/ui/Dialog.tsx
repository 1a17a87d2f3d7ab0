import { Dialog as Base } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import { cx } from './cx.ts'

const places = {
  /** Centred; on a phone at the bottom, within reach of the thumb. */
  centre:
    'max-h-[calc(100dvh-2rem)] max-sm:inset-x-0 max-sm:bottom-0 max-sm:rounded-t-[0.875rem] max-sm:px-4 sm:top-1/2 sm:left-1/2 sm:w-120 sm:-translate-1/2 sm:rounded-lg',
  /** At the right edge, so that the page stays visible; on a phone at the bottom. */
  edge: 'inset-y-0 right-0 w-[min(32rem,calc(100vw-2rem))] max-sm:inset-x-0 max-sm:top-auto max-sm:max-h-[85dvh] max-sm:w-full max-sm:rounded-t-lg',
}

type Props = {
  open: boolean
  onClose: () => void
  title: string
  lead?: ReactNode
  /** Makes the backdrop opaque, hiding the page and its other dialogs. */
  hidesPage?: boolean
  children: ReactNode
}

function Floating({
  place,
  open,
  onClose,
  title,
  lead,
  hidesPage = false,
  children,
}: Props & { place: keyof typeof places }) {
  return (
    <Base.Root open={open} onOpenChange={(next) => !next && onClose()}>
      <Base.Portal>
        <Base.Backdrop className={cx('fixed inset-0', hidesPage ? 'z-40 bg-ground' : 'z-21 bg-scrim')} />
        <Base.Popup
          // React passes events on through a portal, which would also submit the form that has opened the dialog.
          onSubmit={(event) => event.stopPropagation()}
          className={cx(
            'fixed grid grid-cols-1 content-start gap-4 overflow-y-auto bg-sheet p-6 shadow-pop forced-colors:border',
            hidesPage ? 'z-40' : 'z-21',
            places[place],
          )}
        >
          <Base.Title className="text-xl leading-snug font-medium wrap-anywhere">{title}</Base.Title>
          {lead !== undefined && (
            <Base.Description render={<div />} className="text-sm text-ink-2">
              {lead}
            </Base.Description>
          )}
          {children}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}

/** A modal dialog, for a question before an action. */
export const Dialog = (props: Props) => <Floating place="centre" {...props} />

/** A side panel, for details or a longer form without leaving the page. */
export const Sheet = (props: Props) => <Floating place="edge" {...props} />
