import { type ReactNode, useState } from 'react'
import { useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Dialog } from '../../ui/index.ts'

type Props = {
  /** The same on the button that asks and on the one that does it. */
  label: string
  title: string
  lead: ReactNode
  act: () => Promise<void>
}

/** A button that does something after one question, with what it costs. */
export function ConfirmDialog({ label, title, lead, act }: Props) {
  const t = useT()
  const [asks, setAsks] = useState(false)
  const submit = useSubmit(act)
  return (
    <>
      <Button onClick={() => setAsks(true)}>{label}</Button>
      {asks && (
        <Dialog open onClose={() => setAsks(false)} title={title} lead={<p>{lead}</p>}>
          <FormError error={submit.error} />
          <div className="flex flex-wrap items-center justify-end gap-2">
            <Button look="quiet" onClick={() => setAsks(false)}>
              {t('cancel')}
            </Button>
            <Button look="danger" busy={submit.busy} onClick={() => submit.run()}>
              {label}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  )
}
