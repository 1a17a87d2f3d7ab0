import { useMemo } from 'react'
import { useT } from '../../messages/index.ts'
import { FilterBar, sanitizeInlineName, FilterSelect, SearchBox, sortRows } from '../../ui/index.ts'
import { contentTypeLabel, sortContentTypes, storageTypeLabel } from './labels.ts'
import { groupings, storageFilters } from './lines.ts'
import type { StorageView } from './use-storage-view.ts'

export function StorageFilters({ view: { all, search, grouping, change } }: { view: StorageView }) {
  const t = useT()
  const choices = useMemo(() => {
    const nodes = [...new Set(all.flatMap((line) => line.nodes))].map((node) => ({
      value: node,
      label: sanitizeInlineName(node),
    }))
    const kinds = [...new Set(all.map(({ kind }) => kind))].flatMap((kind) =>
      kind === null ? [] : [{ value: kind, label: storageTypeLabel(kind, t) }],
    )
    const content = sortContentTypes([...new Set(all.flatMap((line) => line.content))])
    return {
      node: sortRows(nodes, ({ label }) => label, false),
      kind: sortRows(kinds, ({ label }) => label, false),
      content: content.map((value) => ({ value, label: contentTypeLabel(value, t) })),
    }
  }, [all, t])
  return (
    <FilterBar rows={all.length} isActive={Object.keys(search).some((name) => name !== 'sort')}>
      <SearchBox
        searchText={search.q ?? ''}
        onSearch={(q) => change({ q })}
        placeholder={t('storage:placeholder')}
        label={t('storage:searchLabel')}
      />
      <FilterSelect
        label={t('storage:state')}
        value={search.state}
        any={t('storage:any')}
        options={storageFilters.map((state) => ({ value: state, label: t(`storage:state-${state}`) }))}
        onPick={(state) => change({ state })}
      />
      {(['node', 'kind', 'content'] as const).map((name) => (
        <FilterSelect
          key={name}
          label={t(`storage:${name}`)}
          value={search[name]}
          any={t('storage:any')}
          options={choices[name]}
          onPick={(value) => change({ [name]: value })}
        />
      ))}
      <FilterSelect
        label={t('storage:groupBy')}
        value={grouping === 'none' ? undefined : grouping}
        any={t('storage:group-none')}
        options={groupings.flatMap((value) =>
          value === 'none' ? [] : [{ value, label: t(`storage:group-${value}`) }],
        )}
        onPick={(group) => change({ group })}
      />
    </FilterBar>
  )
}
