import type { GuestRow } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { inSentence, Unknown } from '../../../ui/index.ts'

/** Shown instead of the sections that need the guest's node, while that node is unreachable. */
export function Away({ guest }: { guest: GuestRow }) {
  const t = useT()
  return (
    <div className="pt-3 pb-7">
      <Unknown why={t('guest:away', { node: inSentence(guest.node) })} />
    </div>
  )
}
