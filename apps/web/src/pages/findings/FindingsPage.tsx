import type { FindingRow } from '@steward/contracts'
import { useMemo } from 'react'
import { useNow } from '../../api/index.ts'
import {
  ClusterFrame,
  openProblems,
  problemsOf,
  translateRuleString,
  findingDisplayState,
  useClusterId,
  useFindings,
  worstCauseFirst,
} from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { JournalOffer } from '../../repairs/index.ts'
import { paths, useUrlSearch } from '../../routes/index.ts'
import {
  ButtonLink,
  Button,
  EmptyState,
  FilterBar,
  PageHead,
  FilterSelect,
  WithRuleStrings,
  SearchBox,
} from '../../ui/index.ts'
import { CausePage } from './details/CausePage.tsx'
import { EvidenceExportButtons } from './evidence/FindingEvidence.tsx'
import { ProblemItem } from './ProblemItem.tsx'

/** Each problem has its own export, which is enough for a few. */
const exportedFrom = 5
const severities = ['critical', 'warning', 'notice'] as const
const states = ['open', 'pending', 'snoozed', 'on-purpose', 'resolved'] as const

/** All findings, worst first, with consequences below their cause. A failure has a page of its own. */
export function FindingsPage() {
  const { id } = useUrlSearch().search
  const { rows } = useFindings()
  const row = rows.find((finding) => finding.id === id)
  return (
    <WithRuleStrings rows={8}>
      {row?.explanation ? <CausePage row={row} explanation={row.explanation} all={rows} /> : <Findings />}
    </WithRuleStrings>
  )
}

function Findings() {
  const t = useT()
  const cluster = useClusterId()
  const source = useFindings()
  const { search, settled, change } = useUrlSearch()
  const now = useMinute()
  const roots = useMemo(() => arrange(source.rows, settled, { t, now }), [source.rows, settled, t, now])
  const problems = useMemo(() => worstCauseFirst(problemsOf(roots, now), source.rows), [roots, now, source.rows])
  const { grave, notices } = useMemo(() => openProblems(source.rows, now), [source.rows, now])
  const pending = source.rows.filter(({ state }) => state === 'pending').length
  const isFiltered = Boolean(search.q ?? search.severity ?? search.state ?? search.area)
  const hasResolved = source.rows.some(({ state, under }) => state === 'resolved' && under === null)
  const areas = [...new Set(source.rows.map((row) => row.area))].toSorted((a, b) => (a < b ? -1 : 1))
  return (
    <>
      <PageHead
        title={t('findings:title')}
        lead={
          source.isLoading
            ? t('common:asking')
            : source.error
              ? undefined
              : [
                  t('findings:sums', { count: grave.length }),
                  t('overview:noticesCount', { count: notices.length }),
                  ...(pending > 0 ? [t('findings:pendingCount', { count: pending })] : []),
                ].join(t('comma'))
        }
        aside={<ButtonLink {...paths.rules(cluster)}>{t('findings:rules')}</ButtonLink>}
      />
      <ClusterFrame source={source}>
        {source.rows.length === 0 ? (
          <EmptyState title={t('findings:none')}>{t('findings:noneWhy')}</EmptyState>
        ) : (
          <>
            <FilterBar rows={problems.length} isActive={isFiltered}>
              <SearchBox
                searchText={search.q ?? ''}
                onSearch={(q) => change({ q })}
                placeholder={t('findings:search')}
                label={t('findings:searchLabel')}
              />
              <FilterSelect
                label={t('findings:severity')}
                value={search.severity ?? ''}
                any={t('findings:all')}
                options={severities.map((value) => ({ value, label: t(`findings:severity-${value}`) }))}
                onPick={(severity) => change({ severity })}
              />
              <FilterSelect
                label={t('findings:state')}
                value={search.state ?? ''}
                any={t('findings:all')}
                options={states.map((value) => ({ value, label: t(`findings:state-${value}`) }))}
                onPick={(state) => change({ state })}
              />
              <FilterSelect
                label={t('findings:area')}
                value={search.area ?? ''}
                any={t('findings:all')}
                options={areas.map((value) => ({ value, label: areaLabel(t, value) }))}
                onPick={(area) => change({ area })}
              />
            </FilterBar>
            {roots.length === 0 && !isFiltered && <EmptyState title={t('findings:none')} />}
            {roots.length === 0 && isFiltered && (
              <EmptyState
                title={t('findings:noneFits')}
                action={
                  <Button
                    onClick={() => change({ q: undefined, severity: undefined, state: undefined, area: undefined })}
                  >
                    {t('findings:clear')}
                  </Button>
                }
              />
            )}
            <div className="mb-5">
              {problems.map((problem) => (
                <ProblemItem key={problem.id} problem={problem} all={source.rows} marked={search.id} />
              ))}
            </div>
            {hasResolved && !isFiltered && (
              <div className="pb-4">
                <Button size="small" onClick={() => change({ state: 'resolved' })}>
                  {t('findings:showResolved')}
                </Button>
              </div>
            )}
            {problems.length >= exportedFrom && <EvidenceExportButtons rows={roots} name="findings" />}
          </>
        )}
        <JournalOffer />
      </ClusterFrame>
    </>
  )
}

/** The states change with time, but not each second. */
const useMinute = () => Math.floor(useNow() / 60) * 60

// The area comes from the server; server and strings are from the same release and share the list.
export const areaLabel = (t: T, area: string) => t.byId(`findings:area-${area}`)

type Search = { q?: string; severity?: string; state?: string; area?: string; id?: string }

function arrange(rows: readonly FindingRow[], search: Search, { t, now }: { t: T; now: number }): FindingRow[] {
  const terms = search.q?.toLowerCase() ?? ''
  return rows
    .filter((row) => row.under === null)
    .filter((row) => search.severity === undefined || row.severity === search.severity)
    .filter((row) => {
      // A link to a finding that has since been resolved must still show it.
      if (search.state === undefined) return findingDisplayState(row, now) !== 'resolved' || row.id === search.id
      return findingDisplayState(row, now) === search.state
    })
    .filter((row) => search.area === undefined || row.area === search.area)
    .filter(
      (row) =>
        terms === '' ||
        `${row.rule} ${row.subject.id} ${Object.values(row.params).join(' ')} ${translateRuleString(t, row.rule, 'says', row.params)}`
          .toLowerCase()
          .includes(terms),
    )
}
