import { useMemo } from 'react'
import { guestCountBucketOf } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { CheckField, sortRows } from '../../ui/index.ts'
import { type FilterKey, filterKeys, stateFilters, splitFilterValues } from './filter.ts'
import { FilterValueLabel } from './FilterValueLabel.tsx'
import type { GuestView } from './use-guest-view.ts'

/** The filter menu: every value that occurs, with its count and a checkbox. */
export function FilterMenu({ view }: { view: GuestView }) {
  const t = useT()
  const { all, hasProblem } = view
  const choices = useMemo(() => countChoices(all, hasProblem), [all, hasProblem])
  return (
    <div className="grid gap-3 px-2.5 py-2">
      {filterKeys.map((key) => {
        const counts = choices[key]
        if (counts.size === 0) return null
        const chosen = splitFilterValues(view.search[key])
        return (
          <fieldset key={key} className="max-h-56 min-w-0 overflow-y-auto">
            <legend className="font-medium">{t(`guests:key-${key}`)}</legend>
            {inOrder(key, counts).map(([value, count]) => (
              <CheckField
                key={value}
                checked={chosen.includes(value)}
                onChange={({ target }) =>
                  view.setValues(key, target.checked ? [...chosen, value] : chosen.filter((option) => option !== value))
                }
                label={
                  <>
                    <FilterValueLabel name={key} value={value} />{' '}
                    <span className="text-ink-3">{formatCount(count)}</span>
                  </>
                }
              />
            ))}
          </fieldset>
        )
      })}
    </div>
  )
}

type Counts = Map<string, number>

function countChoices(guests: GuestView['all'], hasProblem: GuestView['hasProblem']): Record<FilterKey, Counts> {
  const found = {
    state: new Map(),
    node: new Map(),
    tag: new Map(),
    pool: new Map(),
    kind: new Map(),
  } satisfies Record<FilterKey, Counts>
  const add = (counts: Counts, value: string) => counts.set(value, (counts.get(value) ?? 0) + 1)
  for (const guest of guests) {
    add(found.state, guestCountBucketOf(guest))
    if (hasProblem(guest)) add(found.state, 'problems')
    if (guest.lock !== null) add(found.state, 'locked')
    add(found.node, guest.node)
    add(found.kind, guest.kind)
    if (guest.pool !== null) add(found.pool, guest.pool)
    for (const tag of guest.tags) add(found.tag, tag)
  }
  return found
}

const inOrder = (key: FilterKey, counts: Counts) =>
  sortRows(
    [...counts],
    ([value]) => (key === 'state' ? stateFilters.findIndex((filter) => filter === value) : value),
    false,
  )
