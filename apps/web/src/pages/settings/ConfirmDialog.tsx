import { type ReactNode, useState } from 'react'
import { useSubmit } from '../../api/index.ts'
import { DialogForm } from '../../cluster/index.ts'
import { Button } from '../../ui/index.ts'

type Props = {
  /** The label of both the opening button and the confirming one. */
  label: string
  title: string
  lead: ReactNode
  act: () => Promise<void>
}

/** A button that asks for confirmation, stating the consequences, before it acts. */
export function ConfirmDialog({ label, title, lead, act }: Props) {
  const [asks, setAsks] = useState(false)
  const submit = useSubmit(act)
  return (
    <>
      <Button onClick={() => setAsks(true)}>{label}</Button>
      {asks && (
        <DialogForm
          onClose={() => setAsks(false)}
          title={title}
          lead={<p>{lead}</p>}
          submit={submit}
          action={label}
          variant="danger"
        />
      )}
    </>
  )
}
