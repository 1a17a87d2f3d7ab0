import { reachOf } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { Navigate } from '@tanstack/react-router'
import { useMemo } from 'react'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { ClusterFrame, useClusterId, useGuests, useNodes, useFindingsBySubject } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { fromSort, paths, toSort, useUrlSearch } from '../../routes/index.ts'
import {
  Button,
  ButtonLink,
  DataTable,
  EmptyState,
  FilterBar,
  PageHead,
  FilterSelect,
  SearchBox,
  StateCountFilters,
} from '../../ui/index.ts'
import { nodeColumns } from './node-columns.tsx'
import {
  sortNodeLines,
  filterNodeLines,
  isSortable,
  nodeFilters,
  nodeFilterStateOf,
  toNodeLines,
} from './node-lines.ts'

const byName = { column: 'node', descending: false }

function useNodeLines() {
  const cluster = useClusterId()
  const source = useNodes()
  const guestList = useGuests()
  // An account without permissions gets an empty list, which must not be shown as "no guests".
  const seesNone = guestList.rows.length === 0 && source.rows.some(({ unknown }) => unknown === 'no-right')
  const guests = guestList.isLoading || guestList.readAt === null || seesNone ? null : guestList.rows
  const { data: history } = useQuery({ ...apiQuery('readLoad', { params: { cluster } }), staleTime: 240_000 })
  const { search, settled, change } = useUrlSearch()
  const all = useMemo(() => toNodeLines(source.rows, guests, history ?? []), [source.rows, guests, history])
  const sort = toSort(search.sort, isSortable) ?? byName
  const shown = useMemo(
    () => sortNodeLines(filterNodeLines(all, settled), { column: sort.column, descending: sort.descending }),
    [all, settled, sort.column, sort.descending],
  )
  return { source, shown, sort, search, change }
}
type View = ReturnType<typeof useNodeLines>

export function NodesPage() {
  const t = useT()
  const cluster = useClusterId()
  const view = useNodeLines()
  const canJoin = useIsClusterAdmin(cluster)
  const { source, shown, sort, search, change } = view
  const findings = useFindingsBySubject()
  const columns = useMemo(() => nodeColumns(t, cluster, findings), [t, cluster, findings])
  const clear = () => change({ q: undefined, state: undefined })
  const [first, second] = source.rows
  if (first && !second) return <Navigate {...paths.node(cluster, first.name)} replace />
  return (
    <>
      <PageHead
        title={t('nodes:title')}
        lead={<NodeSums view={view} />}
        aside={
          <div className="flex gap-2">
            {canJoin && (
              <ButtonLink {...paths.askRun(cluster, { runbook: 'cluster-join' })}>{t('cluster:join')}</ButtonLink>
            )}
            <ButtonLink {...paths.updates(cluster)}>{t('updates:title')}</ButtonLink>
          </div>
        }
      />
      <ClusterFrame source={source}>
        {source.rows.length === 0 ? (
          <EmptyState title={t('nodes:none')}>{t('nodes:noneWhy')}</EmptyState>
        ) : (
          <>
            <FilterBar rows={source.rows.length} isActive={Boolean(search.q ?? search.state)}>
              <SearchBox
                searchText={search.q ?? ''}
                onSearch={(searchText) => change({ q: searchText })}
                placeholder={t('nodes:placeholder')}
                label={t('nodes:searchLabel')}
              />
              <FilterSelect
                label={t('nodes:state')}
                value={search.state}
                any={t('nodes:any')}
                options={nodeFilters.map((state) => ({ value: state, label: t(`nodes:state-${state}`) }))}
                onPick={(state) => change({ state })}
              />
            </FilterBar>
            {shown.length === 0 ? (
              <EmptyState title={t('nodes:noneFits')} action={<Button onClick={clear}>{t('nodes:clear')}</Button>} />
            ) : (
              <DataTable
                label={t('nodes:title')}
                arranged
                columns={columns}
                rows={shown}
                keyOf={({ node }) => node.id}
                sort={sort}
                onSort={(next) => change({ sort: fromSort(next) })}
                isOld={({ node }) => !reachOf(node).isMember || !reachOf(node).hasFigures}
              />
            )}
          </>
        )}
      </ClusterFrame>
    </>
  )
}

/** The node counts by state. Each count is a filter. */
function NodeSums({ view: { source, shown, change } }: { view: View }) {
  const t = useT()
  if (source.rows.length === 0) return null
  const counts = new Map(nodeFilters.map((state) => [state, 0]))
  for (const node of source.rows) counts.set(nodeFilterStateOf(node), (counts.get(nodeFilterStateOf(node)) ?? 0) + 1)
  return (
    <StateCountFilters
      shown={t(shown.length === source.rows.length ? 'nodes:shownAll' : 'nodes:shownOf', {
        shown: formatCount(shown.length),
        all: formatCount(source.rows.length),
      })}
      sums={nodeFilters.map((state) => {
        const count = counts.get(state) ?? 0
        return {
          key: state,
          count,
          label: t(`nodes:n_${state}`, { count }),
          tone: state === 'away' ? 'critical' : state === 'unknown' ? 'unknown' : 'plain',
          onPick: () => change({ state }),
        }
      })}
    />
  )
}
