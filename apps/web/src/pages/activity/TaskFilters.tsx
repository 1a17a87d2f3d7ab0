import { useMemo } from 'react'
import type { TaskRow } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { FilterBar, sanitizeInlineName, FilterSelect, SearchBox, sortRows } from '../../ui/index.ts'
import { taskGuestId, taskFilters } from './filter.ts'
import { taskTypeLabel } from './TaskLabels.tsx'
import type { TaskView } from './use-task-view.ts'

type Choice = { value: string; label: string }

export function TaskFilters({ view }: { view: TaskView }) {
  const t = useT()
  const { search, change, source, names } = view
  const choices = useMemo(() => {
    const found = (valueOf: (task: TaskRow) => string | null, labelOf: (value: string) => string) => {
      const values = [...new Set(source.rows.map(valueOf))].filter((value) => value !== null && value !== '')
      const options = values.flatMap((value): Choice[] => (value === null ? [] : [{ value, label: labelOf(value) }]))
      return sortRows(options, ({ label }) => label, false)
    }
    return {
      node: found(
        (task) => task.node,
        (node) => sanitizeInlineName(node),
      ),
      type: found(
        (task) => task.type,
        (type) => taskTypeLabel(type, t),
      ),
      user: found(
        (task) => task.user,
        (user) => sanitizeInlineName(user),
      ),
      guest: found(taskGuestId, (guest) => {
        const name = names.now.get(guest)
        return name ? `${sanitizeInlineName(name)} (${guest})` : guest
      }),
    }
  }, [source.rows, names, t])
  const any = t('activity:any')
  return (
    <FilterBar>
      <SearchBox
        searchText={search.q ?? ''}
        onSearch={(q) => change({ q })}
        placeholder={t('activity:placeholder')}
        label={t('activity:searchLabel')}
      />
      <FilterSelect
        label={t('activity:state')}
        value={search.state}
        any={any}
        options={taskFilters.map((state) => ({ value: state, label: t(`activity:state-${state}`) }))}
        onPick={(state) => change({ state })}
      />
      {(['type', 'guest', 'node', 'user'] as const).map((name) => (
        <FilterSelect
          key={name}
          label={t(`activity:${name}`)}
          value={search[name]}
          any={any}
          options={choices[name]}
          onPick={(value) => change({ [name]: value })}
        />
      ))}
    </FilterBar>
  )
}
