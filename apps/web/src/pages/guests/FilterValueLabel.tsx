import { useT } from '../../messages/index.ts'
import { UntrustedText } from '../../ui/index.ts'
import { type FilterKey, stateFilters } from './filter.ts'

/** The display label of a filter value. */
export function FilterValueLabel({ name, value }: { name: FilterKey; value: string }) {
  const t = useT()
  if (name === 'kind') return t(value === 'lxc' || value === 'ct' ? 'facts:kindLxc' : 'facts:kindQemu')
  const state = name === 'state' ? stateFilters.find((filter) => filter === value) : undefined
  return state ? t(`guests:state-${state}`) : <UntrustedText text={value} max={40} />
}
