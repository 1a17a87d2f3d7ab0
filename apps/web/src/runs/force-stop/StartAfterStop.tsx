import { useT } from '../../messages/index.ts'
import { CheckField } from '../../ui/index.ts'
import type { RunRequest } from '../run-request.ts'

type Props = { runRequest: RunRequest; onChange: (runRequest: RunRequest) => void }

/** The choice that a dialog shows above its button. */
export function PlanChoice({ runRequest, onChange }: Props) {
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
