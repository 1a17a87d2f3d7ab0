import { type GuestRow, type RunPlan, uncheckedRequest } from '@steward/contracts'
import { findForm, needsConfig, type FormContext } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import { Link, useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { pveQuery } from '../api/index.ts'
import { guestAuditPermission, PveQueryBoundary, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { RowPlan, useEditorControls } from '../row-editor/index.ts'
import { type FormRequest, PlanDetails, translateRunMessage } from '../runs/index.ts'
import { Dialog, sanitizeInlineName } from '../ui/index.ts'
import { RowForm } from './RowForm.tsx'

export type FormDialogProps = { request: FormRequest; label: string; onClose: () => void }

/** An everyday change of one guest: its main fields, what it does, and the button. All else is under Details. */
export function FormDialog(props: FormDialogProps) {
  const t = useT()
  const { runbook, guest } = props.request
  const [form] = useState(() => findForm(runbook))
  if (!form) throw new Error(`the runbook ${runbook} has no form`)
  const name = sanitizeInlineName(guest.name ?? guest.id, 63)
  const title = translateRunMessage(t, { key: form.title, params: { name } })
  return (
    <Dialog open onClose={props.onClose} title={title} lead={title.includes(name) ? undefined : name}>
      {needsConfig(form) ? <WithConfig {...props} guest={guest} /> : <Content {...props} config={null} />}
    </Dialog>
  )
}

function WithConfig({ guest: { id, node, kind, vmid }, ...props }: FormDialogProps & { guest: GuestRow }) {
  const query = useQuery(pveQuery(useClusterId(), 'guestConfig', { node, kind, vmid }))
  return (
    <PveQueryBoundary query={query} right={guestAuditPermission(id)}>
      {(config) => <Content {...props} config={config} />}
    </PveQueryBoundary>
  )
}

function focusFirstField(element: HTMLElement | null): void {
  const field = element?.querySelector<HTMLElement>('input, select')
  field?.focus()
  if (field instanceof HTMLInputElement) field.select()
}

function Content({ request, label, config, onClose }: FormDialogProps & Pick<FormContext, 'config'>) {
  const { runbook, guest, main, opensResult } = request
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const [plan, setPlan] = useState<RunPlan | null>(null)
  const [isWizard] = useState(() => (findForm(runbook)?.steps.length ?? 0) > 1)
  const { formId, press, cancel } = useEditorControls(onClose)
  const blocked = plan?.checks.flatMap(({ waysOut = [] }) =>
    waysOut.flatMap((way) => (way.kind === 'field' ? (way.field ?? []) : [])),
  )
  return (
    <RowForm
      runbook={runbook}
      names={undefined}
      main={[...main, ...(blocked ?? [])]}
      config={config}
      given={{ vmid: guest.id }}
      first={{}}
    >
      {({ fields, rareFields, input, entered = {} }) => (
        // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the fields inside
        <div ref={focusFirstField} onKeyDown={press} className="-mb-3 grid grid-cols-1 gap-4">
          {fields}
          {isWizard && (
            <Link
              {...paths.askRun(cluster, { runbook, vmid: guest.id, given: entered })}
              className="link-action tap justify-self-start text-sm"
            >
              {t('actions:moreOptions')}
            </Link>
          )}
          {input ? (
            <RowPlan
              runRequest={uncheckedRequest({ runbook, input })}
              {...{ label, formId, cancel, onClose }}
              isInDialog
              onPlan={setPlan}
              onStarted={opensResult ? (id) => void router.navigate(paths.run(cluster, id)) : undefined}
            />
          ) : (
            <p className="-ms-2">{cancel}</p>
          )}
          <PlanDetails plan={input && plan} fields={rareFields} />
        </div>
      )}
    </RowForm>
  )
}
