import { lazy, Suspense } from 'react'
import { ClusterContext } from '../cluster/index.ts'
import { closeConfirmation, useRunHostState } from '../runs/index.ts'
import { WithRunStrings } from '../ui/index.ts'

const FormDialog = lazy(async () => ({ default: (await import('../forms/index.ts')).FormDialog }))

/** Shows what `openFormDialog` asks for, on every page. */
export function FormDialogHost() {
  const { form } = useRunHostState()
  if (!form) return null
  return (
    <WithRunStrings>
      <ClusterContext value={form.cluster}>
        <Suspense>
          <FormDialog request={form.request} label={form.label} onClose={closeConfirmation} />
        </Suspense>
      </ClusterContext>
    </WithRunStrings>
  )
}
