import type { ClusterListEntry } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, Navigate } from '@tanstack/react-router'
import { useMemo } from 'react'
import { apiQuery, toApiError, useTimeDerivedValue, useSession } from '../../api/index.ts'
import { ClusterFrame, problemTitleOf } from '../../cluster/index.ts'
import { formatAge } from '../../format/index.ts'
import { localeOf, type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  ButtonLink,
  type Column,
  DataTable,
  PageHead,
  UntrustedText,
  WithRuleStrings,
  StatusLabel,
} from '../../ui/index.ts'
import { type SummaryText, summarizeBackups, formatHeadline, summarizeUpdates } from '../overview/index.ts'
import { type ClusterWithHeadline, rankClusters } from './lines.ts'

/** One row for each cluster, worst first. */
export function AllClustersPage() {
  const t = useT()
  const known = useSession()?.clusters ?? []
  const now = useTimeDerivedValue((time) => Math.floor(time / 10) * 10)
  const query = useQuery({ ...apiQuery('listClusterLines', { query: {} }), refetchInterval: 10_000 })
  const lines = useMemo(() => rankClusters(query.data ?? [], now), [query.data, now])
  const columns = useMemo(() => toColumns(t, now), [t, now])
  if (known.length < 2) return <Navigate to="/" replace />
  const error = query.error && toApiError(query.error)
  return (
    <>
      <PageHead title={t('shell:allClusters')} />
      <ClusterFrame source={{ isLoading: query.isPending, error, again: () => void query.refetch() }}>
        <WithRuleStrings rows={Math.min(known.length, 12)}>
          <DataTable label={t('shell:allClusters')} columns={columns} rows={lines} keyOf={({ id }) => id} />
        </WithRuleStrings>
      </ClusterFrame>
    </>
  )
}

type Known = NonNullable<ClusterListEntry['state']>

function toColumns(t: T, now: number): Column<ClusterWithHeadline>[] {
  /** Hide the last values of an unreadable cluster, which would be mistaken for current ones. */
  const metricColumn = (
    id: 'nodes' | 'guests' | 'backups' | 'updates',
    say: (state: Known) => Pick<SummaryText, 'value' | 'tone'>,
  ): Column<ClusterWithHeadline> => ({
    id,
    head: t(id === 'backups' ? 'overview:backups' : `shell:${id}`),
    onPhone: 'never',
    ...((id === 'backups' || id === 'updates') && { from: 'md' }),
    cell: ({ state }) => {
      if (state?.facts.connection.state !== 'connected') return <span className="text-ink-3">?</span>
      const { value, tone } = say(state)
      return tone ? (
        <StatusLabel mark={tone} tone={tone}>
          {value}
        </StatusLabel>
      ) : (
        <span className="whitespace-nowrap text-ink-2">{value}</span>
      )
    },
  })
  return [
    {
      id: 'cluster',
      head: t('shell:cluster'),
      width: '9rem',
      cell: ({ id, name }) => (
        <Link {...paths.overview(id)} className="link-quiet">
          <UntrustedText text={name} max={48} />
        </Link>
      ),
    },
    {
      id: 'state',
      head: t('overview:state'),
      onPhone: 'below',
      width: '32%',
      cell: (line) => <Standing line={line} now={now} />,
    },
    metricColumn('nodes', ({ nodes: { online, all } }) => ({
      value: online === all ? t('clusters:online', { count: all }) : t('clusters:onlineOf', { online, all }),
    })),
    metricColumn('guests', ({ guests: { running, unknown } }) => ({
      value: [
        t('overview:n-running', { count: running }),
        ...(unknown > 0 ? [t('overview:n-unknown', { count: unknown })] : []),
      ].join(t('comma')),
    })),
    metricColumn('backups', ({ backups }) => summarizeBackups(t, backups, now)),
    metricColumn('updates', ({ updates, findings }) => summarizeUpdates(t, updates, findings)),
    {
      id: 'action',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'beside',
      align: 'end',
      cell: (line) => <NextStep line={line} />,
    },
  ]
}

function Standing({ line: { headline, state }, now }: { line: ClusterWithHeadline; now: number }) {
  const t = useT()
  if (!headline || !state)
    return (
      <StatusLabel mark="unknown" wrap>
        {t('clusters:signedOut')}
      </StatusLabel>
    )
  const { connection } = state.facts
  if (connection.state === 'away')
    return (
      <StatusLabel mark="unknown" wrap>
        {t('clusters:away', { age: formatAge(now - connection.since, localeOf(t)) })}
      </StatusLabel>
    )
  const { worst, problem, params } = headline
  return (
    <StatusLabel mark={worst === 'fine' ? 'run' : worst} tone={worst === 'fine' ? 'plain' : worst} wrap>
      {problem ? problemTitleOf(t, problem) : formatHeadline(t, headline, state.readAt)}
      {problem && (params.count ?? 0) > 0 && (
        <span className="text-ink-3"> · {t('overview:moreProblems', { count: params.count ?? 0 })}</span>
      )}
    </StatusLabel>
  )
}

function NextStep({ line: { id, headline } }: { line: ClusterWithHeadline }) {
  const t = useT()
  if (headline && headline.worst !== 'critical' && headline.worst !== 'warn') return null
  // The overview has the fix, and asks for the sign-in first where it is missing.
  return (
    <span className="relative z-1">
      <ButtonLink size="small" {...paths.overview(id)}>
        {t(!headline ? 'clusters:signIn' : headline.problem ? 'findings:verb-wayOut' : 'actions:diagnose')}
      </ButtonLink>
    </span>
  )
}
