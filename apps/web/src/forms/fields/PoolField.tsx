import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { ChoiceField, type ChoiceProps } from './ChoiceField.tsx'

/** Chooses a pool. Pools that contain guests are known at once; empty ones come only from PVE's list. */
export function PoolField(props: Omit<ChoiceProps, 'options'>) {
  const listed = useQuery(pveQuery(useClusterId(), 'pools', {})).data?.data ?? []
  const used = useGuests().rows.flatMap(({ pool }) => pool ?? [])
  const pools = [...new Set([...used, ...listed.map(({ poolid }) => poolid)])].toSorted()
  return (
    <ChoiceField {...props} options={pools.map((pool) => ({ value: pool, label: sanitizeInlineName(pool, 60) }))} />
  )
}
