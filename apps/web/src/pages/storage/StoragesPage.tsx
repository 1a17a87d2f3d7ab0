import { useMemo } from 'react'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import {
  Button,
  ButtonLink,
  DataTable,
  EmptyState,
  sanitizeInlineName,
  PageHead,
  StateCountFilters,
} from '../../ui/index.ts'
import { DisabledStorages } from './DisabledStorages.tsx'
import { storageTypeLabel } from './labels.ts'
import { type Grouping, groupOf, lacksOnlySize, storageFilterStateOf, type StorageLine } from './lines.ts'
import { storageColumns } from './storage-columns.tsx'
import { StorageFilters } from './StorageFilters.tsx'
import { type StorageView, useStorageView } from './use-storage-view.ts'

export function StoragesPage() {
  const t = useT()
  const view = useStorageView()
  const cluster = useClusterId()
  const mayAdd = useOfferedRunbooks().has('storage-add')
  const { source, rows } = view
  return (
    <>
      <PageHead
        title={t('storage:title')}
        lead={<StorageSums view={view} />}
        aside={
          mayAdd && (
            <ButtonLink icon="plus" {...paths.askRun(cluster, { runbook: 'storage-add' })}>
              {t('actions:storage-add')}
            </ButtonLink>
          )
        }
      />
      <ClusterFrame source={source}>
        {source.rows.length === 0 ? (
          <EmptyState title={t('storage:none')}>{t('storage:noneWhy')}</EmptyState>
        ) : (
          <>
            <StorageFilters view={view} />
            {rows.length === 0 ? (
              <EmptyState
                title={t('storage:noneFits')}
                action={<Button onClick={view.clear}>{t('storage:clear')}</Button>}
              />
            ) : (
              <StorageTable view={view} />
            )}
          </>
        )}
        {mayAdd && <DisabledStorages />}
      </ClusterFrame>
    </>
  )
}

function StorageTable({ view: { findings, rows, sort, setSort, grouping } }: { view: StorageView }) {
  const t = useT()
  const cluster = useClusterId()
  const columns = useMemo(() => storageColumns(t, cluster, findings), [t, cluster, findings])
  const grouped =
    grouping === 'none'
      ? {}
      : {
          groupOf: (line: StorageLine) => groupOf(line, grouping),
          groupHead: (group: string, members: readonly StorageLine[]) =>
            groupHead({ group, count: members.length, grouping }),
        }
  return (
    <DataTable<StorageLine>
      label={t('storage:title')}
      arranged
      columns={columns}
      rows={rows}
      keyOf={({ id }) => id}
      sort={sort}
      onSort={setSort}
      isOld={({ unknown, views }) => unknown !== null && !lacksOnlySize(views)}
      {...grouped}
    />
  )
}

type GroupHeadProps = { group: string; count: number; grouping: Grouping }

const groupHead = (props: GroupHeadProps) => <GroupHead {...props} />

function GroupHead({ group, count, grouping }: GroupHeadProps) {
  const t = useT()
  const shared = group === '' ? t('storage:groupShared') : sanitizeInlineName(group, 63)
  return (
    <span className="flex items-baseline gap-2.5">
      <span className="font-semibold text-ink">
        {grouping === 'kind' ? storageTypeLabel(group === '' ? null : group, t) : shared}
      </span>
      <span className="text-ink-3">{t('storage:groupCount', { count })}</span>
    </span>
  )
}

const listed = ['unavailable', 'full', 'unknown'] as const

/** The storage counts, including those that need attention. Each count is a filter. */
function StorageSums({ view: { all, rows, change } }: { view: StorageView }) {
  const t = useT()
  if (all.length === 0) return null
  return (
    <StateCountFilters
      shown={t(rows.length === all.length ? 'storage:shownAll' : 'storage:shownOf', {
        shown: formatCount(rows.length),
        all: formatCount(all.length),
      })}
      sums={listed.map((state) => {
        const count = all.filter((line) => storageFilterStateOf(line) === state).length
        return {
          key: state,
          count,
          label: t(`storage:n_${state}`, { count }),
          tone: state === 'full' ? 'warn' : state === 'unavailable' ? 'critical' : 'unknown',
          onPick: () => change({ state }),
        }
      })}
    />
  )
}
