import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { useT } from '../messages/index.ts'
import { Button, cx } from '../ui/index.ts'

type Props = {
  fields: ReactNode
  comparison?: ReactNode
  children: (frame: { formId: string; cancel: ReactNode }) => ReactNode
  onClose: () => void
}

const column = 'grid grid-cols-1 content-start gap-3'
const divided = `${column} border-line text-sm max-lg:border-t max-lg:pt-3 lg:border-s lg:ps-6`

/** The columns of an open row: fields, before and after, and the plan. */
export function EditorFrame({ fields, comparison, children, onClose }: Props) {
  const { formId, press, cancel } = useEditorControls(onClose)
  const frame = useRef<HTMLDivElement>(null)
  useEffect(() => {
    frame.current?.querySelector<HTMLElement>('input, select, button')?.focus({ preventScroll: true })
    frame.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the fields inside
    <div
      ref={frame}
      onKeyDown={press}
      className={cx('grid scroll-my-20 grid-cols-1 gap-x-6 gap-y-3', comparison ? 'lg:grid-cols-3' : 'lg:grid-cols-2')}
    >
      <div className={column}>{fields}</div>
      {comparison && <div className={divided}>{comparison}</div>}
      <div className={divided}>{children({ formId, cancel })}</div>
    </div>
  )
}

/** Enter starts the plan of an open row; Escape and the Cancel button close it. */
export function useEditorControls(onClose: () => void) {
  const t = useT()
  const formId = useId()
  const press = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Escape') onClose()
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return
    event.preventDefault()
    document.forms.namedItem(formId)?.requestSubmit()
  }
  const cancel = (
    <Button variant="quiet" onClick={onClose}>
      {t('cancel')}
    </Button>
  )
  return { formId, press, cancel }
}
