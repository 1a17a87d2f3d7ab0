import { useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { FilterBar, SearchBox } from '../../ui/index.ts'

export function ActivitySearch() {
  const t = useT()
  const { search, change } = useUrlSearch()
  return (
    <FilterBar>
      <SearchBox
        searchText={search.q ?? ''}
        onSearch={(q) => change({ q })}
        label={t('activity:searchChanges')}
        placeholder={t('activity:searchChangesHint')}
      />
    </FilterBar>
  )
}

/** Returns whether the texts of a row contain every word in the search field. */
export function useActivityFilter(): (texts: readonly string[]) => boolean {
  const search: string[] = (useUrlSearch().settled.q ?? '').toLowerCase().split(/\s+/)
  return (texts) => {
    const text = texts.join('\n').toLowerCase()
    return search.every((word) => text.includes(word))
  }
}
