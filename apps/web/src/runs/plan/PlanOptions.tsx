import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { CheckField, TextField } from '../../ui/index.ts'
import type { RunRequest } from '../run-request.ts'

type Props = { runRequest: RunRequest; formId: string; onChange: (runRequest: RunRequest) => void }

/** The field that a dialog shows above its plan. */
export function PlanField({ runRequest, formId, onChange }: Props) {
  const t = useT()
  const cluster = useClusterId()
  if (runRequest.runbook !== 'guest-snapshot') return null
  const { input } = runRequest
  const { name } = input
  return (
    <div className="grid gap-1.5">
      <TextField
        label={t('run:snapshotName')}
        form={formId}
        value={name}
        maxLength={40}
        spellCheck={false}
        autoCapitalize="none"
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => onChange({ ...runRequest, input: { ...input, name: target.value } })}
      />
      <Link
        {...paths.askRun(cluster, { runbook: runRequest.runbook, vmid: String(input.vmid), given: { name } })}
        className="link-action justify-self-start text-sm"
      >
        {t('actions:moreOptions')}
      </Link>
    </div>
  )
}

/** The choice that a dialog shows above its button. */
export function PlanChoice({ runRequest, onChange }: Omit<Props, 'formId'>) {
  const t = useT()
  if (runRequest.runbook !== 'guest-rescue') return null
  const { input } = runRequest
  return (
    <CheckField
      label={t('run:startAfter')}
      checked={input.after === 'start'}
      onChange={({ target }) =>
        onChange({ ...runRequest, input: { ...input, after: target.checked ? 'start' : 'off' } })
      }
    />
  )
}
