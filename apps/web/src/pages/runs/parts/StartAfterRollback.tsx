import { propertiesOf } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'
import type { RunRequest } from '../../../runs/index.ts'
import { CheckField } from '../../../ui/index.ts'

/**
 * The option to start the guest afterwards. It is stored in the URL and changes the plan. Hidden if the snapshot
 * includes the memory.
 */
export function StartAfterRollback({ runRequest }: { runRequest: RunRequest }) {
  const t = useT()
  const { change } = useUrlSearch()
  const input = propertiesOf(runRequest.input)
  if (typeof input['start'] !== 'boolean') return null
  return (
    <CheckField
      label={t('run:startAfter')}
      checked={input['start']}
      onChange={({ target }) => change({ input: JSON.stringify({ ...input, start: target.checked }) })}
    />
  )
}
