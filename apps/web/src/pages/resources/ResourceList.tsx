import { resourceCatalog, type ResourceKind, type ResourceRows } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { toApiError, useNow } from '../../api/index.ts'
import {
  clusterAuditPermission,
  ErrorNotice,
  findingDisplayState,
  PveQueryBoundary,
  resourceLabel,
  resourceNoun,
  resourceQuery,
  resourcesOn,
  useClusterId,
  useFindings,
} from '../../cluster/index.ts'
import { InlineRun, useAfterChanges, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { cx, FoldedSection, Loading, SearchBox, sortRows, WithRunStrings } from '../../ui/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { firstPage, pageQueryOf, type ListPage } from './list-page.ts'
import { Row, rowGrid } from './Row.tsx'

const maxUnfilteredRows = 15
const typingMs = 250

/** All editable lists of a tab. */
export const ResourceLists = ({ page }: { page: string }) => (
  <WithRunStrings fallback={<Loading />}>
    {resourcesOn(page).map((kind) =>
      resourceCatalog[kind].list?.isFolded ? (
        <FoldedList key={kind} kind={kind} />
      ) : (
        <ResourceList key={kind} kind={kind} />
      ),
    )}
  </WithRunStrings>
)

const FoldedList = ({ kind }: Props) => (
  <FoldedSection label={resourceLabel(useT(), kind, 0)}>
    <ResourceList kind={kind} />
  </FoldedSection>
)

type Paging = { page: ListPage; onPage: (page: ListPage) => void }
type Props = { kind: ResourceKind; scope?: string | undefined }

/** Needs the run strings. `scope` is also passed to the form for a new entry. */
export function ResourceList({ kind, scope }: Props) {
  const [page, setPage] = useState(firstPage)
  const [requested, setRequested] = useState(page)
  useEffect(() => {
    const timer = setTimeout(setRequested, typingMs, page)
    return () => clearTimeout(timer)
  }, [page])
  const query = useQuery({
    ...resourceQuery(useClusterId(), kind, scope, pageQueryOf(kind, requested)),
    ...(resourceCatalog[kind].list?.isPaged && { placeholderData: keepPreviousData }),
    refetchInterval: 30_000,
    refetchOnMount: 'always',
    select: (data) => ({ data }),
  })
  // The lists of a tab describe each other: a new permission changes the row of its user.
  useAfterChanges(resourcesOn(resourceCatalog[kind].list?.page ?? ''), () => void query.refetch())
  if (query.data?.data.absent) return null
  return (
    <PveQueryBoundary query={query} right={resourceCatalog[kind].list?.audit ?? clusterAuditPermission}>
      {(list) => (
        <>
          {query.error && <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />}
          <Rows kind={kind} scope={scope} list={list} page={page} onPage={setPage} />
        </>
      )}
    </PveQueryBoundary>
  )
}

function Rows({ kind, scope, list, page, onPage }: Props & Paging & { list: ResourceRows }) {
  const t = useT()
  const now = useNow()
  const editor = useOpenEditor()
  const { rows, rules, unavailable, addLabel, total } = list
  const { filter } = page
  const isFolded = resourceCatalog[kind].list?.isFolded
  const create = [...useOfferedRunbooks()].find((id) => id === `${kind}-create`)
  const problems = useFindings().rows.filter(
    (row) => rules.includes(row.rule) && findingDisplayState(row, now) === 'open',
  )
  const [label, plural] = [resourceLabel(t, kind, 0), { noun: resourceNoun(t, kind, 0) }]
  const add = addLabel ? translateRunMessage(t, addLabel) : t('resources:add', { noun: resourceNoun(t, kind) })
  const shown = sortRows(rows, ({ id }) => id, false).filter(
    ({ id, name, note }) =>
      total !== undefined || `${id} ${name} ${note ?? ''}`.toLowerCase().includes(filter.trim().toLowerCase()),
  )
  const own = shown.filter(({ isOwn }) => isOwn)
  const ownLabel = t('resources:own', { total: own.length })
  const hasProblem = (id: string) => problems.some(({ subject }) => subject.id.split('/').includes(id))
  const listOf = (some: typeof rows, name: string) => (
    <ul aria-label={name}>
      {some.map((row) => (
        <Row key={row.id} {...{ kind, row, editor }} hasProblem={hasProblem(row.id)} />
      ))}
    </ul>
  )
  return (
    <section
      aria-label={isFolded ? undefined : label}
      className={cx('grid grid-cols-1 text-sm', !isFolded && 'pt-3 pb-7')}
    >
      <ObjectProblems rows={problems} />
      {(rows.length > maxUnfilteredRows || page !== firstPage) && (
        <div className="flex pb-2">
          <SearchBox
            placeholder={t('resources:filter', plural)}
            label={t('resources:filter', plural)}
            searchText={filter}
            onSearch={(text) => onPage({ ...firstPage, filter: text })}
          />
        </div>
      )}
      <div className={cx(rowGrid, 'min-h-9 border-b border-line-2 pb-1 touch:pb-3')}>
        {isFolded ? (
          <p className="text-ink-3 sm:col-span-3 sm:pe-8">{translateRunMessage(t, list.purpose)}</p>
        ) : (
          <h2 className="font-semibold">{label}</h2>
        )}
        {/* Each row is complete without the headings, which a phone and a screen reader could not match with it. */}
        {shown.length > own.length &&
          list.columns?.map((heading) => (
            <span key={heading.key} aria-hidden className="text-xs text-ink-3 max-sm:hidden">
              {translateRunMessage(t, heading)}
            </span>
          ))}
        {create && !unavailable && (
          <button
            type="button"
            data-edit={kind}
            className="tap -col-end-1 cursor-pointer justify-self-end whitespace-nowrap link-action"
            onClick={() => editor.setOpen(kind)}
          >
            {add}
          </button>
        )}
      </div>
      {create && editor.open === kind && (
        <InlineRun title={add} runbook={create} given={scope ? { scope } : {}} label={add} onClose={editor.close} />
      )}
      {shown.length === 0 ? (
        <p className="py-3 text-ink-2">
          {filter !== ''
            ? t('resources:noMatch')
            : unavailable
              ? translateRunMessage(t, unavailable)
              : t('resources:none', plural)}
        </p>
      ) : (
        listOf(
          shown.filter(({ isOwn }) => !isOwn),
          label,
        )
      )}
      {total !== undefined && total > rows.length && (
        <button
          type="button"
          className="tap cursor-pointer justify-self-start py-2 link-action"
          onClick={() => onPage({ filter, limit: rows.length + 100 })}
        >
          {t('resources:showMore', { shown: rows.length, total })}
        </button>
      )}
      {own.length > 0 && <FoldedSection label={ownLabel}>{listOf(own, ownLabel)}</FoldedSection>}
    </section>
  )
}
