import type { StorageVolume } from '@steward/pve-format'
import { useMemo } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { fromSort, toSort, useUrlSearch } from '../../routes/index.ts'
import { DataTable, FilterBar, sanitizeInlineName, FilterSelect, SearchBox } from '../../ui/index.ts'
import { sortVolumes, filterVolumes, isSortable, type ContentScope } from './content.ts'
import { contentTypeLabel, sortContentTypes } from './labels.ts'
import { volumeColumns } from './volume-columns.tsx'

export function ContentTable({ volumes, place }: { volumes: readonly StorageVolume[]; place: ContentScope }) {
  const t = useT()
  const cluster = useClusterId()
  const { search, settled, change } = useUrlSearch()
  // Without a filter, users are usually looking for space to free.
  const order = search.sort ?? ((search.guest ?? search.content) === undefined ? '-size' : undefined)
  const sort = useMemo(() => toSort(order, isSortable), [order])
  const shown = useMemo(() => sortVolumes(filterVolumes(volumes, settled), sort), [volumes, settled, sort])
  const columns = useMemo(() => volumeColumns(t, cluster, place), [t, cluster, place])
  const choices = useMemo(() => {
    const names = new Map(place.guests?.map((guest) => [guest.id, guest.name]))
    const content = sortContentTypes([...new Set(volumes.map((volume) => volume.content))])
    const ids = [...new Set(volumes.flatMap(({ vmid }) => (vmid === undefined ? [] : [vmid])))].toSorted(
      (a, b) => a - b,
    )
    return {
      content: content.map((value) => ({ value, label: contentTypeLabel(value, t) })),
      guest: ids.map((id) => {
        const name = names.get(String(id))
        return { value: String(id), label: name ? `${sanitizeInlineName(name)} (${id})` : String(id) }
      }),
    }
  }, [volumes, place.guests, t])
  return (
    <>
      <FilterBar>
        <SearchBox
          searchText={search.q ?? ''}
          onSearch={(q) => change({ q })}
          placeholder={t('storage:searchHint')}
          label={t('storage:search')}
        />
        <FilterSelect
          label={t('storage:contentKind')}
          value={search.content}
          any={t('storage:allContent')}
          options={choices.content}
          onPick={(content) => change({ content })}
        />
        <FilterSelect
          label={t('storage:guest')}
          value={search.guest}
          any={t('storage:allGuests')}
          options={choices.guest}
          onPick={(guest) => change({ guest })}
        />
      </FilterBar>
      {shown.length === 0 ? (
        <p className="text-sm text-ink-2">{t('storage:fitsNot')}</p>
      ) : (
        <DataTable
          label={t('storage:contents')}
          arranged
          columns={columns}
          rows={shown}
          keyOf={({ volid }) => volid}
          sort={sort ?? undefined}
          onSort={(next) => change({ sort: fromSort(next) })}
        />
      )}
    </>
  )
}
