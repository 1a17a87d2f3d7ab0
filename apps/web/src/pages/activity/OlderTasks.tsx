import { reachOf } from '@steward/verdicts'
import { useQueries } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { pveQuery, toApiError } from '../../api/index.ts'
import { ErrorNotice, type GuestNames, useClusterId, useNodes } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import {
  Button,
  DataTable,
  sanitizeInlineName,
  Loading,
  FilterSelect,
  Section,
  sortRows,
  UnknownValue,
} from '../../ui/index.ts'
import { toTaskRow } from './node-tasks.ts'
import { taskColumns } from './task-columns.tsx'

type Filter = { readonly state?: string; readonly type?: string; readonly guest?: string }

/**
 * Older tasks, loaded only on request because the node must read a file for them. The list's filters apply where PVE
 * supports them.
 */
export function OlderTasks({ search, names }: { search: Filter & { readonly node?: string }; names: GuestNames }) {
  const t = useT()
  const nodes = useNodes().rows
  const [picked, setPicked] = useState<string>()
  const node = picked ?? search.node ?? nodes.find((row) => reachOf(row).isMember)?.name
  const [requested, setRequested] = useState<string | null>(null)
  const options = sortRows(
    nodes.filter(({ ghost }) => !ghost).map(({ name }) => ({ value: name, label: sanitizeInlineName(name) })),
    ({ label }) => label,
    false,
  )
  const isAway = nodes.find(({ name }) => name === node)?.state === 'offline'
  return (
    <Section label={t('activity:older')} small={t('activity:olderSmall')}>
      <div className="grid content-start gap-4">
        <p className="text-sm text-ink-2">{t('activity:olderChoose')}</p>
        <div className="flex flex-wrap items-center gap-2">
          <FilterSelect
            label={t('activity:node')}
            value={node}
            options={options}
            onPick={(name) => {
              setPicked(name)
              setRequested(null)
            }}
          />
          {node !== undefined && requested !== node && !isAway && (
            <Button onClick={() => setRequested(node)}>{t('activity:olderPick')}</Button>
          )}
        </div>
        {node !== undefined && isAway && (
          <UnknownValue why={t('activity:olderAway', { node: sanitizeInlineName(node) })} />
        )}
        {node !== undefined && requested === node && !isAway && (
          <NodeTaskPages
            key={`${node} ${search.state} ${search.type} ${search.guest}`}
            node={node}
            filter={search}
            names={names}
          />
        )}
      </div>
    </Section>
  )
}

const pageSize = 50

/** A node's own archive of finished tasks, a page at a time. */
export function NodeTaskPages({ node, filter, names }: { node: string; filter: Filter; names: GuestNames }) {
  const t = useT()
  const cluster = useClusterId()
  const [pages, setPages] = useState(1)
  const query = {
    ...(filter.state === 'failed' ? { errors: 1 } : {}),
    ...(filter.type === undefined ? {} : { typefilter: filter.type }),
    ...(filter.guest === undefined ? {} : { vmid: filter.guest }),
  }
  const queries = useQueries({
    queries: Array.from({ length: pages }, (_, page) =>
      pveQuery(cluster, 'guestTasks', { node }, { ...query, start: page * pageSize, limit: pageSize }),
    ),
  })
  const columns = useMemo(() => taskColumns(t, { cluster, names, sortable: false }), [t, cluster, names])
  // Remove duplicates: a task that ends during paging shifts the others, so one may appear twice.
  const rows = [
    ...new Map(queries.flatMap(({ data }) => data?.data ?? []).map((row) => [row.upid, toTaskRow(row)])).values(),
  ]
  const failed = queries.find(({ error }) => error !== null)
  const isLoading = queries.some(({ isPending }) => isPending)
  const total = queries.findLast(({ data }) => data !== undefined)?.data?.total
  const mayHaveMore = total === undefined ? rows.length === pages * pageSize : rows.length < total
  return (
    <>
      {rows.length > 0 && (
        <DataTable label={t('activity:older')} dense columns={columns} rows={rows} keyOf={(task) => task.id} />
      )}
      {failed?.error && <ErrorNotice error={toApiError(failed.error)} onAgain={() => void failed.refetch()} />}
      {isLoading && <Loading />}
      {!isLoading && !failed && rows.length === 0 && <p className="text-sm text-ink-2">{t('activity:olderNone')}</p>}
      {!isLoading && !failed && rows.length > 0 && (
        <div className="flex flex-wrap items-center gap-2">
          {mayHaveMore && <Button onClick={() => setPages(pages + 1)}>{t('activity:olderMore')}</Button>}
          <span className="text-sm text-ink-3">
            {t('activity:olderCount', {
              shown: formatCount(rows.length),
              all: total === undefined ? '?' : formatCount(total),
            })}
          </span>
        </div>
      )}
    </>
  )
}
