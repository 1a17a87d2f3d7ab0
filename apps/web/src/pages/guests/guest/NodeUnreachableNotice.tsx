import type { GuestRow } from '@steward/contracts'
import { NodeRecoveryLink } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { sanitizeInlineName, UnknownValue } from '../../../ui/index.ts'

/** Shown instead of the sections that need the guest's node, while that node is unreachable. */
export function NodeUnreachableNotice({ guest }: { guest: GuestRow }) {
  const t = useT()
  return (
    <div className="pt-3 pb-7">
      <UnknownValue why={t('guest:away', { node: sanitizeInlineName(guest.node) })} />
      <NodeRecoveryLink node={guest.node} />
    </div>
  )
}
