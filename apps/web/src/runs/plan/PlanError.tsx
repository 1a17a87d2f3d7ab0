import { textPropertiesOf } from '@steward/contracts'
import type { ApiError } from '../../api/index.ts'
import { ErrorNotice, isOnUnreachableNode, NodeRecoveryLink, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Notice } from '../../ui/index.ts'
import type { RunRequest } from '../run-request.ts'
import { translateRunMessage } from '../run-strings.ts'

type Props = { error: ApiError; runRequest: RunRequest; onAgain: () => void }

/** Why there is no plan. Retrying cannot help while the guest's node is offline. */
export function PlanError({ error, runRequest, onAgain }: Props) {
  const t = useT()
  const { vmid } = textPropertiesOf(runRequest.input)
  const guest = useGuests().rows.find(({ id }) => id === vmid)
  const isAboutNode = error.code === 'pve-node-away' || error.body?.node !== undefined
  return (
    <div>
      {guest?.unknown === 'node-offline' && isAboutNode && (error.body?.node ?? guest.node) === guest.node ? (
        <Notice tone="warn">{translateRunMessage(t, { key: 'system.offline', params: { node: guest.node } })}</Notice>
      ) : (
        <ErrorNotice error={error} onAgain={onAgain} />
      )}
      {guest && isOnUnreachableNode(guest) && <NodeRecoveryLink node={guest.node} />}
    </div>
  )
}
