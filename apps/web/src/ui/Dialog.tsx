import { Dialog as Base } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import { cx } from './cx.ts'

const places = {
  centre: 'top-1/2 left-1/2 max-h-[calc(100dvh-2rem)] w-[min(30rem,calc(100vw-2rem))] -translate-1/2 rounded-lg',
  /** At the right edge, on a phone at the foot: the page beside it stays in sight. */
  edge: 'inset-y-0 right-0 w-[min(32rem,calc(100vw-2rem))] max-sm:inset-x-0 max-sm:top-auto max-sm:max-h-[85dvh] max-sm:w-full max-sm:rounded-t-lg',
}

type Props = {
  open: boolean
  onClose: () => void
  title: string
  lead?: ReactNode
  /** Nothing of the page, or of its other dialogs, shows through. */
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
          className={cx(
            'fixed grid content-start gap-4 overflow-y-auto bg-sheet p-6 shadow-pop forced-colors:border',
            hidesPage ? 'z-40' : 'z-21',
            places[place],
          )}
        >
          <Base.Title className="text-lg leading-snug font-semibold">{title}</Base.Title>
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

/** A question before something is done. */
export const Dialog = (props: Props) => <Floating place="centre" {...props} />

/** More about one thing, or a longer form, without leaving the page. */
export const Sheet = (props: Props) => <Floating place="edge" {...props} />
