import { type ReactNode, useState } from 'react'
import { useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Dialog } from '../../ui/index.ts'

type Props = {
  /** The label of both the opening button and the confirming one. */
  label: string
  title: string
  lead: ReactNode
  act: () => Promise<void>
}

/** A button that asks for confirmation, stating the consequences, before it acts. */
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
            <Button variant="quiet" onClick={() => setAsks(false)}>
              {t('cancel')}
            </Button>
            <Button variant="danger" busy={submit.busy} onClick={() => submit.run()}>
              {label}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  )
}
