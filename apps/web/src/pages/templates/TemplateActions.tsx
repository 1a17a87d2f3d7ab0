import type { TemplateRow } from '@steward/contracts'
import { GuestRowActions } from '../../actions/index.ts'
import { useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export function TemplateActions({ row: { id, clones } }: { row: TemplateRow }) {
  const t = useT()
  const guest = useGuests().rows.find((row) => row.id === id)
  const linked = clones.filter(({ how }) => how === 'linked').map((clone) => clone.name ?? String(clone.vmid))
  const whyKept =
    linked.length === 0 ? null : t('templates:neededBy', { names: sanitizeInlineName(linked.join(', '), 80) })
  return guest ? <GuestRowActions guest={guest} whyKept={whyKept} /> : null
}
