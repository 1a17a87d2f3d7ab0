import { useT } from '../../messages/index.ts'
import { CheckField } from '../../ui/index.ts'
import type { RunRequest } from '../run-request.ts'

type Props = { runRequest: RunRequest; onChange: (runRequest: RunRequest) => void }

/** The option to start the guest again once it has been forced off. */
export function StartAfterStop({ runRequest, onChange }: Props) {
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
