import { useQuery } from '@tanstack/react-query'
import { pve } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { inSentence } from '../../ui/index.ts'
import { ChoiceField, type ChoiceProps } from './ChoiceField.tsx'

/** The pools of the listed guests are known at once. Only PVE's list has the empty ones. */
export function PoolField(props: Omit<ChoiceProps, 'options'>) {
  const listed = useQuery(pve(useClusterId(), 'pools', {})).data?.data ?? []
  const used = useGuests().rows.flatMap(({ pool }) => pool ?? [])
  const pools = [...new Set([...used, ...listed.map(({ poolid }) => poolid)])].toSorted()
  return <ChoiceField {...props} options={pools.map((pool) => ({ value: pool, label: inSentence(pool, 60) }))} />
}
